package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where one Cluster stands in a rollout. Absent texts are empty.
 *
 * @param cluster {@code NAMESPACE/NAME}, like the policy
 * @param change the id of the pending change, or else of the last one
 * @param version the target of an upgrade
 * @param message what it waits for, or why it failed
 * @param rotating whether the change is a CredentialRotation
 * @param deferred the id of the edit that waits behind that rotation
 * @param cause why a refresh replaces the Machines, as in {@link MachineRefresh#cause}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Standing(
    String cluster,
    String policy,
    String stage,
    State state,
    String change,
    int machines,
    String version,
    String message,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rotating,
    String deferred,
    String cause) {

  /** The JSON form omits empty texts. */
  public Standing {
    policy = Objects.toString(policy, "");
    stage = Objects.toString(stage, "");
    change = Objects.toString(change, "");
    version = Objects.toString(version, "");
    message = Objects.toString(message, "");
    deferred = Objects.toString(deferred, "");
    cause = Objects.toString(cause, "");
  }

  /** From the most to the least urgent. The names are those of the output. */
  public enum State {
    Failed,
    Unhealthy,
    Blocked,
    Rolling,
    Checking,
    Skipped,
    Held,
    UpToDate
  }

  /** What the Cluster tells by itself. */
  public static Standing of(JsonNode cluster) {
    ObjectMeta metadata = Mapper.value(cluster.path("metadata"), ObjectMeta.class);
    ClusterRollout rollout =
        ClusterRollout.of(metadata.getAnnotations()).orElse(ClusterRollout.IDLE).inFront();
    StageMember member = StageMember.of(metadata, rollout);
    String policy = member.stages.size() == 1 ? member.stages.keySet().iterator().next() : "";
    Optional<PendingChange> change = Optional.ofNullable(rollout.change());
    State state = stateOf(cluster, rollout, member);
    return new Standing(
        Rollouts.key(metadata),
        policy,
        member.stages.getOrDefault(policy, ""),
        state,
        change.map(PendingChange::id).orElse(member.change),
        change
            .map(PendingChange::machines)
            .orElse(state == State.Rolling ? countOutdated(cluster) : 0),
        change.map(PendingChange::version).orElse(""),
        rollout.waiting() == null ? "" : rollout.waiting().message(),
        change.filter(PendingChange::rotates).isPresent(),
        rollout.deferred() != null && rollout.closed() ? rollout.deferred().id() : "",
        change.filter(PendingChange::refreshes).map(_ -> rollout.refresh().cause()).orElse(""));
  }

  /** Adds what only its policy knows: a skip or a problem. */
  public Standing under(RolloutPolicy own) {
    return under(own, RolloutControls.skips(own));
  }

  Standing under(RolloutPolicy own, Set<String> skips) {
    if (RolloutControls.isSkipped(skips, cluster, change)) {
      return in(State.Skipped, "the rollout continues without it");
    }
    return Stream.ofNullable(own.getStatus())
        .flatMap(status -> Stream.ofNullable(status.problems))
        .flatMap(List::stream)
        .filter(problem -> cluster.equals(problem.namespace + "/" + problem.name))
        .findFirst()
        .map(problem -> in(stateOf(problem), problem.message))
        .orElse(this);
  }

  /** For example "an upgrade of 3 machines to v1.35.3". */
  public String describeChange() {
    String amount = machines + (machines == 1 ? " machine" : " machines");
    if (rotating) {
      return "a rotation of credentials";
    }
    if (!cause.isEmpty()) {
      return "a replacement of " + amount + " " + cause;
    }
    return version.isEmpty()
        ? "a change to " + amount
        : "an upgrade of " + amount + " to " + version;
  }

  /** A Cluster whose class cannot be applied has no pending change, and yet lacks the edit. */
  Standing withTopologyOf(JsonNode object) {
    List<Condition> conditions = Conditions.read(object);
    return state == State.UpToDate
            && "ReconcileFailed".equals(Conditions.reason(conditions, "TopologyReconciled"))
        ? in(State.Blocked, Conditions.message(conditions, "TopologyReconciled"))
        : this;
  }

  public boolean hasBegun() {
    return state == State.Rolling || state == State.Failed;
  }

  private Standing in(State other, String why) {
    return new Standing(
        cluster, policy, stage, other, change, machines, version, why, rotating, deferred, cause);
  }

  private static State stateOf(RolloutPolicyStatus.Problem problem) {
    return switch (problem.reason) {
      case "DeadlineExceeded" -> State.Failed;
      case "GateFailed" -> State.Unhealthy;
      default -> State.Blocked;
    };
  }

  private static State stateOf(JsonNode cluster, ClusterRollout rollout, StageMember member) {
    if (rollout.waiting() != null) {
      return switch (member.phase) {
        case Checking -> State.Checking;
        case Blocked -> State.Blocked;
        default -> State.Held;
      };
    }
    List<Condition> conditions = Conditions.read(cluster);
    boolean rolls =
        rollout.change() != null
            || member.phase == StageMember.Phase.Rolling
            || Conditions.isTrue(conditions, "RollingOut")
            || Conditions.isFalse(conditions, "ControlPlaneMachinesUpToDate")
            || Conditions.isFalse(conditions, "WorkerMachinesUpToDate");
    return rolls ? State.Rolling : State.UpToDate;
  }

  private static int countOutdated(JsonNode cluster) {
    return Stream.of("/status/controlPlane", "/status/workers")
        .map(cluster::at)
        .mapToInt(part ->
            Math.max(0, part.path("replicas").asInt() - part.path("upToDateReplicas").asInt()))
        .sum();
  }
}
