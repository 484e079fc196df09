package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.NewMachineQuestion;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.model.operations.UpgradeRisk;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.Optional;

/**
 * A remediation, or a rollout without surge, deletes a member before its successor exists. If that
 * member still serves, they first ask the provider about the successor's template, image and
 * credentials.
 */
public final class SuccessorCheck {
  public static final String AWAIT = "await-new-machine";
  private static final String ACT = "asking the provider whether a new Machine can start";

  private SuccessorCheck() {}

  /** Says why the Machine must stay; empty if it may go. */
  static Optional<String> plan(
      ControlPlaneMachine victim, ControlPlaneReason cause, ControlPlaneScope scope) {
    boolean surplus = scope.machines().size() > ControlPlaneSpecs.replicas(scope.object());
    if (surplus || !scope.serves(victim) || isWaived(scope)) {
      cancel(scope);
      return Optional.empty();
    }
    String question = NewMachineQuestion.of(scope.cluster(), scope.permitted()).toString();
    Operation check = scope.operation(AWAIT, victim.uid(), ChildNames.token(question));
    scope.operations(AWAIT).stream()
        .filter(other -> !other.id().equals(check.id()))
        .forEach(Operation::forget);
    if (check.progress() == Operation.Progress.SUCCEEDED) {
      return Optional.empty();
    }
    check.begin(question, new Note(cause, ACT));
    return Optional.of(
        check.describe(ACT) + (check.problem().isEmpty() ? "" : describeWaiver(scope)));
  }

  static void cancel(ControlPlaneScope scope) {
    scope.operations(AWAIT).forEach(Operation::forget);
  }

  private static boolean isWaived(ControlPlaneScope scope) {
    return scope
        .snapshot()
        .view(ClusterDesired.class)
        .map(cluster -> PreflightWaiver.of(cluster.getMeta().getAnnotations()))
        .filter(
            waiver -> waiver.covers(UpgradeRisk.IMAGE.word(), scope.permitted().getSpec().version))
        .isPresent();
  }

  private static String describeWaiver(ControlPlaneScope scope) {
    return ". To continue without this check: kubectl annotate cluster %s -n %s --overwrite %s=image"
        .formatted(scope.cluster().name(), scope.cluster().namespace(), PreflightWaiver.ANNOTATION);
  }
}
