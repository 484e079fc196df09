package io.clusterapi.controlplane.planning.rotation;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.bootstrap.KubeadmClusterConfiguration;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RotationNames;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus;
import io.clusterapi.model.operations.CredentialRotationSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Order;
import io.clusterapi.model.order.Order.Objection;
import io.clusterapi.planning.Activity;
import io.clusterapi.rollout.PublishedFacts;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The reasons why a rotation does not begin, or does not go on. */
final class RotationChecks {
  /** The gateway marks its copies of a host cluster's Secrets, and would write them again. */
  private static final String COPY_OF = "capi.clusterapi.io/copy-of";

  private static final int FIRST_LOCAL_KUBELET = 31;

  private RotationChecks() {}

  /** The rotation is bound to the UID in its spec, or else to the Cluster that it first saw. */
  static Order order(RotationScope scope) {
    CredentialRotationSpec spec = scope.object().getSpec();
    String bound = scope.memory().clusterUid();
    return new Order(scope.object(), spec.clusterName, bound == null ? spec.clusterUID : bound);
  }

  /** Why the rotation has no Cluster to work on. */
  static Optional<Progress> findLoss(RotationScope scope) {
    return order(scope).findLoss(KnownCluster.findTarget(scope.snapshot()));
  }

  /** Why the rotation must not begin. */
  static Optional<Objection> findObjection(RotationScope scope) {
    Order order = order(scope);
    return order
        .check(KnownCluster.findTarget(scope.snapshot()), scope.now())
        .or(() -> findMissingControlPlane(scope).map(missing -> order.await(missing, scope.now())))
        .or(() ->
            findUninitialized(scope)
                .or(() ->
                    order.findRepeat(RotationNames.read(scope.controlPlane()), "AlreadyRotated"))
                .map(Objection::refusal))
        .or(() -> findMissingReplacement(scope).map(missing -> order.await(missing, scope.now())))
        .or(() -> findObstacle(scope).or(() -> findUnbound(order, scope)).map(Objection::refusal));
  }

  private static Optional<Progress> findMissingControlPlane(RotationScope scope) {
    return scope.findControlPlane().isPresent()
        ? Optional.empty()
        : problem(
            "NotSupported",
            "spec.clusterName: Cluster %s has no KubeadmControlPlane; only clusters with"
                + " one support credential rotation",
            scope.cluster().name());
  }

  /** Git applies an old rotation again whenever it declares the rotation's Cluster again. */
  private static Optional<Progress> findUninitialized(RotationScope scope) {
    KubeadmControlPlaneStatus status = scope.controlPlane().getStatus();
    return status != null
            && status.initialization != null
            && Boolean.TRUE.equals(status.initialization.controlPlaneInitialized)
        ? Optional.empty()
        : problem(
            "ClusterNotReady",
            "spec.clusterName: Cluster %s is new, and its control plane has not started yet",
            scope.cluster().name());
  }

  private static Optional<Progress> findMissingReplacement(RotationScope scope) {
    return scope.replacements().values().stream()
        .filter(name -> scope.findSecret(name).isEmpty())
        .findFirst()
        .flatMap(name ->
            problem("ReplacementUnusable", "spec.replacements: Secret %s does not exist", name));
  }

  /** Release 0.4 let a rotation wait for ever, and for any Cluster of the name. */
  private static Optional<Progress> findUnbound(Order order, RotationScope scope) {
    boolean plannedBefore = scope.object().getStatus().phase != null;
    return order.clusterUID() == null && plannedBefore && !order.isNew(scope.now())
        ? problem(
            "NotBound",
            "This CredentialRotation will not start, because it has been waiting since %s and may no"
                + " longer be wanted, and it has no spec.clusterUID to identify its Cluster."
                + " To rotate the credentials, create a new CredentialRotation",
            scope.object().getMetadata().getCreationTimestamp())
        : Optional.empty();
  }

  private static Optional<Progress> findObstacle(RotationScope scope) {
    if (scope.rotates(CertificatePurpose.ETCD_CA)
        && ControlPlaneSpecs.externalEtcd(scope.controlPlane())) {
      return problem("NotSupported", "spec.targets: the Cluster's etcd is external; remove EtcdCA");
    }
    return scope.object().getSpec().targets.stream()
        .flatMap(target -> checkSecret(target, scope).stream())
        .findFirst()
        .or(() ->
            scope.rotates(CertificatePurpose.CLUSTER_CA) ? checkClients(scope) : Optional.empty());
  }

