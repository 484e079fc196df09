package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentity;
import io.clusterapi.model.infrastructure.vsphere.VSphereIdentityReference;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.NamespacePermission;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.vsphere.planning.VCenterAccount;
import java.util.Optional;

/** Chooses the account with which a cluster calls vCenter. */
final class Identities {
  private static final String IDENTITY = VCenterAccount.IDENTITY;

  private Identities() {}

  static VCenterAccount account(VSphereCluster cluster, ClusterSnapshot snapshot) {
    String thumbprint = cluster.getSpec().thumbprint == null ? "" : cluster.getSpec().thumbprint;
    VSphereIdentityReference reference = cluster.getSpec().identityRef;
    String server = cluster.getSpec().server;
    if (reference == null) {
      return new VCenterAccount(server, thumbprint, "", "");
    }
    if (!IDENTITY.equals(reference.kind)) {
      return new VCenterAccount(
          server, thumbprint, cluster.getMetadata().getNamespace(), reference.name);
    }
    // Without the identity the account stays incomplete. The provider's own account must not
    // replace it: a virtual machine that it may not see would count as gone.
    return snapshot
        .clusterScoped(VSphereClusterIdentity.class, reference.name)
        .map(identity -> identity.getSpec().secretName)
        .filter(secret -> !secret.isEmpty())
        .map(secret -> new VCenterAccount(server, thumbprint, "", secret))
        .orElseGet(() -> new VCenterAccount(server, thumbprint, IDENTITY, reference.name));
  }

  static boolean uses(VSphereCluster cluster, String identity) {
    VSphereIdentityReference reference = cluster.getSpec().identityRef;
    return reference != null && IDENTITY.equals(reference.kind) && identity.equals(reference.name);
  }

  /** An identity that withdraws its consent still serves the parts that it has served. */
  static Optional<String> denial(VSphereCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return parts.wereServedBy(account(cluster, snapshot).account())
        ? Optional.empty()
        : refusal(cluster, snapshot).map(Refusal::message);
  }

  static Optional<Refusal> refusal(VSphereCluster cluster, ClusterSnapshot snapshot) {
    VSphereIdentityReference reference = cluster.getSpec().identityRef;
    if (reference == null || !IDENTITY.equals(reference.kind)) {
      return Optional.empty();
    }
    Optional<VSphereClusterIdentity> identity =
        snapshot.clusterScoped(VSphereClusterIdentity.class, reference.name);
    if (identity.isEmpty()) {
      return refuse(
          Diagnosis.at(
                  "spec.identityRef",
                  "VSphereClusterIdentity %s does not exist".formatted(reference.name))
              .fix("create it"));
    }
    var allowed = identity.get().getSpec().allowedNamespaces;
    if (allowed == null || !NamespacePermission.permits(null, allowed.selector, snapshot)) {
      return refuse(
          Diagnosis.of(
                  "VSphereClusterIdentity %s does not allow the namespace %s"
                      .formatted(reference.name, snapshot.namespace()))
              .fix(
                  "ask the identity's owner to change spec.allowedNamespaces.selector to match that namespace")
              .about("spec.identityRef"));
    }
    return Optional.empty();
  }

  private static Optional<Refusal> refuse(Diagnosis diagnosis) {
    return Optional.of(
        new Refusal(VSphereConditions.VCENTER, VSphereConditions.UNREACHABLE, diagnosis));
  }
}
