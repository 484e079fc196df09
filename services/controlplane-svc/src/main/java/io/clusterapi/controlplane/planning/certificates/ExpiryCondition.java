package io.clusterapi.controlplane.planning.certificates;

import static io.clusterapi.model.operations.CertificateRenewal.CONDITION;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.CertificateExpiry;
import io.clusterapi.controlplane.planning.machines.RenewalSchedule;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.planning.Note;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the certificates of a cluster that have expired, or will within a month. */
final class ExpiryCondition {
  private final PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope;
  private final KubeadmControlPlaneStatus status;
  private final List<String> expired = new ArrayList<>();
  private final List<String> expiring = new ArrayList<>();

  private ExpiryCondition(PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope) {
    this.scope = scope;
    this.status = scope.object().getStatus();
  }

  /**
   * @param secrets the expiry dates by the suffix of the Secret's name
   */
  static void update(
      Map<String, Instant> secrets,
      List<ControlPlaneMachine> machines,
      PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope) {
    ExpiryCondition condition = new ExpiryCondition(scope);
    if (!Metadata.isDeleting(scope.object())) {
      secrets.forEach(condition::checkSecret);
      machines.forEach(condition::checkMachine);
    }
    condition.write();
  }

  private void checkSecret(String suffix, Instant expiry) {
    String subject = "The certificate in Secret " + scope.snapshot().cluster() + "-" + suffix;
    if (hasCome(expiry)) {
      expired.add("%s expired at %s".formatted(subject, expiry));
    } else if (isNear(expiry)) {
      expiring.add(
          "%s expires at %s. Replace it before then, as docs/guide/certificates.md describes"
              .formatted(subject, expiry));
    }
  }

  /** An annotation on the Machine moves the renewal, but does not hide the date that was read. */
  private void checkMachine(ControlPlaneMachine machine) {
    String subject = "The certificates of Machine " + machine.name();
    Optional<Instant> recorded = CertificateExpiry.recorded(machine);
    if (recorded.filter(this::hasCome).isPresent()) {
      String hint =
          isPaused() ? ". A renewal is not detected while the control plane is paused" : "";
      expired.add(
          "%s expired at %s, according to the last check%s"
              .formatted(subject, recorded.get(), hint));
      return;
    }
    recorded
        .filter(this::isNear)
        .or(() -> CertificateExpiry.overridden(machine).filter(this::isNear))
        .ifPresent(expiry ->
            expiring.add(
                "%s expire at %s. %s"
                    .formatted(subject, expiry, describeRenewal(machine, expiry))));
  }

  private String describeRenewal(ControlPlaneMachine machine, Instant expiry) {
    if (RenewalSchedule.isManual(scope.object())) {
      return "Renew the certificates yourself, because the annotation %s is set to manual"
          .formatted(CertificateRenewal.ANNOTATION);
    }
    if (isPaused()) {
      return "Resume the cluster, because certificates are not renewed while the control"
          + " plane is paused";
    }
    Optional<Instant> due = RenewalSchedule.due(scope.object(), machine).filter(expiry::isAfter);
    if (due.isPresent()) {
      return "The Machine is due for replacement at "
          + due.get()
          + ", which renews the certificates";
    }
    return CertificateExpiry.overridden(machine).isPresent()
        ? "Correct or remove the Machine's annotation " + CertificateRenewal.EXPIRY
        : "Renew the certificates yourself."
            + " Their validity period is too short for automatic renewal, which replaces the Machine";
  }

  private boolean isPaused() {
    return Conditions.isTrue(status.conditions, "Paused");
  }

  private boolean isNear(Instant expiry) {
    return hasCome(expiry.minus(RenewalSchedule.WARNING));
  }

  /** If the time is still ahead, the control plane is planned again then. */
  private boolean hasCome(Instant time) {
    if (scope.now().isBefore(time)) {
      scope.wakeAt(time);
      return false;
    }
    return true;
  }

  private void write() {
    if (!expired.isEmpty()) {
      set(ControlPlaneReason.CertificatesExpired, expired);
    } else if (!expiring.isEmpty()) {
      set(ControlPlaneReason.CertificatesExpireSoon, expiring);
    } else if (Conditions.has(status.conditions, CONDITION)) {
      status.conditions = Conditions.remove(status.conditions, CONDITION);
    }
  }

  private void set(ControlPlaneReason reason, List<String> lines) {
    if (status.conditions.stream().noneMatch(known -> reason.name().equals(known.getReason()))) {
      scope.because(new Note(reason, lines.getFirst()));
      // The transition time tells since when this reason applies.
      status.conditions = Conditions.remove(status.conditions, CONDITION);
    }
    status.conditions =
        Conditions.set(
            status.conditions,
            Conditions.of(CONDITION, false, reason.name(), String.join(".\n", lines)),
            scope.object().getMetadata().getGeneration(),
            scope.now());
  }
}
