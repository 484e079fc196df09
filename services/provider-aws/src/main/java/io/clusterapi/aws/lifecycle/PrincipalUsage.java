package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentity;
import io.clusterapi.model.infrastructure.aws.AllowedNamespaces;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.NamespacePermission;
import io.clusterapi.provider.part.Parts;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a cluster may use the identity it names: that identity and each of its source
 * identities must allow the cluster's namespace.
 */
final class PrincipalUsage {
  private static final String UNAUTHORIZED = "PrincipalUsageUnauthorized";

  private PrincipalUsage() {}

  /** An identity that withdraws its consent still serves the parts that it has served. */
  static Optional<String> denial(AWSCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return parts.wereServedBy(AwsClusterController.accountOf(cluster))
        ? Optional.empty()
        : refusal(cluster, snapshot).map(Refusal::message);
  }

  static Optional<Refusal> refusal(AWSCluster cluster, ClusterSnapshot snapshot) {
    Set<AwsIdentity> seen = new HashSet<>();
    Optional<AwsIdentity> next = Optional.of(AwsIdentity.of(cluster.getSpec().identityRef));
    while (next.isPresent()) {
      AwsIdentity identity = next.get();
      if (!seen.add(identity)) {
        return refuse(
            "InvalidIdentity",
            Diagnosis.of(
                    "%s is its own source identity, directly or through a cycle of other identities"
                        .formatted(identity))
                .fix("correct spec.sourceIdentityRef")
                .about("spec.identityRef"));
      }
      Optional<Refusal> refusal = refusal(identity, snapshot);
      if (refusal.isPresent()) {
        return refusal;
      }
      next = source(identity, snapshot);
    }
    return Optional.empty();
  }

  private static Optional<Refusal> refusal(AwsIdentity identity, ClusterSnapshot snapshot) {
    return switch (identity.kind()) {
      case AwsIdentity.CONTROLLER -> own(identity, snapshot);
      case AwsIdentity.STATIC ->
          snapshot
              .clusterScoped(AWSClusterStaticIdentity.class, identity.name())
              .map(found -> permission(identity, found.getSpec().allowedNamespaces, snapshot))
              .orElseGet(() -> missing(identity));
      case AwsIdentity.ROLE ->
          snapshot
              .clusterScoped(AWSClusterRoleIdentity.class, identity.name())
              .map(found -> permission(identity, found.getSpec().allowedNamespaces, snapshot))
              .orElseGet(() -> missing(identity));
      default ->
          refuse(
              "NotSupported",
              Diagnosis.at(
                  "spec.identityRef.kind",
                  "expected %s, %s or %s, found %s"
                      .formatted(
                          AwsIdentity.CONTROLLER,
                          AwsIdentity.STATIC,
                          AwsIdentity.ROLE,
                          identity.kind())));
    };
  }

  private static Optional<Refusal> own(AwsIdentity identity, ClusterSnapshot snapshot) {
    if (!identity.equals(AwsIdentity.OWN)) {
      return refuse(
          "NotSupported",
          Diagnosis.of(
                  "To use the provider's own credentials, the identity reference must be %s, but it is %s"
                      .formatted(AwsIdentity.OWN, identity))
              .about("spec.identityRef"));
    }
    // As upstream: without an AWSClusterControllerIdentity all namespaces are allowed.
    return snapshot
        .clusterScoped(AWSClusterControllerIdentity.class, identity.name())
        .flatMap(found ->
            permission(
                identity,
                found.getSpec() == null ? null : found.getSpec().allowedNamespaces,
                snapshot));
  }

  private static Optional<AwsIdentity> source(AwsIdentity identity, ClusterSnapshot snapshot) {
    return identity.kind().equals(AwsIdentity.ROLE)
        ? snapshot
            .clusterScoped(AWSClusterRoleIdentity.class, identity.name())
            .map(role -> AwsIdentity.of(role.getSpec().sourceIdentityRef))
        : Optional.empty();
  }

  private static Optional<Refusal> permission(
      AwsIdentity identity, AllowedNamespaces allowed, ClusterSnapshot snapshot) {
    boolean permitted =
        allowed != null && NamespacePermission.permits(allowed.list, allowed.selector, snapshot);
    return permitted
        ? Optional.empty()
        : refuse(
            UNAUTHORIZED,
            Diagnosis.of(
                    "%s does not allow the namespace %s".formatted(identity, snapshot.namespace()))
                .fix("add the namespace to the identity's spec.allowedNamespaces.list")
                .about("spec.identityRef"));
  }

  private static Optional<Refusal> missing(AwsIdentity identity) {
    return refuse(
        "PrincipalNotFound",
        Diagnosis.of(
                "The cluster needs %s to call AWS, but that identity does not exist"
                    .formatted(identity))
            .fix("create it")
            .about("spec.identityRef"));
  }

  private static Optional<Refusal> refuse(String reason, Diagnosis diagnosis) {
    return Optional.of(new Refusal(AwsConditions.PRINCIPAL, reason, diagnosis));
  }
}
