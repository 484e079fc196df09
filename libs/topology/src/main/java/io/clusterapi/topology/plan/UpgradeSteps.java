package io.clusterapi.topology.plan;

import io.clusterapi.topology.extension.HookCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of each part of a cluster in an upgrade, and the version that the part gets now. The
 * control plane goes first, then the workers, a few at a time. {@link UpgradePlanner} computes it.
 *
 * <p>A part that waits for its next version gets no other change, because that would replace its
 * Machines twice. A part in the middle of a rollout gets every change, so that a user can correct
 * the mistake that blocks the rollout.
 *
 * @param workers by {@link io.clusterapi.model.core.WorkerKind#key}
 * @param plans the versions that are still to come
 * @param reason of the condition TopologyReconciled; empty if no upgrade is under way
 * @param message of the same condition
 * @param hook the life-cycle hook that must pass before the next step
 */
public record UpgradeSteps(
    ControlPlaneStep controlPlane,
    Map<String, Step> workers,
    UpgradePlans plans,
    String reason,
    String message,
    Optional<HookCall> hook) {

  /** The states of a control plane. */
  public enum ControlPlaneState {
    /** It does not exist yet, or it has the topology's version and is not upgrading. */
    UP_TO_DATE,
    /** It must be initialized before it can take the next version. */
    PROVISIONING,
    /** It takes the next version with this plan. */
    STARTING_STEP,
    /** It still has Machines of an older version. */
    UPGRADING,
    /** The user has edited the version of an unfinished step. It takes the edit at once. */
    CORRECTING,
    /** The workers must take its version first, or they would fall too far behind. */
    WAITING_FOR_WORKERS_TO_START,
    /** The workers must finish their rollout first. */
    WAITING_FOR_WORKERS_TO_FINISH,
    /** A life-cycle hook must pass first. */
    WAITING_FOR_HOOK;

    /** Whether the control plane gets no change now. */
    boolean waits() {
      return this == WAITING_FOR_WORKERS_TO_START
          || this == WAITING_FOR_WORKERS_TO_FINISH
          || this == WAITING_FOR_HOOK;
    }

    boolean isMoving() {
      return this == STARTING_STEP || this == UPGRADING || this == CORRECTING;
    }
  }

  /** The states of a MachineDeployment or MachinePool. */
  public enum WorkersState {
    /** It has the topology's version and is not upgrading, or it is created with this plan. */
    UP_TO_DATE,
    /** It does not exist, and it is created when the control plane has its last version. */
    CREATION_DEFERRED,
    /** It waits for the control plane or for other workers. */
    PENDING,
    /** An annotation holds it back. */
    DEFERRED,
    /** It takes the next version with this plan. */
    STARTING_STEP,
    /** It still has Machines of an older version. */
    UPGRADING
  }

  /** The control plane's state and the version that it gets now. */
  public record ControlPlaneStep(ControlPlaneState state, String version) {}

  /** The state of an entry of the workers, and the version that it gets now. */
  public record Step(WorkersState state, String version) {
    /** Whether the entry gets no change now. */
    public boolean waits() {
      return switch (state) {
        case CREATION_DEFERRED, PENDING, DEFERRED -> true;
        case UP_TO_DATE, STARTING_STEP, UPGRADING -> false;
      };
    }
  }

  /** The steps after the upgrade has gone as far as it may. Deferred workers keep their version. */
  UpgradeSteps atTheEnd(String target) {
    Map<String, Step> last = new LinkedHashMap<>();
    workers.forEach((name, step) ->
        last.put(
            name,
            step.state() == WorkersState.DEFERRED
                ? step
                : new Step(WorkersState.UP_TO_DATE, target)));
    return new UpgradeSteps(
        new ControlPlaneStep(ControlPlaneState.UP_TO_DATE, target),
        last,
        plans,
        reason,
        message,
        Optional.empty());
  }

  /** Whether the control plane, or workers on its behalf, take a new version with this plan. */
  boolean startsStep() {
    return controlPlane.state() == ControlPlaneState.STARTING_STEP
        || controlPlane.state() == ControlPlaneState.WAITING_FOR_WORKERS_TO_START;
  }

  /** For each version that is still to come, a state in which only its recipients change. */
  List<UpgradeSteps> remaining() {
    return Stream.concat(plans.controlPlane().stream(), plans.workers().stream())
        .distinct()
        .map(this::takingOnly)
        .toList();
  }

  private UpgradeSteps takingOnly(String version) {
    Map<String, Step> taking = new LinkedHashMap<>();
    workers.forEach((name, step) -> {
      boolean takes =
          step.state() == WorkersState.CREATION_DEFERRED
              ? plans.controlPlane().indexOf(version) == plans.controlPlane().size() - 1
              : step.state() != WorkersState.DEFERRED
                  && plans.workers().contains(version)
                  && UpgradeVersions.minor(step.version()) <= UpgradeVersions.minor(version);
      taking.put(
          name, new Step(takes ? WorkersState.STARTING_STEP : WorkersState.PENDING, version));
    });
    ControlPlaneState state =
        plans.controlPlane().contains(version)
            ? ControlPlaneState.STARTING_STEP
            : ControlPlaneState.WAITING_FOR_WORKERS_TO_START;
    return new UpgradeSteps(
        new ControlPlaneStep(state, version), taking, plans, reason, message, Optional.empty());
  }

  /** The same steps in an upgrade that lasts at least until the hook has passed. */
  UpgradeSteps heldBy(HookCall call, String target) {
    return new UpgradeSteps(
        controlPlane,
        workers,
        plans,
        "ClusterUpgrading",
        message.isEmpty() ? "Cluster is upgrading to " + target : message,
        Optional.of(call));
  }
}
