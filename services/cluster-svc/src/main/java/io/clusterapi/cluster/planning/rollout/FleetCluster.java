package io.clusterapi.cluster.planning.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.StageMember;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The little that a policy reads of one Cluster.
 *
 * @param obstacle why its report may be out of date; empty if it is current
 * @param failedGate empty if it is healthy
 * @param healthSince since when it is healthy, or unhealthy
 * @param trouble what a pending change is stuck on, as far as the conditions tell
 */
public record FleetCluster(
    String namespace,
    String name,
    Map<String, String> labels,
    StageMember member,
    String obstacle,
    String failedGate,
    Instant healthSince,
    String trouble) {
  static final String PAUSED = "is paused";
  private static final String MISSING = "missing";
  private static final int LONGEST_TEXT = 500;

  /** Empty for a Cluster that the policy cannot reach, or that is being deleted. */
  public static Optional<FleetCluster> read(JsonNode cluster, FleetRequest request) {
    ObjectNode slim =
        Mapper.json().createObjectNode().setAll((ObjectNode) cluster.path("metadata"));
    ObjectMeta own = Mapper.value(slim.without("managedFields"), ObjectMeta.class);
    StageMember member = StageMember.of(own).orElseGet(StageMember::new);
    // The readers of the policy may have no right to the messages of another namespace.
    boolean local = own.getNamespace().equals(request.namespace());
    if (own.getDeletionTimestamp() != null || !(local || request.policy().equals(member.named))) {
      return Optional.empty();
    }
    if (!local && !member.message.isEmpty()) {
      member.message =
          "has a problem that a pre-flight check found: see the Cluster's UpgradeCheck";
    }
    List<Condition> conditions = Conditions.read(cluster);
    Map<String, String> gates = new LinkedHashMap<>(request.gates());
    if (Conditions.has(conditions, Clearance.CONDITION)) {
      gates.put(Clearance.CONDITION, Conditions.TRUE);
    }
    List<String> failed =
        gates.keySet().stream()
            .filter(type -> !Conditions.status(conditions, type).equals(gates.get(type)))
            .sorted(Comparator.comparing(type -> Conditions.has(conditions, type)))
            .toList();
    Instant created = Instant.parse(own.getCreationTimestamp());
    Function<String, Instant> since =
        type -> Conditions.lastTransition(conditions, type).orElse(created);
    return Optional.of(
        new FleetCluster(
            own.getNamespace(),
            own.getName(),
            Map.copyOf(own.getLabels()),
            member,
            findObstacle(conditions, own.getGeneration()),
            failed.isEmpty() ? "" : describe(conditions, failed.getFirst(), local),
            failed.stream()
                .map(since)
                .min(Comparator.naturalOrder())
                .or(() -> gates.keySet().stream().map(since).max(Comparator.naturalOrder()))
                .orElse(created),
            member.phase == StageMember.Phase.UpToDate
                    && (member.refresh == null || member.refresh.turn.begun == null)
                ? ""
                : describe(conditions, findTrouble(conditions), local)));
  }

  private static String findObstacle(List<Condition> conditions, Long generation) {
    if (Conditions.isTrue(conditions, "Paused")) {
      return PAUSED;
    }
    if (hasTopologyFailed(conditions)) {
      return "has a topology that cannot be reconciled: see the Cluster's condition "
          + TopologyStep.CONDITION;
    }
    return Conditions.get(conditions, TopologyStep.CONDITION)
        .filter(topology -> !generation.equals(topology.getObservedGeneration()))
        .map(_ -> "is being planned")
        .orElse("");
  }

  private static boolean hasTopologyFailed(List<Condition> conditions) {
    String reason = Conditions.reason(conditions, TopologyStep.CONDITION);
    return reason.equals(ClusterReason.ReconcileFailed.name())
        || reason.equals(ClusterReason.ClusterClassNotReconciled.name());
  }

  private static String findTrouble(List<Condition> conditions) {
    return hasTopologyFailed(conditions)
        ? TopologyStep.CONDITION
        : Stream.of(
                "FaultFree",
                "ControlPlaneMachinesReady",
                "WorkerMachinesReady",
                Clearance.CONDITION,
                TopologyStep.CONDITION)
            .filter(
                type -> Conditions.has(conditions, type) && !Conditions.isTrue(conditions, type))
            .findFirst()
            .orElse("RollingOut");
  }

  private static String describe(List<Condition> conditions, String type, boolean withMessage) {
    String message = withMessage ? shorten(Conditions.message(conditions, type)) : "";
    String status =
        Conditions.has(conditions, type) ? Conditions.status(conditions, type) : MISSING;
    return type + " is " + status + (message.isEmpty() ? "" : ": " + message);
  }

  /** One line of limited length. */
  static String shorten(String message) {
    String line = message.replaceAll("(?m)^ *\\* ", "").replace('\n', ' ');
    return line.length() > LONGEST_TEXT ? line.substring(0, LONGEST_TEXT) + "..." : line;
  }

  static ObjectMeta metadata(String namespace, String name, Map<String, String> labels) {
    ObjectMeta metadata = new ObjectMeta();
    metadata.setNamespace(namespace);
    metadata.setName(name);
    metadata.setLabels(labels);
    return metadata;
  }

  String key() {
    return namespace + "/" + name;
  }

  boolean isHealthy() {
    return failedGate.isEmpty();
  }

  /** The type of a gate that the Cluster has no condition for. */
  Optional<String> findMissingGate() {
    String type = failedGate.split(" ", 2)[0];
    return Optional.of(type).filter(_ -> failedGate.equals(type + " is " + MISSING));
  }

  boolean isPending() {
    return member.phase != StageMember.Phase.UpToDate;
  }

  /** The same Cluster with the turn of its refresh as its member. */
  Optional<FleetCluster> findRefresh() {
    return Optional.ofNullable(member.refresh)
        .map(refresh ->
            new FleetCluster(
                namespace, name, labels, refresh.turn, obstacle, failedGate, healthSince, trouble));
  }

  /** Whether the pending change has yet to begin. */
  boolean isNew() {
    return !member.change.equals(member.begun);
  }

  /** Differs for each change, also for the same edit after a revert. */
  String fingerprint() {
    return fingerprint(member.change, member.pendingSince);
  }

  /** The fingerprint of the edit that stands behind a rotation. */
  Optional<String> findDeferredFingerprint() {
    return Optional.ofNullable(member.deferred)
        .map(edit -> fingerprint(edit.change(), edit.pendingSince()));
  }

  private String fingerprint(String change, Instant since) {
    return ChildNames.suffix(8, key(), change, String.valueOf(since));
  }

  /** Neither a rotation nor an edit that has waited behind one is meant to cure a failure. */
  boolean mayCure() {
    return !member.rotating
        && (member.finishedAt == null || !member.pendingSince.isBefore(member.finishedAt));
  }
}
