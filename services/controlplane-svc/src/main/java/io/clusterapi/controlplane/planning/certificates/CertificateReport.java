package io.clusterapi.controlplane.planning.certificates;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.CertificateExpiry;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.CertificateEnds;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * When a cluster's certificates expire, for the annotation, the condition and the metric.
 *
 * @param ends by the suffix of the Secret's name; "machines" has the earliest end of the control
 *     plane's Machines
 */
public record CertificateReport(Map<String, Instant> ends) {
  public static final String WATCH = "certificate-ends";
  private static final String KUBECONFIG = "kubeconfig";

  /** Writes the annotation once the kubeconfig exists, so that a new cluster costs one record. */
  public static void publish(ControlPlaneScope scope) {
    ClusterSnapshot snapshot = scope.snapshot();
    snapshot
        .sharedNamed(Secret.class, ClusterSecrets.kubeconfigName(snapshot.cluster()))
        .ifPresent(kubeconfig ->
            Metadata.setAnnotation(
                scope.object(),
                CertificateEnds.ANNOTATION,
                CertificateEnds.format(read(kubeconfig, snapshot))));
    observe(scope);
  }

  public static void observe(PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope) {
    Map<String, Instant> ends =
        CertificateEnds.parse(
            Metadata.annotations(scope.object()).getOrDefault(CertificateEnds.ANNOTATION, ""));
    List<ControlPlaneMachine> machines =
        ControlPlaneMachine.all(scope.object(), scope.memory(), scope.snapshot());
    ExpiryCondition.update(ends, machines, scope);
    machines.stream()
        .flatMap(machine ->
            Stream.of(CertificateExpiry.overridden(machine), CertificateExpiry.recorded(machine)))
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder())
        .ifPresent(end -> ends.put("machines", end));
    if (!ends.isEmpty()) {
      scope.effect(new Effect.Observe(scope.uid(), WATCH, new CertificateReport(ends)));
    }
  }

  private static Map<String, Instant> read(Secret kubeconfig, ClusterSnapshot snapshot) {
    Map<String, Instant> ends = new TreeMap<>();
    for (CertificatePurpose purpose : CertificatePurpose.values()) {
      if (purpose != CertificatePurpose.SERVICE_ACCOUNT) {
        findEnd(() ->
                snapshot
                    .sharedNamed(Secret.class, purpose.secretName(snapshot.cluster()))
                    .map(secret ->
                        Pem.certificate(ClusterSecrets.read(secret).certificate())
                            .getNotAfter()
                            .toInstant()))
            .ifPresent(end -> ends.put(purpose.suffix(), end));
      }
    }
    findEnd(() -> AdminKubeconfig.renewAt(ClusterSecrets.readValue(kubeconfig)))
        .ifPresent(renewal -> ends.put(KUBECONFIG, renewal.plus(AdminKubeconfig.RENEW_BEFORE)));
    return ends;
  }

  /** The control plane's conditions name a Secret that is unreadable. */
  private static Optional<Instant> findEnd(Supplier<Optional<Instant>> reader) {
    try {
      return reader.get();
    } catch (PkiException _) {
      return Optional.empty();
    }
  }
}
