package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.annotate;
import static io.clusterapi.model.move.MovingObjects.annotation;
import static io.clusterapi.model.move.MovingObjects.key;
import static io.clusterapi.model.move.MovingObjects.kind;
import static io.clusterapi.model.move.MovingObjects.uid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;
import io.clusterapi.model.schema.FieldValidation;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Upstream's objects as our services would have stored them. Pure. */
final class Imported implements Store {
  private static final String CLONED_FROM = "cluster.x-k8s.io/cloned-from-";

  /**
   * The finalizers that our planners remove, beside those named after a cluster or machine kind.
   */
  private static final Set<String> FINALIZERS =
      Set.of(
          "cluster.x-k8s.io/machineset",
          "cluster.x-k8s.io/machinedeployment",
          "kubeadm.controlplane.cluster.x-k8s.io",
          "vspherevm.infrastructure.cluster.x-k8s.io/ip-claim-protection",
          "ipam.cluster.x-k8s.io/ProtectAddress",
          "ipam.cluster.x-k8s.io/ProtectPool",
          "ipam.cluster.x-k8s.io/ReleaseAddress");

  private final Upstream upstream;
  private final Selection selection;
  private final MovingObjects objects;
  private final List<String> notes = new ArrayList<>();

  /**
   * @throws Refusal when the clusters cannot be taken over
   */
  Imported(Upstream upstream, Selection selection) {
    this.upstream = upstream;
    this.selection = selection;
    this.objects = new MovingObjects(selection.all());
    Fitness.checkKinds(objects);
    Refusal.ifAny(objects.problems());
    objects.all().forEach(this::checkForm);
    Refusal.ifAny(objects.problems());
    Refusal.ifAny(selection.problems());
    Fitness.checkRest(objects);
    UpstreamLayout.all().forEach(layout -> layout.arrive(objects));
    for (UpstreamLayout layout : UpstreamLayout.all()) {
      selection.going().stream()
          .filter(object -> layout.companions().containsKey(MovingObjects.kind(object)))
          .forEach(companion -> layout.findLostRetention(companion).ifPresent(notes::add));
    }
    Fitness.dropOtherOwners(objects);
    upstream.resumeCopies(objects);
    objects.ofKind("Machine").forEach(this::noteTemplate);
    // Upstream's add-on provider lets Helm name its releases.
    objects
        .ofKind("Cluster")
        .forEach(cluster ->
            cluster
                .withObject("/metadata/annotations")
                .putIfAbsent(ReleaseAdoption.ADOPT_GENERATED, TextNode.valueOf("true")));
    objects.all().forEach(this::admit);
    Refusal.ifAny(objects.problems());
    KubeadmSpelling.spellAsWeDo(objects);
    TopologyRest.check(objects);
    Refusal.ifAny(objects.problems());
  }

