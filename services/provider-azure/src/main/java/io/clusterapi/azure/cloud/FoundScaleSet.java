package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ImageName;
import io.clusterapi.azure.planning.ModelHistory;
import io.clusterapi.azure.planning.RoleAssignment;
import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.azure.planning.ScaleSet.Member;
import io.clusterapi.provider.part.DocumentPaths;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A scale set as Azure shows it, and the next step towards the wanted one. Azure ends instances of
 * its own choice if the capacity falls, and lowers the capacity when an instance is deleted. So the
 * provider deletes released instances, and only ever raises the capacity.
 */
final class FoundScaleSet {
  /** Tag with the name of the Secret whose data the model has. */
  private static final String DATA = "capi.clusterapi.io_bootstrap-data";

  /** Tag with an autoscaler's size, while the provider replaces instances. */
  private static final String SIZE = "capi.clusterapi.io_size-to-restore";

  private static final Set<String> AT_REST = Set.of("Succeeded", "Failed", "Canceled");
  private static final String PROFILE = "/properties/virtualMachineProfile";

  /** What the provider does next. */
  enum Step {
    /** Notes the autoscaler's size, which the end of an instance would lower. */
    NOTE_SIZE,
    END_RELEASED,
    /** Writes the model and the capacity. */
    WRITE,
    WAIT,
    NONE
  }

  private final ObjectNode document;
  private final ModelHistory history;
  private final List<Member> members;
  private final List<Long> created;
  private final List<String> booted;

  /**
   * @param instances with their instance views, listed after the document was read
   */
  FoundScaleSet(ObjectNode document, List<ObjectNode> instances) {
    this.document = document;
    this.history = ModelHistory.parse(document.path("tags").path(ModelHistory.TAG).asText());
    this.members =
        instances.stream().map(this::member).sorted(Comparator.comparing(Member::number)).toList();
    this.created = instances.stream().map(FoundScaleSet::created).toList();
    this.booted =
        instances.stream()
            .flatMap(one -> ImageName.findBooted(one).stream())
            .distinct()
            .sorted()
            .toList();
  }

  private Member member(ObjectNode instance) {
    ModelHistory.Entry model = history.of(created(instance));
    return new Member(
        instance.path("instanceId").asText(),
        instance.at("/properties/osProfile/computerName").asText(),
        instance.path("zones").path(0).asText(),
        ArmDriver.state(instance),
        power(instance),
        status(instance, "ProvisioningState/failed")
            .map(failure -> failure.path("message").asText(failure.path("code").asText()))
            .map(message -> message.substring(0, Math.min(message.length(), 300)))
            .orElse(""),
        model.version(),
        !model.revision().equals(history.present().revision()));
  }

  /** The power state in the instance view of any virtual machine; empty if there is none. */
  static String power(ObjectNode instance) {
    return status(instance, "PowerState/")
        .map(power -> power.path("code").asText().replace("PowerState/", ""))
        .orElse("");
  }

  private static Optional<JsonNode> status(ObjectNode instance, String prefix) {
    return instance
        .at("/properties/instanceView/statuses")
        .valueStream()
        .filter(status -> status.path("code").asText().startsWith(prefix))
        .findFirst();
  }

