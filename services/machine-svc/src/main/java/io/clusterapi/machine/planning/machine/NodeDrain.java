package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.Operation.Progress;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.RestoreCount;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.StoredJson;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * Empties the Node of a Machine that is being deleted: evicts its Pods, then waits until its
 * volumes are detached. Each step has its own timeout and an annotation that skips it. So a drain
 * that is skipped or given up still waits for the volumes.
 */
public final class NodeDrain {
  /** Operation that cordons the Node and evicts its Pods. */
  public static final String PODS = "drain-node";

  /** Operation that waits until the volumes of the Node are detached. */
  public static final String VOLUMES = "detach-volumes";

  /** The result of a drain that leaves no volume attached. It saves the second operation. */
  public static final String DETACHED = "{\"detached\":true}";

  /**
   * An operation that failed for good begins again after this time, because upstream also retries.
   */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(20);

  private final MachineScope scope;
  private final Machine machine;
  private final MachineStatus.Deletion progress;
  private final ArrayNode rules;

  private NodeDrain(MachineScope scope) {
    this.scope = scope;
    this.machine = scope.object();
    this.progress = machine.getStatus().deletion;
    this.rules = DrainRuleSelection.of(machine, scope.snapshot());
  }

  /**
   * Plans the next step. Returns true when nothing on the Node holds back the deletion of its host.
   */
  static boolean advance(MachineScope scope) {
    if (!hostRuns(scope)) {
      cancel(scope);
      return true;
    }
    if (scope.memory().drained() && scope.memory().restores() < RestoreCount.of(scope.snapshot())) {
      // The restore has brought back the Pods, and their volumes would never detach.
      scope.remember(scope.memory().with(next -> next.drained(false).detached(false)));
      suspend(scope);
    }
    NodeDrain drain = new NodeDrain(scope);
    return drain.evictPods() && drain.awaitVolumes();
  }

  /** Interrupts the drain. The timeout of an unfinished step starts again with that step. */
  static void suspend(MachineScope scope) {
    cancel(scope);
    MachineStatus.Deletion progress = scope.object().getStatus().deletion;
    if (!scope.memory().drained()) {
      progress.nodeDrainStartTime = null;
    }
    if (!scope.memory().detached()) {
      progress.waitForNodeVolumeDetachStartTime = null;
    }
  }

  /** Ends the operations of the drain. */
  static void cancel(MachineScope scope) {
    scope.operations(PODS).forEach(Operation::forget);
    scope.operations(VOLUMES).forEach(Operation::forget);
  }

  /**
   * A Node without a host runs nothing. But a Pod that a disruption budget protects still could not
   * be evicted from it, and the drain would never end. If a Machine is deleted while it starts, its
   * Node may even register after the host was released.
   */
  private static boolean hostRuns(MachineScope scope) {
    MachineSummary summary = scope.summary();
    return scope.memory().hostReturnedAt() == 0
        && scope.object().getStatus().deletion.waitForPreTerminateHookStartTime == null
        && summary.hostExists()
        && summary.host().map(host -> host.getMeta().getDeletedAt() == null).orElse(true);
  }

  /** Returns true when the step is over. */
  private boolean evictPods() {
    if (scope.memory().drained()
        || Objects.annotations(machine).containsKey(Labels.EXCLUDE_DRAIN)) {
      scope.operations(PODS).forEach(Operation::forget);
      return true;
    }
    progress.nodeDrainStartTime = startTime(progress.nodeDrainStartTime);
    return runOperation(
        PODS,
        MachineReason.DrainingNode,
        "Drain not completed yet",
        progress.nodeDrainStartTime,
        timeouts -> timeouts.nodeDrainTimeoutSeconds);
  }

  /** Returns true when the step is over. */
  private boolean awaitVolumes() {
    if (scope.memory().detached()
        || Objects.annotations(machine).containsKey(Labels.EXCLUDE_VOLUMES)) {
      scope.operations(VOLUMES).forEach(Operation::forget);
      return true;
    }
    progress.waitForNodeVolumeDetachStartTime =
        startTime(progress.waitForNodeVolumeDetachStartTime);
    return runOperation(
        VOLUMES,
        MachineReason.WaitingForVolumeDetach,
        "Waiting for Node volumes to be detached",
        progress.waitForNodeVolumeDetachStartTime,
        timeouts -> timeouts.nodeVolumeDetachTimeoutSeconds);
  }

  /** Begins or continues an operation. Returns true when it has succeeded or timed out. */
  private boolean runOperation(
      String type,
      MachineReason reason,
      String description,
      String since,
      Function<MachineSpec.Deletion, Integer> timeout) {
    String request = request();
    // Rules may change during the drain, and a change applies at once.
    Operation operation =
        rules.isEmpty()
            ? scope.operation(type)
            : scope.operation(type, ChildNames.token(rules.toString()));
    scope.operations(type).stream()
        .filter(other -> !other.id().equals(operation.id()))
        .forEach(Operation::forget);
    if (operation.progress() == Progress.SUCCEEDED) {
      operation.forget();
      boolean detached =
          type.equals(VOLUMES)
              || operation
                  .state()
                  .flatMap(OperationState::result)
                  .map(StoredJson::readJson)
                  .filter(result -> result.path("detached").asBoolean())
                  .isPresent();
      scope.remember(
          scope
              .memory()
              .with(next ->
                  next.drained(true)
                      .detached(detached)
                      .restores(RestoreCount.of(scope.snapshot()))));
      return true;
    }
    MachineSpec.Deletion timeouts = machine.getSpec().deletion;
    Integer seconds = timeouts == null ? null : timeout.apply(timeouts);
    if (seconds != null && seconds != 0) {
      Instant deadline = Instant.parse(since).plusSeconds(seconds);
      if (!scope.now().isBefore(deadline)) {
        if (operation.state().isPresent()) {
          scope.because(
              Note.of(
                  reason, "timed out after %d s: %s", seconds, operation.describe(description)));
        }
        operation.forget();
        return true;
      }
      scope.wakeAt(deadline);
    }
    if (operation.take(RETRY_AFTER) != Progress.FAILED) {
      operation.begin(
          request, Note.of(reason, "%s: Node %s", description, machine.getStatus().nodeRef.name));
    }
    MachineConditions.setDeleting(
        machine,
        scope.now(),
        reason,
        operation.problem().orElse(description + " (started at " + since + ")"));
    return false;
  }

  /**
   * A start in the future means that the clock was set back. The timeout then starts now, or it
   * would grow by the jump.
   */
  private String startTime(String begun) {
    return begun == null || scope.now().isBefore(Instant.parse(begun))
        ? MachineDeletion.timestamp(scope.now())
        : begun;
  }

  private String request() {
    ObjectNode request = MachineDeletion.nodeRequest(machine);
    if (!rules.isEmpty()) {
      request.set("rules", rules);
    }
    return request.toString();
  }
}