  /** An object as it is stored here; unchanged if its kind or its content is unknown. */
  static ObjectNode toStorage(ObjectNode object) {
    // Upstream keeps the fields of its other versions there, in a form of its own.
    if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
      annotations.remove("cluster.x-k8s.io/conversion-data");
    }
    try {
      return Conversion.toStorage(object);
    } catch (ConversionRefused _) {
      return object;
    }
  }

  /** A copy of an object as it would arrive here; the object itself if it would be refused. */
  static ObjectNode withOurDefaults(ObjectNode object) {
    try {
      return Admission.admit(
              typeOf(object).orElseThrow(),
              object.deepCopy(),
              Optional.empty(),
              FieldValidation.IGNORE)
          .object();
    } catch (AdmissionRefused _) {
      return object;
    }
  }

  static Optional<Kind> typeOf(JsonNode object) {
    String apiVersion = object.path("apiVersion").asText();
    return Kinds.find(
            apiVersion.contains("/") ? apiVersion.replaceFirst("/.*", "") : "", kind(object))
        .filter(type -> type.kind().equals(kind(object)));
  }

  private void checkForm(ObjectNode object) {
    Optional<Kind> type = typeOf(object);
    if (type.isEmpty()) {
      objects.remove(object);
      notes.add(
          "  "
              + key(object)
              + ": not imported, because the management plane does not use its kind");
    } else if (uid(object).isEmpty() || !object.path("metadata").has("creationTimestamp")) {
      objects.refuse(
          object,
          "lacks metadata.uid or creationTimestamp.\nSpecify a directory written by upstream's"
              + " clusterctl move --to-directory.");
    } else if (!type.get().apiVersion().equals(object.path("apiVersion").asText())) {
      objects.refuse(
          object,
          "cannot be read as %s: %s.\nUpgrade upstream, or correct the object there."
              .formatted(type.get().apiVersion(), explainVersion(object)));
    }
  }

  private static String explainVersion(ObjectNode object) {
    try {
      Conversion.toStorage(object);
      return "its apiVersion is " + object.path("apiVersion").asText();
    } catch (ConversionRefused e) {
      return e.getMessage();
    }
  }

  /** A control plane reads from the Machine which template its host came from. */
  private void noteTemplate(ObjectNode machine) {
    objects
        .referredTo(machine, "/spec/infrastructureRef")
        .filter(host ->
            !annotation(host, CLONED_FROM + "name").isEmpty()
                && !annotation(host, CLONED_FROM + "groupkind").isEmpty())
        .ifPresent(host ->
            annotate(
                machine,
                Exported.INFRASTRUCTURE_TEMPLATE,
                annotation(host, CLONED_FROM + "groupkind")
                    + "/"
                    + annotation(host, CLONED_FROM + "name")));
  }

  /** Unknown fields of the spec refuse the object. Those of the status are dropped. */
  private void admit(ObjectNode object) {
    Kind type = typeOf(object).orElseThrow();
    ObjectNode metadata = object.withObject("/metadata");
    metadata.remove(List.of("resourceVersion", "selfLink"));
    metadata.put("generation", metadata.path("generation").asInt(1));
    String own =
        type.kind().matches(".*(Cluster|Machine)") ? type.singular() + "." + type.group() : "";
    Fitness.retain(
        object,
        "finalizers",
        finalizer -> finalizer.asText().equals(own) || FINALIZERS.contains(finalizer.asText()));
    Fitness.retain(
        object,
        "managedFields",
        fields ->
            fields.path("apiVersion").asText().equals(type.apiVersion())
                && !fields.has("subresource"));
    JsonNode status = object.remove("status");
    try {
      ObjectNode admitted =
          Admission.admit(type, object, Optional.empty(), FieldValidation.STRICT).object();
      if (status instanceof ObjectNode reported) {
        admitted.set("status", withoutPause(reported));
        Schemas.of(type).prune(admitted);
      }
      Mapper.fromTree(admitted, type.type());
      objects.add(admitted);
    } catch (AdmissionRefused refused) {
      refused
          .errors()
          .forEach(error ->
              objects.refuse(
                  object, "is rejected: " + error.answer() + ".\nCorrect it in upstream."));
    } catch (IllegalArgumentException | UncheckedIOException _) {
      objects.refuse(object, "has a status that cannot be read.\nCorrect it in upstream.");
    }
  }

  /** Providers that never set the condition would not take it back. */
  private static ObjectNode withoutPause(ObjectNode status) {
    status.remove(List.of("deprecated", "v1beta2"));
    if (status.get("conditions") instanceof ArrayNode conditions) {
      conditions.removeIf(condition -> condition.path("type").asText().equals("Paused"));
    }
    return status;
  }

  List<String> notes() {
    return notes;
  }

  MovePlan plan() {
    return MovePlan.ofObjects(selection, objects);
  }

  @Override
  public String id() {
    return upstream.id();
  }

  @Override
  public String name() {
    return upstream.id();
  }

  /** Upstream's versions are no versions of ours. */
  @Override
  public String version() {
    return "";
  }

  @Override
  public Map<Owner, String> identityNamespaces() {
    return upstream.identityNamespaces();
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> page) {
    return page.stream()
        .map(entry ->
            new MoveItem(
                entry,
                objects.find(entry.kind(), entry.namespace(), entry.name()).orElseThrow(),
                null))
        .toList();
  }
}
