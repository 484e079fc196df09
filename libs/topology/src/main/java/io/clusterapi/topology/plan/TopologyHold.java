package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Stalled;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Arbiter;
import io.clusterapi.planning.Obstacle;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.PublishedFacts;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes out of a plan what would replace Machines without a permit, or outside a window. The stored
 * objects keep their templates and versions, so they scale and repair as before.
 */
public final class TopologyHold {
  private final TopologyPlan next;
  private final TopologyPlan last;
  private final List<ObjectNode> stored;
  private final List<Part> parts;
  private final List<Part> changed;
  private final List<Part> kept;
  private final List<Part> following;
  private final boolean admitted;

  /**
   * An existing owner of Machines.
   *
   * @param desired the owner at the end of the change, followed by the objects of a pool
   */
  private record Part(ObjectNode stored, List<ObjectNode> desired) {
    ObjectNode owner() {
      return desired.getFirst();
    }

    String token() {
      return PartRollout.PREFIX + fingerprint(desired);
    }

    /**
     * Whether it has failed before anything ran, so that a hold would protect nothing, or cannot
     * renew its certificates as it is.
     */
    boolean isCorrection() {
      List<Condition> conditions = Conditions.read(stored);
      if (!isWorkers(stored)) {
        return (Conditions.isFalse(conditions, "Initialized")
                && Conditions.has(conditions, Fault.TYPE))
            || (Conditions.reason(conditions, "RollingOut").equals(CertificateRenewal.FAILED)
                && version(stored).equals(version(owner())));
      }
      boolean failed =
          stored.path("kind").asText().equals("MachinePool")
              ? Conditions.has(conditions, Fault.TYPE)
              : Conditions.isTrue(conditions, Stalled.TYPE)
                  || (Conditions.has(conditions, Fault.TYPE)
                      && Fault.wasNeverAvailable(conditions));
      return failed
          && stored.at("/status/versions").isEmpty()
          && version(stored).equals(version(owner()));
    }

    /** Whether it names another version or template. */
    boolean isRepointed() {
      return ReplacingFields.references(stored).stream()
          .anyMatch(pointer -> !identify(stored.at(pointer)).equals(identify(owner().at(pointer))));
    }

    private static List<String> identify(JsonNode reference) {
      return reference.isObject()
          ? reference.findValuesAsText("name")
          : List.of(reference.asText());
    }
  }

  /**
   * @param next the plan without a hold
   * @param last the plan of the state after the upgrade; {@code next} if there is none
   * @param previews the objects of {@link #findUncertain}, as their owners would store them
   */
  public TopologyHold(
      TopologyPlan next,
      TopologyPlan last,
      List<ObjectNode> stored,
      List<ObjectNode> previews,
      ClusterRollout state) {
    this.next = next;
    this.stored = stored;
    this.parts = findParts(last, stored);
    this.changed =
        parts.stream()
            .filter(part -> part.isRepointed() || isEdited(part, previews))
            .filter(part -> !part.isCorrection())
            .toList();
    this.admitted = changed.stream().map(Part::token).allMatch(state.admitted()::contains);
    // The owners keep to the window on the way back too, but can then drop Machines that never
    // started.
    boolean open = !state.closed() || state.change().returning();
    Set<Obstacle> present = admitted && open ? Set.of() : Set.of(Obstacle.NoPermit);
    this.kept =
        changed.stream()
            .filter(part -> Arbiter.findStop(classify(part), present).isPresent())
            .toList();
    // The owners obey the WorkloadChecks themselves, but workers behind a held group need repairs.
    this.following =
        changed.stream()
            .filter(part ->
                present.isEmpty()
                    ? Clearance.isHolding(state) && classify(part) == Activity.Repair
                    : !kept.contains(part))
            .toList();
    this.last = last;
  }

  /**
   * An undo needs its version in the control plane's spec. The control plane holds that spec
   * itself.
   */
  private Activity classify(Part part) {
    String version = version(part.owner());
    if (version.equals(version(part.stored()))) {
      return Activity.Replacement;
    }
    if (version.equals(factsOf(part.stored()).undoVersion())) {
      return Activity.Restore;
    }
    return mustFollow(part) ? Activity.Repair : Activity.Upgrade;
  }

