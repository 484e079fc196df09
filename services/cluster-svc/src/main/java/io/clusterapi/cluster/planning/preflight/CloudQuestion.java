package io.clusterapi.cluster.planning.preflight;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.UpgradeCheckSpec;
import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.topology.proposal.ClassFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts one step to the provider's check, and reads image and quota from the answer. */
public final class CloudQuestion {
  private static final Set<String> IMAGES =
      Set.of(Subjects.IMAGE, Subjects.TEMPLATE, Subjects.VERSION);
  private static final Set<String> ROOM =
      Set.of(Subjects.QUOTA, Subjects.MACHINES, Subjects.DATASTORE);
  private static final Set<String> ACCESS =
      Set.of(Subjects.CLOUD, Subjects.CREDENTIALS, Subjects.ENGINE);

  /** These concern the creation of a cluster. */
  private static final Set<String> IGNORED = Set.of(Subjects.RIGHTS, Subjects.NAME);

  private final ObjectNode cluster;
  private final UpgradeStep step;
  private final List<MachineGroup> groups = new ArrayList<>();
  private final List<ObjectNode> objects = new ArrayList<>();
  private final List<UpgradeFinding> remarks = new ArrayList<>();

  /** The names of the templates that were copied to take an image, by the name of the copy. */
  private final Map<String, String> originals = new HashMap<>();

  /**
   * @param infrastructure the templates and infrastructure pools of the step's groups
   */
  public CloudQuestion(
      Cluster cluster,
      PreflightRequest request,
      UpgradeStep step,
      List<ObjectNode> infrastructure) {
    this.cluster = Mapper.toTree(cluster);
    this.step = step;
    // A change such as rollout.after shows in no group, and may replace all.
    boolean unseen = step.groups().stream().noneMatch(PlannedGroup::rolls);
    for (PlannedGroup group : step.groups()) {
      MachineGroup machines = group.machines();
      Optional<ObjectNode> object =
          infrastructure.stream()
              .filter(one ->
                  UpgradeStep.is(one, machines.infrastructureKind(), machines.infrastructureName()))
              .findFirst()
              .map(found -> withImage(found, group, request));
      object.ifPresent(objects::add);
      groups.add(
          machines.with(
              object
                  .map(found -> found.at("/metadata/name").asText())
                  .orElse(machines.infrastructureName()),
              unseen || group.rolls() ? group.surge() : 0));
    }
    for (UpgradeCheckSpec.Image image : imagesOf(request)) {
      if (groups.stream().noneMatch(group -> group.name().equals(image.group))) {
        remarks.add(
            unused(image, "the cluster has no control plane or worker group with that name"));
      }
    }
  }

  /** Asks for the surge of all groups together. */
  public CheckRequest forAll() {
    return new CheckRequest(cluster, groups, objects);
  }

  /** The questions that tell whether a quota that is too small for all has room for each. */
  public List<CheckRequest> forEachAfter(CheckReport all) {
    List<MachineGroup> surging = groups.stream().filter(group -> group.newMachines() > 0).toList();
    return surging.size() > 1 && all.findings().stream().anyMatch(CloudQuestion::lacksRoom)
        ? surging.stream().map(group -> new CheckRequest(cluster, List.of(group), objects)).toList()
        : List.of();
  }

  /**
   * @param each the answers to {@link #forEachAfter}
   */
  public List<UpgradeFinding> judge(CheckReport all, List<CheckReport> each) {
    boolean fitsInTurn = !each.isEmpty() && each.stream().allMatch(CloudQuestion::hasRoom);
    List<UpgradeFinding> findings = new ArrayList<>(remarks);
    for (Finding finding : all.findings()) {
      String subject = finding.subject();
      if (lacksRoom(finding) && fitsInTurn) {
        findings.add(
            UpgradeRisk.QUOTA.warning(
                objectOf(finding),
                finding.found() + ", so the groups of Machines must be upgraded one at a time",
                finding.remedy()));
      } else if (ROOM.contains(subject)) {
        findings.add(translate(UpgradeRisk.QUOTA, finding));
      } else if (ACCESS.contains(subject) && finding.result() != Finding.Result.PASSED) {
        findings.addAll(
            finding.retryable()
                ? unanswered(objectOf(finding), finding.found())
                : unanswered(objectOf(finding), finding.found(), finding.remedy()));
      } else if (IMAGES.contains(subject)
          || (subject.equals(Subjects.PLACEMENT) && finding.retryable())
          || (finding.result() == Finding.Result.FAILED && !IGNORED.contains(subject))) {
        // A wrong instance type or key pair stops a new machine as a missing image does.
        findings.add(translate(UpgradeRisk.IMAGE, finding));
      }
    }
    return findings;
  }

  public static List<UpgradeFinding> unanswered(String object, String why, String remedy) {
    return List.of(
        UpgradeRisk.IMAGE.unknown(object, why, remedy),
        UpgradeRisk.QUOTA.unknown(object, why, remedy));
  }

