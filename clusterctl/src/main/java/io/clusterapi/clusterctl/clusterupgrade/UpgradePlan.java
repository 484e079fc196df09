package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.MachineGroup;
import io.clusterapi.model.operations.UpgradeCheckSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * The steps from a cluster as it is to a version. Nothing of it is stored: after an interruption
 * the cluster's objects give the steps that are left.
 */
public final class UpgradePlan {
  /**
   * Brings the whole cluster to one version.
   *
   * @param rollouts the control plane first
   * @param variables old and new images in the variables of the topology
   */
  record Stage(String version, List<Rollout> rollouts, Map<String, String> variables) {
    static Stage of(List<MachineGroup> groups, String before, String version, ImageChoice images) {
      List<Rollout> rollouts = new ArrayList<>();
      Map<String, String> variables = new HashMap<>();
      for (MachineGroup group : groups) {
        Optional<PinnedImage> image = images.of(group, version);
        rollouts.add(new Rollout(group, image));
        if (group.isOfTopology() && image.isPresent()) {
          String old = images.of(group, before).orElseThrow().value();
          String other = variables.put(old, image.get().value());
          if (other != null && !other.equals(image.get().value())) {
            throw new Failure(
                "Several machine groups in spec.topology share the image %s.".formatted(old),
                "Give them the same --image for %s.".formatted(version));
          }
        }
      }
      return new Stage(version, rollouts, variables);
    }
  }

  /** Replaces the Machines of one group. */
  record Rollout(MachineGroup group, Optional<PinnedImage> image) {}

  private final UpgradeFacts facts;
  private final UpgradeRequest request;
  private final List<Stage> stages = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @throws Failure when the upgrade is not allowed, or could not end
   */
  public UpgradePlan(UpgradeFacts facts, UpgradeRequest request) {
    this.facts = facts;
    this.request = request;
    Refusals.check(facts, request.to());
    ImageChoice images = new ImageChoice(facts, request);
    images.check();
    String before = facts.declared();
    for (String version : versions()) {
      List<MachineGroup> groups =
          facts.groups().stream()
              .filter(group -> !UpgradeRequest.isNewer(group.version(), version))
              .toList();
      stages.add(Stage.of(groups, before, version, images));
      before = version;
    }
    for (ObjectNode machine : facts.otherMachines()) {
      notes.add(
          "Machine %s stays as it is: no MachineDeployment sets its version."
              .formatted(MachineGroup.nameOf(machine)));
    }
  }

  /** Whether the cluster has the version already. */
  public boolean isEmpty() {
    return stages.isEmpty();
  }

  List<Stage> stages() {
    return stages;
  }

  /** The versions and images of the plan, for its pre-flight. */
  public UpgradeCheckSpec toCheck() {
    UpgradeCheckSpec spec = new UpgradeCheckSpec();
    spec.version = request.to();
    spec.via =
        stages.stream()
            .map(Stage::version)
            .filter(version -> !version.equals(request.to()))
            .toList();
    spec.images = new ArrayList<>();
    for (Stage stage : stages) {
      for (Rollout rollout : stage.rollouts()) {
        if (rollout.image().isPresent()) {
          UpgradeCheckSpec.Image image = new UpgradeCheckSpec.Image();
          image.group = rollout.group().name();
          image.version = stage.version();
          image.image = rollout.image().get().value();
          spec.images.add(image);
        }
      }
    }
    return spec;
  }