  private static PublishedFacts factsOf(ObjectNode owner) {
    Map<String, String> annotations = new HashMap<>();
    if (CurrentTopology.isControlPlane(owner)) {
      owner
          .at("/metadata/annotations")
          .forEachEntry((key, value) -> annotations.put(key, value.asText()));
    }
    return PublishedFacts.of(annotations);
  }

  public static boolean isControlPlaneHeld(List<ObjectNode> stored) {
    return stored.stream().anyMatch(object -> factsOf(object).heldBy() != null);
  }

  /**
   * Workers that wait for their upgrade take no edit. Behind a held control plane, they still
   * scale.
   */
  public static TopologyPlan keepScaling(
      TopologyPlan next, TopologyPlan last, List<ObjectNode> stored) {
    List<ObjectNode> apply = new ArrayList<>(next.apply());
    for (Part part : findParts(last, stored)) {
      if (isWorkers(part.owner()) && find(part.owner(), next.apply()).isEmpty()) {
        apply.add(KeptFields.restore(part.owner(), part.stored()));
      }
    }
    return new TopologyPlan(
        List.copyOf(apply), next.delete(), next.upgrade(), next.waits(), next.sources());
  }

  /**
   * The objects that hold settings themselves. Only a dry run tells what defaults and other
   * managers make of those.
   */
  public static List<ObjectNode> findUncertain(TopologyPlan last, List<ObjectNode> stored) {
    return findParts(last, stored).stream()
        .filter(part -> !part.isRepointed())
        .flatMap(part -> part.desired().stream())
        .filter(object -> !isWorkers(object) && differs(object, stored))
        .toList();
  }

  private boolean isEdited(Part part, List<ObjectNode> previews) {
    return findAll(part.desired(), previews).stream().anyMatch(preview -> differs(preview, stored));
  }

  private static boolean differs(ObjectNode object, List<ObjectNode> stored) {
    return find(object, stored)
        .filter(
            old -> !ReplacingFields.fingerprint(old).equals(ReplacingFields.fingerprint(object)))
        .isPresent();
  }

  /**
   * Between two windows, workers that lack Machines take the version of the control plane: kubeadm
   * joins no other.
   */
  private boolean mustFollow(Part part) {
    int wanted =
        part.owner().at("/spec/replicas").asInt(part.stored().at("/spec/replicas").asInt());
    return admitted
        && isWorkers(part.owner())
        && next.upgrade().hook().isEmpty()
        && next.upgrade().controlPlane().state() == UpgradeSteps.ControlPlaneState.UP_TO_DATE
        && part.stored().at("/status/availableReplicas").asInt() < wanted;
  }

  /** A control plane that is held later makes Machines from the template of one that it has. */
  private Set<String> findRunningTemplates() {
    return stored.stream()
        .map(object ->
            object
                .at("/metadata/annotations")
                .path("machine.cluster.x-k8s.io/infrastructure-template")
                .asText()
                .replaceFirst("\\..*/", " "))
        .collect(Collectors.toSet());
  }

  /** The plan to apply. */
  public TopologyPlan plan() {
    Set<String> running = findRunningTemplates();
    List<TopologyPlan.Unwanted> delete =
        next.delete().stream()
            .filter(unwanted -> !running.contains(unwanted.kind() + " " + unwanted.name()))
            .toList();
    if (kept.isEmpty() && following.isEmpty()) {
      return new TopologyPlan(
          next.apply(),
          delete,
          next.upgrade(),
          next.waits() || delete.size() < next.delete().size(),
          next.sources());
    }
    List<ObjectNode> apply = new ArrayList<>(next.apply());
    for (Part part : changed) {
      apply.removeAll(findWithReferenced(part.owner(), next.apply()));
    }
    following.forEach(part -> apply.addAll(findWithReferenced(part.owner(), last.apply())));
    for (Part part : kept) {
      part.desired()
          .forEach(desired ->
              find(desired, stored).ifPresent(old -> apply.add(KeptFields.restore(desired, old))));
    }
    Set<String> inUse =
        Stream.concat(changed.stream().map(Part::stored), apply.stream())
            .flatMap(TopologyHold::findReferences)
            .collect(Collectors.toSet());
    UpgradeSteps steps = next.upgrade();
    // A hook must not announce a step of the control plane that cannot begin.
    Optional<HookCall> hook =
        steps
            .hook()
            .filter(call ->
                admitted
                    && call.hook() != Hook.BeforeClusterUpgrade
                    && call.hook() != Hook.BeforeControlPlaneUpgrade);
    return new TopologyPlan(
        List.copyOf(apply),
        delete.stream()
            .filter(unwanted -> !inUse.contains(unwanted.kind() + " " + unwanted.name()))
            .toList(),
        new UpgradeSteps(
            steps.controlPlane(),
            steps.workers(),
            steps.plans(),
            kept.isEmpty() ? steps.reason() : RolloutWait.CONDITION_REASON,
            kept.isEmpty() ? steps.message() : "",
            hook),
        true,
        next.sources());
  }

