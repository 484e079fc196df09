package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.addons.HelmReleaseProxyStatus;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One plan of a HelmReleaseProxy: its record, its only operation, and its conditions. */
final class ReleaseScope extends PlanningScope<HelmReleaseProxy, ReleaseMemory> {
  private static final long SHORTEST_CHECK_SECONDS = 2;
  private static final long LONGEST_CHECK_SECONDS = 60;

  ReleaseScope(HelmReleaseProxy release, ClusterSnapshot snapshot) {
    super(release, snapshot, ReleaseMemory.class, new ReleaseMemory());
    remember(memory().copy());
    if (release.getStatus() == null) {
      release.setStatus(new HelmReleaseProxyStatus());
    }
  }

  void takeOutcome() {
    for (Operation operation : operations()) {
      if (operation.progress() == Operation.Progress.SUCCEEDED) {
        recordSuccess(operation.state().orElseThrow());
        memory().retry = null;
        operation.forget();
      } else if (operation.hasEnded()) {
        memory().retry = Retry.after(operation, memory().begunFor, memory().retry, now());
        if (memory().retry.reason().equals(AddonReason.HelmReleasePending.name())) {
          // The change has found other values than those that had their permit.
          memory().renderedFor = null;
        } else if (memory().retry.reason().equals(HelmWork.COLLISION)) {
          memory().collided = true;
          memory().retry = memory().retry.withReason(AddonReason.HelmInstallOrUpgradeFailed);
        } else if (memory().retry.reason().equals(AddonReason.HelmInstallOrUpgradeFailed.name())
            && findChange(operation).filter(change -> change.render() == null).isPresent()) {
          memory().retry = memory().retry.withReason(AddonReason.HelmReleaseDeletionFailed);
        }
        operation.forget();
      }
    }
  }

  static Optional<HelmWork.Change> findChange(Operation operation) {
    return operation
        .state()
        .filter(state -> state.type().startsWith(HelmWork.CHANGE))
        .map(state -> StoredJson.read(state.intent().request(), HelmWork.Change.class));
  }

  private void recordSuccess(OperationState done) {
    ReleaseMemory memory = memory();
    String result = done.result().orElseThrow();
    if (done.type().equals(HelmWork.RENDER)) {
      memory.rendered = StoredJson.read(result, HelmWork.Rendered.class);
      memory.renderedFor = memory.begunFor;
    } else if (done.type().equals(HelmWork.CHECK)) {
      memory.waiting = StoredJson.read(result, String.class);
      long pause = Duration.between(memory.installed.at(), now()).toSeconds() / 4;
      memory.checkAt =
          now()
              .plusSeconds(
                  Math.min(LONGEST_CHECK_SECONDS, Math.max(SHORTEST_CHECK_SECONDS, pause)));
    } else if (StoredJson.read(result, Object.class) instanceof String found) {
      memory.adopt(
          new HelmWork.Place(object().getSpec().namespace, found),
          HelmChartProxy.baseName(object().getSpec().chartName));
    } else {
      recordChange(
          StoredJson.read(done.intent().request(), HelmWork.Change.class),
          StoredJson.read(result, Integer.class));
    }
  }

  private void recordChange(HelmWork.Change change, int revision) {
    ReleaseMemory memory = memory();
    String chart = HelmChartProxy.baseName(object().getSpec().chartName);
    boolean replaced =
        (memory.deployedChart != null && !memory.deployedChart.equals(chart))
            || (memory.retry != null
                && memory.retry.reason().equals(AddonReason.UninstallHeld.name()));
    memory.deployedChart = change.render() == null ? null : chart;
    memory.collided = false;
    memory.places.clear();
    memory.installed = null;
    memory.deployed = null;
    if (change.render() != null) {
      // The spec does not change while an operation runs.
      memory.deployed =
          new HelmWork.Place(object().getSpec().namespace, object().getSpec().releaseName);
      memory.places.add(memory.deployed);
      memory.installed =
          new ReleaseMemory.Installed(
              change.digest(),
              memory.attempt,
              change.render().kubernetes(),
              change.restores(),
              now());
      object().getStatus().status = "deployed";
      object().getStatus().revision = revision;
      object().getStatus().version = change.render().version();
    }
    if (memory.adopted != null && !memory.adopted.place().equals(memory.deployed)) {
      memory.adopted = null;
    }
    if (replaced || change.obsolete().contains(change.deployed())) {
      // The user has allowed one uninstall.
      RolloutAnnotations.write(object(), Protection.ALLOW_DELETION, null);
    }
    memory.attempt = null;
    memory.waiting = null;
    memory.checkAt = null;
  }

  Optional<Operation> findRunning() {
    return operations().stream().filter(Operation::isUnderWay).findFirst();
  }

  boolean hasFailed(String inputs) {
    return memory().retry != null && memory().retry.inputs().equals(inputs);
  }

  /**
   * Begins the operation, unless it pauses after a failure. The failure stays visible meanwhile.
   */
  void begin(String type, Object request, String inputs, String act) {
    if (hasFailed(inputs)) {
      Retry retry = memory().retry;
      show(retry.reason(), retry.message());
      if (now().isBefore(retry.at())) {
        wakeAt(retry.at());
        return;
      }
    }
    memory().begunFor = inputs;
    memory().operations++;
    operation(type, Integer.toString(memory().operations))
        .begin(StoredJson.text(request), new Note(AddonReason.HelmReleasePending, act));
  }

  void show(AddonReason reason, String message) {
    show(reason.name(), message);
  }

  private void show(String reason, String message) {
    HelmReleaseProxyStatus status = object().getStatus();
    boolean ready = reason.equals(AddonReason.Ready.name());
    status.observedGeneration = object().getMetadata().getGeneration();
    status.conditions =
        Conditions.setAll(
            status.conditions,
            List.of(
                Conditions.of("Ready", ready, reason, message),
                Conditions.of("HelmReleaseReady", ready, reason, message)),
            status.observedGeneration,
            now());
  }

  void drop(String why) {
    findRunning().ifPresent(Operation::forget);
    effect(new Effect.Delete(object(), new Note(AddonReason.HelmReleaseDeleted, why)));
  }

  /** The release takes no part in the Cluster's rollout. */
  void withdrawReport() {
    RolloutAnnotations.write(object(), RolloutAnnotations.REPORT, null);
  }
}
