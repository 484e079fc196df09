package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.lifecycle.Identities;
import io.clusterapi.azure.planning.AksAccounts;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlaneStatus;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.managed.ControlPlaneMapping;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.part.Account;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Fits AzureManagedControlPlane to the controller. */
final class DeprecatedPlaneAdapter implements AksPlaneAdapter<AzureManagedControlPlane> {
  private static final Map<EmbeddedKind, String> CONDITIONS =
      Map.of(
          EmbeddedKind.RESOURCE_GROUP,
          "ResourceGroupReady",
          EmbeddedKind.VIRTUAL_NETWORK,
          "VNetReady",
          EmbeddedKind.SUBNET,
          "SubnetsReady",
          EmbeddedKind.MANAGED_CLUSTER,
          "ManagedClusterRunning");
  private static final Set<String> VERSION_CHANNELS = Set.of("patch", "rapid", "stable");

  @Override
  public Class<AzureManagedControlPlane> type() {
    return AzureManagedControlPlane.class;
  }

  @Override
  public String finalizer() {
    return "azuremanagedcontrolplane.infrastructure.cluster.x-k8s.io";
  }

  @Override
  public List<EmbeddedResource> resources(
      AzureManagedControlPlane plane, ClusterSnapshot snapshot) {
    return new ControlPlaneMapping(Mapper.toTree(plane)).resources(snapshot.cluster());
  }

  @Override
  public String version(AzureManagedControlPlane plane) {
    return plane.getSpec().version;
  }

  @Override
  public Account account(AzureManagedControlPlane plane, ClusterSnapshot snapshot) {
    String cloud = Objects.requireNonNullElse(plane.getSpec().azureEnvironment, "AzurePublicCloud");
    return AksAccounts.of(cloud, plane.getSpec().subscriptionID, Identities.path(plane));
  }

  @Override
  public Optional<Refusal> refusal(AzureManagedControlPlane plane, ClusterSnapshot snapshot) {
    return Identities.refusal(plane, snapshot)
        .or(() -> refuseToken(plane, snapshot))
        .or(() ->
            snapshot
                .view(ClusterDesired.class)
                .filter(_ -> !InfraContract.isClusterProvisioned(plane))
                .flatMap(cluster -> findWrongRange(plane.getSpec().dnsServiceIP, cluster))
                .map(found -> new Refusal(V1Beta1Conditions.READY, "InvalidRequest", found)));
  }

  /** The token in the kubeconfig opens every AKS cluster that the identity may enter. */
  private static Optional<Refusal> refuseToken(
      AzureManagedControlPlane plane, ClusterSnapshot snapshot) {
    if (!Boolean.TRUE.equals(plane.getSpec().disableLocalAccounts)
        || Identities.lendsCredentials(plane, snapshot)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            V1Beta1Conditions.READY,
            CloudConfig.PASSWORD_NOT_LENT,
            Diagnosis.of(
                    ("With spec.disableLocalAccounts, the kubeconfig would contain a token of"
                            + " AzureClusterIdentity %s, but the identity does not allow this namespace to read its token")
                        .formatted(Identities.path(plane)))
                .fix(
                    ("have the namespace %s added to the identity's spec.allowedNamespaces.list, or use an"
                            + " identity in this namespace")
                        .formatted(snapshot.namespace()))
                .about("spec.identityRef")));
  }

  /** Admission does not see the Cluster. Its ranges count only for the creation. */
  private static Optional<Diagnosis> findWrongRange(String dnsAddress, ClusterDesired cluster) {
    List<String> services = cluster.getServiceCidrs();
    if (services.size() > 1 || cluster.getPodCidrs().size() > 1) {
      return Optional.of(
          Diagnosis.of("spec.clusterNetwork of the Cluster has several ranges for Pods or Services")
              .fix(
                  "specify only one range for Pods and one for Services, or use an AzureASOManagedControlPlane"));
    }
    return Optional.ofNullable(dnsAddress)
        .filter(address ->
            services.stream()
                .filter(Cidrs::valid)
                .noneMatch(range -> Cidrs.contains(range, address + "/32")))
        .map(address ->
            Diagnosis.of(
                    "spec.dnsServiceIP is %s, but the Cluster's Service CIDRs are %s"
                        .formatted(address, services))
                .fix(
                    "set spec.clusterNetwork.services.cidrBlocks to a range that contains the dnsServiceIP"));
  }

  @Override
  public Optional<String> denial(AzureManagedControlPlane plane, ClusterSnapshot snapshot) {
    return Identities.denial(plane, snapshot);
  }

  @Override
  public void report(AzureManagedControlPlane plane, AksFindings findings, Instant now) {
    AzureManagedControlPlaneStatus status = status(plane);
    status.ready = findings.ready();
    status.initialized = findings.ready();
    status.oidcIssuerProfile = findings.issuer().map(DeprecatedPlaneAdapter::issuer).orElse(null);
    findings.version().ifPresent(version -> status.version = version);
    Optional.ofNullable(plane.getSpec().autoUpgradeProfile)
        .map(profile -> profile.upgradeChannel)
        .filter(VERSION_CHANNELS::contains)
        .ifPresent(_ -> status.autoUpgradeVersion = status.version);
    findings
        .endpoint()
        .ifPresent(found -> plane.getSpec().controlPlaneEndpoint = AsoAdapters.endpoint(found));
    AksConditions<AzureManagedControlPlane> conditions = new AksConditions<>(this, plane, now);
    CONDITIONS.forEach((kind, type) ->
        conditions.set(
            type,
            findings.resources().stream()
                .filter(resource -> resource.declared().kind() == kind)
                .flatMap(resource -> resource.hindrance().stream())
                .toList()));
  }

  @Override
  public void editConditions(
      AzureManagedControlPlane plane, UnaryOperator<List<V1Beta1Condition>> edit) {
    status(plane).conditions = edit.apply(status(plane).conditions);
  }

  private static AzureManagedControlPlaneStatus.Issuer issuer(String url) {
    var issuer = new AzureManagedControlPlaneStatus.Issuer();
    issuer.issuerURL = url;
    return issuer;
  }

  private static AzureManagedControlPlaneStatus status(AzureManagedControlPlane plane) {
    if (plane.getStatus() == null) {
      plane.setStatus(new AzureManagedControlPlaneStatus());
    }
    return plane.getStatus();
  }
}