  /** The same if a later check may get an answer. */
  public static List<UpgradeFinding> unanswered(String object, String why) {
    return List.of(
        inconclusive(UpgradeRisk.IMAGE, object, why), inconclusive(UpgradeRisk.QUOTA, object, why));
  }

  private static UpgradeFinding inconclusive(UpgradeRisk risk, String object, String why) {
    UpgradeFinding finding = risk.unknown(object, why, Finding.AGAIN);
    finding.retryable = true;
    return finding;
  }

  private static boolean lacksRoom(Finding finding) {
    return ROOM.contains(finding.subject()) && finding.result() == Finding.Result.FAILED;
  }

  private static boolean hasRoom(CheckReport report) {
    return report.findings().stream()
        .filter(finding -> ROOM.contains(finding.subject()) || ACCESS.contains(finding.subject()))
        .allMatch(finding -> finding.result() == Finding.Result.PASSED);
  }

  /** A question that no later run could answer, such as for an image to pull, only warns. */
  private UpgradeFinding translate(UpgradeRisk risk, Finding finding) {
    return switch (finding.result()) {
      case PASSED -> risk.passed(finding.found());
      case FAILED -> risk.failed(objectOf(finding), finding.found(), finding.remedy());
      case UNKNOWN ->
          finding.retryable()
              ? inconclusive(risk, objectOf(finding), finding.found())
              : risk.warning(objectOf(finding), finding.found(), finding.remedy());
    };
  }

  /** The object and the field that the user has written. */
  private String objectOf(Finding finding) {
    Finding named =
        finding.at(
            new FieldRef(
                finding.kind(),
                originals.getOrDefault(finding.name(), finding.name()),
                finding.field()));
    Finding traced =
        step.ofClass()
            .map(planned -> new ClassFields(planned, planned.plan().apply()).trace(named))
            .orElse(named);
    return traced.kind()
        + " "
        + traced.name()
        + (traced.field().isEmpty() ? "" : ", " + traced.field());
  }

  private List<UpgradeCheckSpec.Image> imagesOf(PreflightRequest request) {
    return Stream.ofNullable(request.spec().images)
        .flatMap(List::stream)
        .filter(image -> image.version.equals(step.version()))
        .toList();
  }

  private static UpgradeFinding unused(UpgradeCheckSpec.Image image, String why) {
    return UpgradeRisk.IMAGE.failed(
        "UpgradeCheck, spec.images",
        "An entry of spec.images specifies an image for %s, but %s".formatted(image.group, why),
        "Correct or remove the entry");
  }

  private ObjectNode withImage(ObjectNode object, PlannedGroup group, PreflightRequest request) {
    Optional<String> path = ProviderCatalog.findPinnedImage(object);
    Optional<UpgradeCheckSpec.Image> given =
        imagesOf(request).stream()
            .filter(image -> image.group.equals(group.machines().name()))
            .findFirst();
    if (path.isEmpty() || given.isEmpty()) {
      given.ifPresent(image ->
          remarks.add(
              unused(
                  image,
                  "the machine template of that group does not specify an image to replace")));
      path.ifPresent(field ->
          remarkOnOldImage(
              ProviderCatalog.machineSpec(object).at(field).asText(), group, request.running()));
      return object;
    }
    ObjectNode copy = object.deepCopy();
    JsonPointer field = JsonPointer.compile(path.get());
    ((ObjectNode) ProviderCatalog.machineSpec(copy).at(field.head()))
        .put(field.last().getMatchingProperty(), given.get().image);
    if (group.machines().infrastructureKind().endsWith("Template")) {
      // Groups may share a template, and get different images.
      String name = ChildNames.child("copy", 10, group.title(), step.version());
      originals.put(name, group.machines().infrastructureName());
      copy.withObjectProperty("metadata").put("name", name);
    }
    return copy;
  }

  /** An image holds the kubelet, unless the bootstrap data installs one. */
  private void remarkOnOldImage(String image, PlannedGroup group, String running) {
    MachineGroup next = group.machines();
    boolean keepsTemplate =
        MachineGroup.of(group.stored())
            .filter(old ->
                !old.version().equals(next.version())
                    && old.infrastructureName().equals(next.infrastructureName())
                    && old.infrastructureKind().endsWith("Template"))
            .isPresent();
    boolean namesOld =
        Versions.isOlder(running, next.version())
            && Pattern.compile(Pattern.quote(running.replaceFirst("^v", "")) + "(?!\\d)")
                .matcher(image)
                .find();
    if (keepsTemplate || namesOld) {
      remarks.add(
          UpgradeRisk.IMAGE.warning(
              group.title(),
              "The Machines will be upgraded to %s, but their template still uses the image %s"
                  .formatted(next.version(), image),
              "Specify a machine image that contains the kubelet of the new Kubernetes version"));
    }
  }
}