  private static Optional<Progress> checkSecret(String target, RotationScope scope) {
    CertificatePurpose purpose = CertificatePurpose.ofTarget(target);
    String name = purpose.secretName(scope.cluster().name());
    Optional<Secret> live = scope.findSecret(name);
    if (live.flatMap(secret -> ClusterSecrets.value(secret, "tls.key")).isEmpty()) {
      return problem("SecretNotFound", "Secret %s does not exist or has no tls.key", name);
    }
    if (Metadata.annotations(live.get()).containsKey(COPY_OF)
        || Metadata.labels(live.get()).containsKey(COPY_OF)) {
      return problem(
          "NotSupported",
          "Secret %s is a copy of a Secret in the Kubernetes cluster that runs the management"
              + " plane, so the rotation cannot update it",
          name);
    }
    if (!Metadata.labels(live.get()).containsKey(Labels.CLUSTER)) {
      return problem(
          "LabelMissing",
          "Secret %s needs the label %s=%s",
          name,
          Labels.CLUSTER,
          scope.cluster().name());
    }
    String replacement = scope.replacements().get(target);
    if (replacement == null) {
      return RotationKeys.isSupplied(live.get())
          ? problem(
              "ReplacementMissing",
              "spec.replacements: you supplied Secret %s, so you must also supply a"
                  + " replacement for %s",
              name,
              target)
          : Optional.empty();
    }
    try {
      Secret supplied = scope.findSecret(replacement).orElseThrow();
      RotationKeys.checkReplacement(
          purpose, ClusterSecrets.read(live.get()), ClusterSecrets.read(supplied), scope.now());
      return Optional.empty();
    } catch (PkiException e) {
      return problem(
          "ReplacementUnusable", "spec.replacements: Secret %s: %s", replacement, e.getMessage());
    }
  }

  private static Optional<Progress> checkClients(RotationScope scope) {
    String kubeconfig = ClusterSecrets.kubeconfigName(scope.cluster().name());
    if (scope
        .findSecret(kubeconfig)
        .filter(secret ->
            !ClusterSecrets.generated(secret)
                || !Metadata.isControlledBy(secret, scope.controlPlane()))
        .isPresent()) {
      return problem(
          "KubeconfigSupplied",
          "You supplied Secret %s, which the rotation cannot update; delete that Secret so that a"
              + " new one is generated",
          kubeconfig);
    }
    // A kubelet gets its certificate from the leading controller manager, which may be a phase
    // behind. Only the kubelet's own API server is sure to accept it during the next phase.
    ClusterConfiguration configuration = Certificates.configuration(scope.controlPlane());
    boolean turnedOff =
        configuration != null
            && configuration.featureGates != null
            && Boolean.FALSE.equals(
                configuration.featureGates.get(KubeadmClusterConfiguration.KUBELET_LOCAL_MODE));
    return turnedOff
            || Versions.of(scope.controlPlane().getSpec().version).getMinor() < FIRST_LOCAL_KUBELET
        ? problem(
            "NotSupported",
            "spec.targets: rotating ClusterCA requires Kubernetes 1.%d or newer, with the feature gate %s enabled",
            FIRST_LOCAL_KUBELET,
            KubeadmClusterConfiguration.KUBELET_LOCAL_MODE)
        : Optional.empty();
  }

  /** What halts a rotation at any step, and passes by itself. */
  static Optional<String> findHalt(RotationScope scope) {
    PublishedFacts facts = PublishedFacts.of(Metadata.annotations(scope.controlPlane()));
    return Obstacles.of(facts, scope.snapshot(), scope.object(), scope.controlPlane())
        .findWait(Activity.Rotation)
        .or(() ->
            Rotations.findRunning(scope.snapshot())
                .filter(running -> !Metadata.uid(running).equals(scope.uid()))
                .map(other -> "Waiting for CredentialRotation " + Metadata.name(other)));
  }

  /** Empty once the control plane has all its Machines, and each serves. */
  static Optional<String> findUnsettled(RotationScope scope) {
    List<ControlPlaneMachine> machines = scope.machines();
    boolean connected =
        KnownCluster.observed(WorkloadObserved.class, scope.snapshot())
            .map(WorkloadObserved::getConnected)
            .orElse(false);
    if (!connected) {
      return Optional.of("Waiting until the Cluster's API server responds");
    }
    int wanted = ControlPlaneSpecs.replicas(scope.controlPlane());
    return machines.size() == wanted
            && machines.stream()
                .allMatch(machine ->
                    !machine.deleting() && machine.healthy(ControlPlaneMachine.API_SERVER))
        ? Optional.empty()
        : Optional.of(
            "Waiting until the control plane has exactly %d Machines with a ready API server"
                .formatted(wanted));
  }

  /** The first Secret that no longer has what the phase wrote. */
  static Optional<String> findChangedSecret(RotationScope scope) {
    return new TreeMap<>(scope.memory().written())
        .entrySet().stream()
            .filter(written ->
                !Certificates.findTrustId(written.getKey(), scope.snapshot())
                    .equals(Optional.of(written.getValue())))
            .map(Map.Entry::getKey)
            .findFirst();
  }

  private static Optional<Progress> problem(String reason, String message, Object... values) {
    return Optional.of(Progress.stalled(reason, message.formatted(values)));
  }
}
