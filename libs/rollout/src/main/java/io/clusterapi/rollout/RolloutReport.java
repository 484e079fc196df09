package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What a control plane, MachineDeployment or MachinePool would replace. Its target and its restart
 * are the tokens that {@link ClusterRollout#admitted} must list.
 *
 * @param target the fingerprint of its {@link ReplacingFields}
 * @param restart stands for a time that has outdated its Machines, such as rollout.after; else null
 * @param machines how many Machines are outdated
 * @param version the Kubernetes version to which it upgrades; else null
 * @param heldAt the version that a held control plane runs; else null
 * @param origin its target before the Cluster's current change; null if unknown
 * @param begun whether it has begun to replace Machines during that change
 * @param returning whether it goes back to its origin
 * @param rotation null unless a CredentialRotation outdates its Machines. The other fields describe
 *     the edit.
 * @param refresh null unless the Cluster's policy may order a {@link MachineRefresh}, and the owner
 *     could follow it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutReport(
    State state,
    String target,
    String restart,
    int machines,
    String version,
    String heldAt,
    String origin,
    boolean begun,
    boolean returning,
    Rotation rotation,
    Refresh refresh) {
  /**
   * The Machines that a CredentialRotation outdates.
   *
   * @param change the id of the rotation's change, which is also its token
   */
  public record Rotation(String change, State state, int machines) {}

  /**
   * @param oldest when the oldest Machine was created; null without Machines
   * @param order the id of the order that the state refers to; null for none
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Refresh(Instant oldest, String order, State state) {
    public Refresh in(State next) {
      return new Refresh(oldest, order, next);
    }
  }

  public enum State {
    Done,
    Held,
    /** It may begin further replacements while the Cluster lets it. */
    Rolling,
    /** It goes on to its end, whatever the Cluster says. */
    Finishing,
    /** It has replaced all Machines, but too few are available. */
    Starting;

    /** Whether the owner may begin to replace a Machine. */
    public boolean moves() {
      return this == Rolling || this == Finishing;
    }
  }

  /** A report without a rotation. */
  public RolloutReport(
      State state,
      String target,
      String restart,
      int machines,
      String version,
      String heldAt,
      String origin,
      boolean begun,
      boolean returning) {
    this(state, target, restart, machines, version, heldAt, origin, begun, returning, null, null);
  }

  public RolloutReport withRotation(Rotation due) {
    return new RolloutReport(
        state, target, restart, machines, version, heldAt, origin, begun, returning, due, refresh);
  }

  public RolloutReport withRefresh(Refresh due) {
    return new RolloutReport(
        state, target, restart, machines, version, heldAt, origin, begun, returning, rotation, due);
  }

  public static Optional<RolloutReport> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.REPORT, RolloutReport.class)
        .filter(report -> report.state != null && report.target != null);
  }

  public boolean pending() {
    return state != State.Done;
  }

  /** Whether an edit, a rotation or a refresh is unfinished. */
  public boolean hasWork() {
    return pending() || rotation != null || (refresh != null && refresh.state != State.Done);
  }

  /** Whether a refresh may begin to replace a Machine. */
  public boolean refreshMoves() {
    return refresh != null && refresh.state.moves();
  }
}
