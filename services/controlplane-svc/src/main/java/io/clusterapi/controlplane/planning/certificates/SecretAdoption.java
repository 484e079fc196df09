package io.clusterapi.controlplane.planning.certificates;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.state.MachineAdoption;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives generated Secrets their owner, after an adoption or a restore from a backup. A Secret of
 * another type, or without the cluster's label, is the user's and outlives the cluster.
 */
public final class SecretAdoption {
  /** The owners of Secrets in a cluster without a control plane object, here and upstream. */
  private static final Set<String> FIRST_OWNERS = Set.of("Cluster", "KubeadmConfig");

  private SecretAdoption() {}

  /** Certificates and kubeconfig belong to the control plane. */
  public static void plan(ControlPlaneScope scope) {
    if (!MachineAdoption.isReferredTo(scope.object(), scope.snapshot())) {
      return;
    }
    String cluster = scope.cluster().name();
    String kubeconfig = ClusterSecrets.kubeconfigName(cluster);
    Stream<String> certificates =
        Stream.of(CertificatePurpose.values())
            .filter(purpose -> scope.stackedEtcd() || !Certificates.isOfEtcd(purpose))
            .map(purpose -> purpose.secretName(cluster));
    List<Secret> secrets =
        Stream.concat(certificates, Stream.of(kubeconfig))
            .flatMap(name -> scope.snapshot().named(Secret.class, name).stream())
            .toList();
    List<String> owned = new ArrayList<>();
    for (Secret secret : secrets) {
      boolean adopts = shouldAdopt(secret, scope);
      if (adopts) {
        adopt(secret, scope);
        if (Metadata.name(secret).equals(kubeconfig)) {
          scope.remember(scope.memory().withKubeconfigRenewAt(0));
        }
      }
      if (adopts || Metadata.isControlledBy(secret, scope.object())) {
        owned.add(hash(secret));
      }
    }
    scope.remember(scope.memory().withOwnedSecrets(owned));
  }

  /** Bootstrap data belongs to its configuration. */
  public static void adoptBootstrapData(PlanningScope<?, ?> scope) {
    findAdoptable(Metadata.name(scope.object()), scope)
        .filter(secret -> Metadata.controller(secret).isEmpty())
        .ifPresent(secret -> adopt(secret, scope));
  }

  /**
   * Whether a control plane adopts this Secret. A Secret without an owner may be the user's. So a
   * control plane takes back only the unchanged Secrets that it owned, and a new control plane
   * adopts others only together with the Machines of a running cluster.
   */
  static boolean shouldAdopt(Secret secret, ControlPlaneScope scope) {
    boolean inherits = scope.memory().nextOrdinal() == 0 && !scope.adoption().claimed().isEmpty();
    return isAdoptable(secret)
        && (inherits || Metadata.controller(secret).isPresent() || hasLostOwner(secret, scope));
  }

  private static boolean hasLostOwner(Secret secret, ControlPlaneScope scope) {
    return !Metadata.annotations(secret).containsKey(Labels.PAUSED)
        && scope.memory().ownedSecrets().contains(hash(secret));
  }

  /** The contents hold a private key, so nobody can guess them from the hash. */
  private static String hash(Secret secret) {
    Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
    return ChildNames.token(Metadata.uid(secret), new TreeMap<>(data).toString());
  }

  private static boolean isAdoptable(Secret secret) {
    return ClusterSecrets.generated(secret)
        && Metadata.labels(secret).containsKey(Labels.CLUSTER)
        && Metadata.controller(secret)
            .map(owner -> FIRST_OWNERS.contains(owner.getKind()))
            .orElse(true);
  }

  private static Optional<Secret> findAdoptable(String name, PlanningScope<?, ?> scope) {
    return scope.snapshot().named(Secret.class, name).filter(SecretAdoption::isAdoptable);
  }

  private static void adopt(Secret secret, PlanningScope<?, ?> scope) {
    HasMetadata owner = scope.object();
    Secret next = Mapper.copy(secret, Secret.class);
    Metadata.setController(next, Metadata.controllerReference(owner));
    scope.effect(
        new Effect.Update(
            next,
            Note.of(
                ControlPlaneReason.Adopted,
                "%s %s uses this Secret",
                owner.getKind(),
                Metadata.name(owner))));
  }
}