  /**
   * @param after the objects of {@link #plan}, as their owners have stored them
   */
  public List<PartRollout> report(List<ObjectNode> after) {
    List<ObjectNode> applied = plan().apply();
    List<ObjectNode> now = Stream.concat(after.stream(), stored.stream()).toList();
    List<PartRollout> report = new ArrayList<>();
    for (Part part : parts) {
      boolean reached =
          fingerprint(findAll(part.desired(), applied)).equals(fingerprint(part.desired()));
      String version = version(part.owner());
      report.add(
          new PartRollout(
              key(part.owner()),
              part.token(),
              kept.contains(part)
                  || (changed.contains(part) && !reached)
                  || isUpgradingAbroad(part),
              kept.contains(part),
              part.desired().stream().anyMatch(ForeignKinds::isForeign)
                  ? null
                  : fingerprint(
                      findAll(part.desired(), now).stream()
                          .map(TopologyHold::asOwnerReads)
                          .toList()),
              part.stored().at("/status/replicas").asInt(),
              version.equals(version(part.stored())) ? null : version));
    }
    return report;
  }

  /** A foreign control plane does not report its rollout. */
  private boolean isUpgradingAbroad(Part part) {
    return ForeignKinds.isForeign(part.owner()) && next.upgrade().controlPlane().state().isMoving();
  }

  private static ObjectNode asOwnerReads(ObjectNode object) {
    return Mapper.toTree(Mapper.fromTree(object, CurrentTopology.kindOf(object).type()));
  }

  private static List<Part> findParts(TopologyPlan last, List<ObjectNode> stored) {
    List<Part> parts = new ArrayList<>();
    for (ObjectNode owner : last.apply()) {
      if (isWorkers(owner) || CurrentTopology.isControlPlane(owner)) {
        List<ObjectNode> desired =
            findWithReferenced(owner, last.apply()).stream()
                .filter(object -> !object.path("kind").asText().endsWith("Template"))
                .toList();
        find(owner, stored).ifPresent(old -> parts.add(new Part(old, desired)));
      }
    }
    return parts;
  }

  private static List<ObjectNode> findWithReferenced(ObjectNode owner, List<ObjectNode> among) {
    Optional<ObjectNode> found = find(owner, among);
    List<String> references = found.stream().flatMap(TopologyHold::findReferences).toList();
    return Stream.concat(
            found.stream(), among.stream().filter(object -> references.contains(key(object))))
        .toList();
  }

  /** The keys of the templates, or of the objects of a pool, that an owner names. */
  private static Stream<String> findReferences(ObjectNode owner) {
    return ReplacingFields.references(owner).stream()
        .flatMap(pointer -> owner.at(pointer).findParents("name").stream())
        .map(reference -> reference.path("kind").asText() + " " + reference.path("name").asText());
  }

  private static List<ObjectNode> findAll(List<ObjectNode> objects, List<ObjectNode> among) {
    return objects.stream().flatMap(object -> find(object, among).stream()).toList();
  }

  private static Optional<ObjectNode> find(ObjectNode object, List<ObjectNode> among) {
    String key = key(object);
    return among.stream().filter(other -> key(other).equals(key)).findFirst();
  }

  /** As the owners compute their targets. */
  private static String fingerprint(List<ObjectNode> objects) {
    List<String> each = objects.stream().map(ReplacingFields::fingerprint).toList();
    return each.size() == 1 ? each.getFirst() : ReplacingFields.combine(each);
  }

  private static boolean isWorkers(ObjectNode object) {
    return List.of("MachineDeployment", "MachinePool").contains(object.path("kind").asText());
  }

  private static String version(ObjectNode owner) {
    return owner.at(isWorkers(owner) ? "/spec/template/spec/version" : "/spec/version").asText();
  }

  private static String key(ObjectNode object) {
    return object.path("kind").asText() + " " + Metadata.name(object);
  }
}
