package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineReport;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.operations.HeldDeletion;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a deleted Machine untouched while its control plane needs it. The control plane reports
 * either the condition Deleting with its reasons, or it stops reporting the Machine's Pods as
 * healthy. Until then it has not seen the deletion, and no drain may begin.
 */
public final class MemberDeletionGuard {
  static final String DELETING = "Deleting";

  private static final Set<String> PODS = Set.of("APIServerPodHealthy", "EtcdPodHealthy");

  private MemberDeletionGuard() {}

  /**
   * Returns true while the deletion must wait. The hold ends with the control plane's hook.
   *
   * @param othersStay false if all Machines of the control plane end together
   */
  static boolean plan(boolean othersStay, MachineScope scope) {
    Machine machine = scope.object();
    List<ReportedCondition> reported =
        othersStay && Objects.annotations(machine).containsKey(Labels.KCP_HOOK)
            ? ControlPlaneReports.of(machine, scope.snapshot())
                .map(MachineReport::getConditions)
                .orElse(List.of())
            : List.of();
    Optional<ReportedCondition> hold =
        reported.stream().filter(condition -> condition.getType().equals(DELETING)).findFirst();
    Objects.setAnnotation(machine, HeldDeletion.ANNOTATION, hold.isPresent() ? "" : null);
    if (hold.isPresent()) {
      MachineConditions.setDeleting(
          machine, scope.now(), MachineReason.WaitingForReplacement, hold.get().getMessage());
    } else if (reported.stream().anyMatch(MemberDeletionGuard::isHealthyPod)) {
      MachineConditions.setDeleting(
          machine,
          scope.now(),
          MachineReason.Deleting,
          "Waiting for the control plane to check whether this Machine can be deleted safely");
    } else {
      return false;
    }
    NodeDrain.suspend(scope);
    return true;
  }

  public static boolean holds(Machine machine) {
    return Objects.annotations(machine).containsKey(HeldDeletion.ANNOTATION);
  }

  private static boolean isHealthyPod(ReportedCondition condition) {
    return PODS.contains(condition.getType()) && condition.getStatus() == ConditionStatus.TRUE;
  }
}