  /** An instance without a time counts as new, so that no rollout goes on for ever. */
  private static long created(ObjectNode instance) {
    String time = instance.at("/properties/timeCreated").asText();
    return time.isEmpty() ? Long.MAX_VALUE : OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  String etag() {
    return document.path("etag").asText();
  }

  String principal() {
    return RoleAssignment.principalOf(document);
  }

  private int capacity() {
    return document.at("/sku/capacity").asInt();
  }

  private int notedSize() {
    return document.path("tags").path(SIZE).asInt();
  }

  ScaleSet.State state() {
    return new ScaleSet.State(
        Math.max(capacity(), notedSize()),
        ArmDriver.state(document),
        history.present().version(),
        document.path("zones").valueStream().map(JsonNode::asText).sorted().toList(),
        members,
        findImage(document).orElse(null),
        booted);
  }

  /** Empty if Azure chooses the version. */
  private static Optional<String> findImage(ObjectNode scaleSet) {
    return ImageName.of(scaleSet.at(PROFILE + "/storageProfile/imageReference"))
        .filter(image -> !image.version().equals(ImageName.LATEST))
        .map(ImageName::id);
  }

  List<Member> released(ScaleSet wanted) {
    Set<String> numbers = Set.copyOf(wanted.released());
    return members.stream()
        .filter(member -> !member.leaves() && numbers.contains(member.number()))
        .toList();
  }

  /** Releases come first, so a model that Azure refuses holds none back. */
  Step next(ScaleSet wanted) {
    boolean busy = !isAtRest();
    if (!released(wanted).isEmpty()) {
      if (!wanted.autoscaled() || wanted.capacity() == 0 || notedSize() > 0) {
        return Step.END_RELEASED;
      }
      return busy || capacity() == 0 ? Step.WAIT : Step.NOTE_SIZE;
    }
    if (busy) {
      return Step.WAIT;
    }
    if (wanted.model() == null) {
      return Step.NONE;
    }
    if (target(wanted) > capacity() && !wanted.released().isEmpty()) {
      // Azure may give a free number to a new instance, which would then count as released.
      return Step.WAIT;
    }
    if (!history.present().revision().equals(wanted.model().revision())) {
      // An instance that the list lacks would count as one of the new model.
      return isListShort() ? Step.WAIT : Step.WRITE;
    }
    boolean differs =
        target(wanted) > capacity()
            || notedSize() > 0
            || !findImage(document).equals(findImage(wanted.model().body()))
            || !Documents.hasTags(document.path("tags"), tags(wanted.model()));
    return differs ? Step.WRITE : Step.NONE;
  }

  boolean isAtRest() {
    return AT_REST.contains(ArmDriver.state(document))
        && members.stream().noneMatch(Member::leaves);
  }

  /** The document without these paths; empty if it has none of them. */
  Optional<ObjectNode> without(List<String> paths) {
    return Optional.of(DocumentPaths.without(document, paths))
        .filter(next -> !next.equals(document));
  }

  private boolean isListShort() {
    return members.size() < capacity() && ArmDriver.state(document).equals("Succeeded");
  }

  /** Whether Azure is still starting or changing an instance. */
  boolean isChanging() {
    return isListShort()
        || members.stream()
            .anyMatch(member ->
                !AT_REST.contains(member.provisioningState()) || member.power().equals("starting"));
  }

  private int target(ScaleSet wanted) {
    boolean restores = wanted.autoscaled() && wanted.capacity() > 0;
    return Math.max(capacity(), restores ? notedSize() : wanted.capacity());
  }

  private ObjectNode tags(ScaleSet.Model model) {
    List<Long> known = created.stream().filter(time -> time != Long.MAX_VALUE).toList();
    return ((ObjectNode) model.body().get("tags"))
        .deepCopy()
        .put(DATA, model.secret())
        .put(ModelHistory.TAG, history.with(model.revision(), model.version(), known).text());
  }

  /** The document for {@link Step#NOTE_SIZE}. */
  ObjectNode withNotedSize() {
    ObjectNode next = document.deepCopy();
    next.withObjectProperty("tags").put(SIZE, Integer.toString(capacity()));
    return next;
  }

  /** The document of a new scale set, without custom data and key. */
  static ObjectNode first(ScaleSet wanted) {
    ObjectNode body = wanted.model().body().deepCopy();
    body.set("tags", new FoundScaleSet(body, List.of()).tags(wanted.model()));
    body.withObjectProperty("sku").put("capacity", wanted.capacity());
    return body;
  }

  /**
   * The document for {@link Step#WRITE}, without custom data and key. It keeps the additions of
   * others, such as the cloud controller's backend pools and a policy's extensions.
   */
  ObjectNode changed(ScaleSet wanted) {
    ObjectNode model = wanted.model().body().deepCopy();
    model.remove("zones");
    model.set("tags", tags(wanted.model()));
    model.withObjectProperty("sku").put("capacity", target(wanted));
    ObjectNode kept = document.deepCopy();
    kept.remove("plan");
    kept.withObjectProperty("tags").remove(SIZE);
    kept.withObjectProperty("properties").remove("additionalCapabilities");
    kept.withObject(PROFILE)
        .remove(
            List.of(
                "storageProfile",
                "securityProfile",
                "diagnosticsProfile",
                "scheduledEventsProfile"));
    // A missing identity would leave the present one.
    if (kept.remove("identity") != null && !model.has("identity")) {
      model.putObject("identity").put("type", "None");
    }
    return Documents.merged(kept, model);
  }
}
