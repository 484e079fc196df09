package io.clusterapi.azure.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentitySpec.AllowedNamespaces;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.ObjectReference;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.lifecycle.NamespacePermission;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the identity of an AzureCluster or AzureManagedControlPlane, and decides whether that
 * object may use it.
 */
public final class Identities {
  static final String NOT_ALLOWED = "NamespaceNotAllowedByIdentity";

  private Identities() {}

  /** The identity as {@code namespace/name}. */
  public static String path(HasMetadata cluster) {
    ObjectReference reference = reference(cluster);
    return namespace(cluster) + "/" + (reference == null ? "" : reference.name);
  }

  static Optional<AzureClusterIdentity> find(HasMetadata cluster, ClusterSnapshot snapshot) {
    return snapshot.sharedIn(
        namespace(cluster), AzureClusterIdentity.class, reference(cluster).name);
  }

  /** Why the cluster may create nothing. */
  public static Optional<Refusal> refusal(HasMetadata cluster, ClusterSnapshot snapshot) {
    ObjectReference reference = reference(cluster);
    if (reference == null || reference.name == null) {
      return refuse(
          Unsupported.REASON,
          Diagnosis.at("spec.identityRef", "expected an AzureClusterIdentity, found none"));
    }
    if (isForeign(cluster)) {
      return findDenial(cluster, snapshot).flatMap(found -> refuse(NOT_ALLOWED, found));
    }
    Optional<AzureClusterIdentity> identity = find(cluster, snapshot);
    if (identity.isEmpty()) {
      return refuse(
          "CredentialsNotFound",
          Diagnosis.of("AzureClusterIdentity %s does not exist".formatted(reference.name))
              .fix("apply it")
              .about("spec.identityRef"));
    }
    AllowedNamespaces allowed = identity.get().getSpec().allowedNamespaces;
    return allowed != null && NamespacePermission.permits(allowed.list, allowed.selector, snapshot)
        ? Optional.empty()
        : refuse(
            NOT_ALLOWED,
            Diagnosis.of(
                    "AzureClusterIdentity %s does not allow the namespace %s"
                        .formatted(reference.name, snapshot.namespace()))
                .fix("add the namespace to the identity's spec.allowedNamespaces.list")
                .about("spec.identityRef"));
  }

  /**
   * Why the cluster may not even delete: its writer can name any identity at any time. The message
   * does not tell whether the other namespace has that identity.
   */
  public static Optional<String> denial(HasMetadata cluster, ClusterSnapshot snapshot) {
    return findDenial(cluster, snapshot).map(Diagnosis::message);
  }

  private static Optional<Diagnosis> findDenial(HasMetadata cluster, ClusterSnapshot snapshot) {
    if (!isForeign(cluster)) {
      return Optional.empty();
    }
    boolean consents =
        find(cluster, snapshot)
            .filter(identity -> !awaitsConsent(identity) || isPresentUser(cluster, snapshot))
            .map(identity -> identity.getSpec().allowedNamespaces)
            .filter(allowed -> !namesNobody(allowed))
            .filter(
                allowed -> NamespacePermission.permits(allowed.list, allowed.selector, snapshot))
            .isPresent();
    return consents
        ? Optional.empty()
        : Optional.of(
            Diagnosis.of(
                    "AzureClusterIdentity %s is missing or does not allow the namespace %s"
                        .formatted(path(cluster), snapshot.namespace()))
                .fix(
                    ("correct spec.identityRef, or have the namespace added to the identity's"
                            + " spec.allowedNamespaces.list. An identity with an empty spec.allowedNamespaces also"
                            + " needs the annotation %s=true")
                        .formatted(AzureClusterIdentity.ALL_NAMESPACES))
                .about("spec.identityRef"));
  }

  /** Whether the cluster's namespace may learn a credential of the identity. */
  public static boolean lendsCredentials(HasMetadata cluster, ClusterSnapshot snapshot) {
    return !isForeign(cluster)
        || find(cluster, snapshot)
            .map(identity -> identity.getSpec().allowedNamespaces)
            .map(allowed -> allowed.list)
            .filter(list -> list.contains(snapshot.namespace()))
            .isPresent();
  }

  /** An upgrade must not open a stored identity to all namespaces. */
  private static boolean awaitsConsent(AzureClusterIdentity identity) {
    AllowedNamespaces allowed = identity.getSpec().allowedNamespaces;
    return allowed != null
        && allowed.list == null
        && allowed.selector == null
        && !Marks.annotation(identity, AzureClusterIdentity.ALL_NAMESPACES)
            .orElse("")
            .equals("true");
  }

  /**
   * Whether the identity has served the cluster. The proof is the provider's memory, which no
   * tenant can write, and which moves and backups carry. An externally managed cluster has memory
   * only in its machines and pools.
   */
  private static boolean isPresentUser(HasMetadata cluster, ClusterSnapshot snapshot) {
    Stream<? extends HasMetadata> owners =
        Marks.managedElsewhere(cluster)
            ? Stream.<HasMetadata>concat(
                snapshot.all(AzureMachine.class).stream(),
                snapshot.all(AzureMachinePool.class).stream())
            : Stream.of(cluster);
    return owners
        .flatMap(owner -> snapshot.memory(owner, Parts.class).stream())
        .anyMatch(parts -> path(cluster).equals(parts.identity()));
  }

  /** Removing the last name from the list must not open the identity to all namespaces. */
  private static boolean namesNobody(AllowedNamespaces allowed) {
    return (allowed.list != null || allowed.selector != null)
        && (allowed.list == null || allowed.list.isEmpty())
        && (allowed.selector == null || LabelSelectors.isEmpty(allowed.selector));
  }

  private static boolean isForeign(HasMetadata cluster) {
    return !namespace(cluster).equals(cluster.getMetadata().getNamespace());
  }

  private static String namespace(HasMetadata cluster) {
    return Optional.ofNullable(reference(cluster))
        .map(reference -> reference.namespace)
        .filter(name -> !name.isEmpty())
        .orElse(cluster.getMetadata().getNamespace());
  }

  private static ObjectReference reference(HasMetadata cluster) {
    return cluster instanceof AzureManagedControlPlane plane
        ? plane.getSpec().identityRef
        : ((AzureCluster) cluster).getSpec().identityRef;
  }

  private static Optional<Refusal> refuse(String reason, Diagnosis diagnosis) {
    return Optional.of(new Refusal(AzureConditions.NETWORK, reason, diagnosis));
  }
}
