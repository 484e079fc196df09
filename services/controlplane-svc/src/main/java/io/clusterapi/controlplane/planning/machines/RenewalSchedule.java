package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.CertificateRenewal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides when a Machine is replaced to renew its certificates (ADR 0082). */
public final class RenewalSchedule {
  public static final Duration WARNING = Duration.ofDays(30);

  private static final Duration DEFAULT_LEAD = Duration.ofDays(7);

  /** If a younger Machine were due, its replacement would soon be due too. */
  private static final Duration MINIMUM_AGE = Duration.ofHours(12);

  private RenewalSchedule() {}

  /** Whether the user has opted out. */
  public static boolean isManual(KubeadmControlPlane controlPlane) {
    return declaredLead(controlPlane).isEmpty()
        && CertificateRenewal.MANUAL.equals(
            Metadata.annotations(controlPlane).get(CertificateRenewal.ANNOTATION));
  }

  /** Empty if the date is unknown, the user has opted out, or a replacement would not help. */
  public static Optional<Instant> due(
      KubeadmControlPlane controlPlane, ControlPlaneMachine machine) {
    if (isManual(controlPlane)) {
      return Optional.empty();
    }
    Optional<Duration> lead = declaredLead(controlPlane);
    Instant requested = UpToDate.requestedAt(machine);
    return CertificateExpiry.overridden(machine)
        .map(expiry -> expiry.minus(lead.orElse(DEFAULT_LEAD)))
        // Each replacement inherits the template's date, so that date causes only one rollout.
        .filter(due -> !templateOverrides(controlPlane) || requested.isBefore(due))
        .or(() ->
            CertificateExpiry.recorded(machine)
                .flatMap(expiry -> dueByValidity(requested, expiry, lead)));
  }

  /** Without a declared lead that fits, a Machine stays for at least two thirds of the validity. */
  private static Optional<Instant> dueByValidity(
      Instant requested, Instant expiry, Optional<Duration> declared) {
    Instant earliest = requested.plus(MINIMUM_AGE);
    Duration third = Duration.ofSeconds(Duration.between(requested, expiry).toSeconds() / 3);
    Duration fallback = third.compareTo(DEFAULT_LEAD) < 0 ? third : DEFAULT_LEAD;
    return declared
        .map(expiry::minus)
        .filter(earliest::isBefore)
        .or(() -> Optional.of(expiry.minus(fallback)).filter(earliest::isBefore));
  }

  private static Optional<Duration> declaredLead(KubeadmControlPlane controlPlane) {
    return Optional.ofNullable(controlPlane.getSpec().rollout)
        .map(rollout -> rollout.before)
        .map(before -> before.certificatesExpiryDays)
        .map(Duration::ofDays);
  }

  private static boolean templateOverrides(KubeadmControlPlane controlPlane) {
    return MachineConfigs.annotations(controlPlane).containsKey(Labels.CERTIFICATES_EXPIRY);
  }
}
