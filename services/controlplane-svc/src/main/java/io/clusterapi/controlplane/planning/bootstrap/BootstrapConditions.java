package io.clusterapi.controlplane.planning.bootstrap;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Summary;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Optional;

/** Conditions of a KubeadmConfig, with upstream's types and reasons. */
final class BootstrapConditions {
  private final KubeadmConfig config;
  private final Instant now;

  BootstrapConditions(KubeadmConfig config, Instant now) {
    this.config = config;
    this.now = now;
  }

  void setPaused() {
    set(Conditions.of("Paused", true, ControlPlaneReason.Paused.name(), ""));
  }

  void setCertificatesAvailable() {
    set(Conditions.of("CertificatesAvailable", true, ControlPlaneReason.Available.name(), ""));
  }

  void setCertificatesUnreadable(String problem) {
    set(
        Conditions.of(
            "CertificatesAvailable",
            Conditions.UNKNOWN,
            ControlPlaneReason.InternalError.name(),
            problem));
    if (!Conditions.isTrue(config.getStatus().conditions, "DataSecretAvailable")) {
      set(
          Conditions.of(
              "DataSecretAvailable", false, ControlPlaneReason.NotAvailable.name(), problem));
    }
    updateReady();
  }

  /** Upstream's reasons are the same as for a wait, so {@link Fault} tells the two apart. */
  void setBlocked(String message) {
    set(
        Conditions.of(
            "DataSecretAvailable", false, ControlPlaneReason.NotAvailable.name(), message));
    updateReady(Optional.of(Fault.of("BootstrapInputInvalid", message)));
  }

  void setWaiting(String message) {
    set(
        Conditions.of(
            "DataSecretAvailable", false, ControlPlaneReason.NotAvailable.name(), message));
    updateReady();
  }

  void setAvailable() {
    set(Conditions.of("DataSecretAvailable", true, ControlPlaneReason.Available.name(), ""));
    updateReady();
  }

  private void updateReady() {
    updateReady(Optional.empty());
  }

  private void updateReady(Optional<Condition> fault) {
    config.getStatus().conditions =
        Fault.set(config.getStatus().conditions, fault, config.getMetadata().getGeneration(), now);
    set(Conditions.of("Paused", false, ControlPlaneReason.NotPaused.name(), ""));
    set(
        Summary.of("DataSecretAvailable", "CertificatesAvailable")
            .ignoreIfMissing("CertificatesAvailable")
            .condition("Ready", config.getStatus().conditions));
    config.getStatus().observedGeneration = config.getMetadata().getGeneration();
  }

  private void set(Condition condition) {
    config.getStatus().conditions =
        Conditions.set(
            config.getStatus().conditions, condition, config.getMetadata().getGeneration(), now);
  }
}