  /** The plan for people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Stage stage : stages) {
      lines.add("  " + stage.version());
      for (Rollout rollout : stage.rollouts()) {
        MachineGroup group = rollout.group();
        lines.add("    %s: %s".formatted(group.id(), work(group, stage.version())));
        rollout.image().ifPresent(image -> lines.add("      image " + image.value()));
        if (group.isManagedControlPlane()) {
          lines.add("    Add-ons: remain as declared in the control plane's spec");
        } else if (group.isControlPlane()) {
          lines.add("    Add-ons: " + AddOns.names(group.object()));
        }
      }
    }
    lines.addAll(notes);
    return lines;
  }

  private static String work(MachineGroup group, String version) {
    if (group.declares(version)) {
      return RolloutState.pending(group, version).isEmpty() ? "done" : "under way";
    }
    if (RolloutState.hasPassed(group, version)) {
      return "only its spec changes";
    }
    if (group.isManagedControlPlane()) {
      return "the cloud upgrades it";
    }
    return "replace " + group.replicas() + (group.replicas() == 1 ? " Machine" : " Machines");
  }

  private List<String> versions() {
    String declared = facts.declared();
    int first = UpgradeRequest.minor(declared);
    Map<Integer, String> via = via();
    List<String> versions = new ArrayList<>();
    if (via.containsKey(first) && UpgradeRequest.isNewer(via.get(first), declared)) {
      versions.add(via.get(first));
    }
    for (int minor = first + 1; minor < UpgradeRequest.minor(request.to()); minor++) {
      versions.add(via.containsKey(minor) ? via.get(minor) : standardVersion(minor));
    }
    if (!declared.equals(request.to())) {
      versions.add(request.to());
    }
    versions.forEach(version -> requireListed(facts, version));
    if (!isUnderWay()) {
      if (!versions.isEmpty()) {
        requireHealthyControlPlane();
      }
    } else if (versions.isEmpty()
        || UpgradeRequest.minor(versions.get(0)) > first
        || !facts.topology().isMissingNode()) {
      // Keeps the unfinished upgrade as the first step. Otherwise a later patch release replaces
      // it.
      versions.add(0, declared);
    }
    return versions;
  }

  private Map<Integer, String> via() {
    Map<Integer, String> byMinor = new HashMap<>();
    Semver to = UpgradeRequest.parse(request.to());
    for (String version : request.via()) {
      Semver parsed = UpgradeRequest.parse(version);
      if (parsed.getMajor() != to.getMajor()
          || parsed.getMinor() >= to.getMinor()
          || byMinor.put(parsed.getMinor(), version) != null) {
        throw new Failure(
            "--via %s is not a valid intermediate version for an upgrade to %s."
                .formatted(version, request.to()),
            "Specify at most one patch release for each earlier minor version.");
      }
    }
    return byMinor;
  }

  /**
   * The newest release of a minor version that the class lists, or else the running one, or release
   * 0.
   */
  private String standardVersion(int minor) {
    Optional<String> listed =
        facts.classVersions().stream()
            .filter(version -> UpgradeRequest.minor(version) == minor)
            .reduce((older, newer) -> newer);
    if (listed.isPresent()) {
      return listed.get();
    }
    String running = facts.groups().get(0).object().at("/status/version").asText();
    if (facts.groups().get(0).mayBeAhead()
        && !running.isEmpty()
        && UpgradeRequest.minor(running) == minor) {
      return running;
    }
    String first = "v%d.%d.0".formatted(UpgradeRequest.parse(request.to()).getMajor(), minor);
    if (facts.groups().get(0).mayBeAhead()
        && !RolloutState.hasPassed(facts.groups().get(0), first)) {
      notes.add(
          "The cloud must offer %s. Use --via to choose a later patch release.".formatted(first));
    } else if (!facts.groups().get(0).isManagedControlPlane()) {
      notes.add(
          "%s needs a machine image. Use --via to choose a later patch release.".formatted(first));
    }
    return first;
  }

  static void requireListed(UpgradeFacts facts, String version) {
    List<String> listed = facts.classVersions();
    if (!listed.isEmpty() && !listed.contains(version)) {
      throw new Failure(
          "ClusterClass %s lacks %s in spec.kubernetesVersions."
              .formatted(MachineGroup.nameOf(facts.clusterClass()), version),
          "Add it, or choose from " + String.join(", ", listed) + ".");
    }
  }

  private boolean isUnderWay() {
    return AddOns.problem(facts.groups().get(0).object()).isPresent()
        || facts.groups().stream()
            .anyMatch(
                group ->
                    RolloutState.hasOtherVersion(group, facts.declared())
                        || (!group.isControlPlane() && !group.isComplete()));
  }

  private void requireHealthyControlPlane() {
    MachineGroup controlPlane = facts.groups().get(0);
    if (!controlPlane.isComplete()) {
      throw new Failure(
          controlPlane.isManagedControlPlane()
              ? controlPlane.id() + " is not ready."
              : "%s has %d of %d Machines ready."
                  .formatted(
                      controlPlane.id(), controlPlane.ready().size(), controlPlane.replicas()),
          (controlPlane.isManagedControlPlane() ? "" : "An upgrade requires all of them. ")
              + "See why: clusterctl describe cluster "
              + MachineGroup.nameOf(facts.objects().cluster())
              + " -n "
              + facts.objects().cluster().at("/metadata/namespace").asText());
    }
  }
}
