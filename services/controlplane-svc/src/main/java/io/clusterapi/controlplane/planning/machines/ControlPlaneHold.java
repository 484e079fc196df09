package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.RolloutReport;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reports a control plane to the gate of its policy and windows, and shows the gate's hold. */
public final class ControlPlaneHold {
  private static final String OVERRIDE =
      "Certificates expire soon, so these Machines are replaced even though the rollout is on hold: ";

  private ControlPlaneHold() {}

  /** Null unless a rotation that is a change of its own outdates Machines. */
  private static RolloutGate.Rotated findRotated(
      List<ControlPlaneMachine> machines, UpToDate declared) {
    UpToDate rotated = declared.only(UpToDate.ROTATED::equals);
    int old = (int) machines.stream().filter(machine -> !rotated.test(machine)).count();
    return old == 0
        ? null
        : new RolloutGate.Rotated(
            old,
            old < machines.size() || machines.stream().anyMatch(ControlPlaneMachine::deleting));
  }

  static RolloutGate.Facts facts(
      KubeadmControlPlane controlPlane,
      List<ControlPlaneMachine> machines,
      RunningSpec running,
      UpToDate declared) {
    if (!ControlPlaneSpecs.isInitialized(controlPlane)
        && machines.stream().allMatch(machine -> machine.nodeName().isEmpty())) {
      // Nothing runs that a hold could protect.
      return new RolloutGate.Facts(
          Distance.STARTING,
          ReplacingFields.fingerprint(controlPlane),
          null,
          0,
          null,
          running.version());
    }
    boolean apart = RolloutGate.findRotation(controlPlane).isPresent();
    UpToDate edits =
        declared.only(line ->
            !line.equals(UpToDate.EXPIRING)
                && !line.equals(UpToDate.REFRESHED)
                && !(apart && line.equals(UpToDate.ROTATED)));
    List<ControlPlaneMachine> old =
        machines.stream().filter(machine -> !edits.test(machine)).toList();
    long available = machines.stream().filter(ControlPlaneHold::isAvailable).count();
    // Without a report, a Machine that is still starting may have overtaken a new policy.
    boolean reported = RolloutReport.of(Metadata.annotations(controlPlane)).isPresent();
    boolean halfway =
        !old.isEmpty()
            && machines.stream()
                .anyMatch(machine ->
                    reported
                        ? edits.test(machine) || machine.deleting() || UpToDate.isUpdating(machine)
                        : edits.test(machine) && isAvailable(machine));
    String version = controlPlane.getSpec().version;
    String target = ReplacingFields.fingerprint(controlPlane);
    // An edit stays held while a restore has left no Machine.
    boolean vacant =
        machines.stream().allMatch(ControlPlaneMachine::pending)
            && !target.equals(ReplacingFields.fingerprint(running.applyTo(controlPlane)));
    return new RolloutGate.Facts(
            halfway
                ? Distance.HALFWAY
                : Distance.of(
                    vacant || !old.isEmpty(),
                    available >= ControlPlaneSpecs.replicas(controlPlane)),
            target,
            findRestart(controlPlane, old, edits),
            old.size(),
            old.stream()
                        .anyMatch(
                            machine -> !machine.pending() && !machine.version().equals(version))
                    || (vacant && !running.version().equals(version))
                ? version
                : null,
            running.version(),
            apart ? findRotated(machines, declared) : null)
        .withRefresh(
            findAge(machines, declared, available >= ControlPlaneSpecs.replicas(controlPlane)));
  }

  private static RefreshGate.Facts findAge(
      List<ControlPlaneMachine> machines, UpToDate declared, boolean available) {
    long fresh = machines.stream().filter(declared.only(UpToDate.REFRESHED::equals)::test).count();
    boolean outdated = fresh < machines.size();
    return new RefreshGate.Facts(
        machines.stream().map(UpToDate::requestedAt).min(Instant::compareTo).orElse(null),
        outdated && (fresh > 0 || machines.stream().anyMatch(ControlPlaneMachine::deleting))
            ? Distance.HALFWAY
            : Distance.of(outdated, available));
  }

  /** The times that outdate Machines without an edit of their template; null if none does. */
  private static String findRestart(
      KubeadmControlPlane controlPlane, List<ControlPlaneMachine> old, UpToDate edits) {
    List<String> times = new ArrayList<>();
    if (!old.stream().allMatch(edits.only(UpToDate.TOO_OLD::equals)::test)) {
      times.add(controlPlane.getSpec().rollout.after);
    }
    if (!old.stream().allMatch(edits.only(UpToDate.ROTATED::equals)::test)) {
      times.add(Rotations.stepOf(controlPlane));
    }
    return times.isEmpty() ? null : String.join(",", times);
  }

  /** Keeps the template of the running spec in use, also while a restore leaves no Machine. */
  public static void nameRunningTemplate(ControlPlaneScope scope) {
    String running = scope.replacementGate().running().template();
    boolean declared = RunningSpec.asDeclared(scope.object()).template().equals(running);
    Metadata.setAnnotation(scope.object(), UsageMarks.RUNNING_TEMPLATE, declared ? null : running);
  }

  static boolean isAvailable(ControlPlaneMachine machine) {
    return Conditions.isTrue(MachineHealth.conditions(machine), "Available");
  }

  /**
   * The condition RollingOut. It says so if certificates override a hold, and an event does too.
   */
  public static Condition show(Condition rollingOut, ControlPlaneScope scope) {
    if (RolloutGate.findState(scope.snapshot()).isEmpty() && scope.replacementGate().admitsEdit()) {
      return rollingOut;
    }
    UpToDate certificates = scope.upToDate().only(UpToDate.EXPIRING::equals);
    List<String> expiring =
        scope.machines().stream()
            .filter(machine -> !certificates.test(machine))
            .map(ControlPlaneMachine::name)
            .toList();
    if (expiring.isEmpty()) {
      return scope.gate().show(rollingOut);
    }
    String message = OVERRIDE + String.join(", ", expiring);
    ConditionCause overridden = ConditionCause.of(ConditionCause.Code.HoldOverridden);
    if (ConditionCause.find(scope.object().getStatus().conditions, "RollingOut", overridden.code())
        .isEmpty()) {
      scope.because(new Note(ControlPlaneReason.HoldOverridden, message));
    }
    if (scope.replacementGate().hasRenewalFailed()) {
      return overridden.addTo(
          Conditions.of(
              "RollingOut",
              true,
              CertificateRenewal.FAILED,
              ("%s\nA new Machine could not start."
                      + " An edit that corrects the machine template or the configuration is applied despite the"
                      + " hold, provided that the version stays %s")
                  .formatted(message, scope.replacementGate().running().version())));
    }
    return overridden.addTo(
        Conditions.of("RollingOut", true, ControlPlaneReason.RollingOut.name(), message));
  }
}
