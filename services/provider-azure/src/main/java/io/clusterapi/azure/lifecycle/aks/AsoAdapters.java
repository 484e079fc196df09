package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedClusterStatus;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlaneStatus;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.ResourceStatus;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.provider.part.Account;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Fits AzureASOManagedCluster and AzureASOManagedControlPlane to the controllers. */
public final class AsoAdapters {
  public static final AksFamily<AzureASOManagedCluster, AzureASOManagedControlPlane> FAMILY =
      new AksFamily<>(new Infrastructure(), new Plane(), new AsoPoolAdapter());

  private AsoAdapters() {}

  /** All entries of an object name the same Secret. */
  private static Account accountOf(HasMetadata object, List<EmbeddedResource> resources) {
    return new CredentialSecret(
            object.getMetadata().getNamespace(),
            resources.isEmpty() ? "" : resources.getFirst().credentialSecret())
        .in("");
  }

  private static List<ResourceStatus> states(AksFindings findings) {
    return findings.resources().isEmpty()
        ? null
        : findings.resources().stream()
            .map(resource -> resource.declared().status(resource.ready()))
            .toList();
  }

  static AzureClusterSpec.ControlPlaneEndpoint endpoint(AksFindings.Endpoint found) {
    AzureClusterSpec.ControlPlaneEndpoint endpoint = new AzureClusterSpec.ControlPlaneEndpoint();
    endpoint.host = found.host();
    endpoint.port = found.port();
    return endpoint;
  }

  private static final class Infrastructure implements AksAdapter<AzureASOManagedCluster> {
    @Override
    public Class<AzureASOManagedCluster> type() {
      return AzureASOManagedCluster.class;
    }

    @Override
    public String finalizer() {
      return "azureasomanagedcluster.infrastructure.cluster.x-k8s.io";
    }

    @Override
    public List<EmbeddedResource> resources(
        AzureASOManagedCluster object, ClusterSnapshot snapshot) {
      return EmbeddedResource.listOf(object.getSpec() == null ? null : object.getSpec().resources);
    }

    @Override
    public Account account(AzureASOManagedCluster object, ClusterSnapshot snapshot) {
      return accountOf(object, resources(object, snapshot));
    }

    @Override
    public void report(AzureASOManagedCluster object, AksFindings findings, Instant now) {
      status(object).ready = findings.ready();
      status(object).resources = states(findings);
      if (findings.endpoint().isPresent()) {
        object.setSpec(
            Objects.requireNonNullElseGet(object.getSpec(), AzureASOManagedClusterSpec::new));
        object.getSpec().controlPlaneEndpoint = endpoint(findings.endpoint().get());
      }
    }

    @Override
    public void editConditions(
        AzureASOManagedCluster object, UnaryOperator<List<V1Beta1Condition>> edit) {
      status(object).conditions = edit.apply(status(object).conditions);
    }

    private static AzureASOManagedClusterStatus status(AzureASOManagedCluster object) {
      if (object.getStatus() == null) {
        object.setStatus(new AzureASOManagedClusterStatus());
      }
      return object.getStatus();
    }
  }

  private static final class Plane implements AksPlaneAdapter<AzureASOManagedControlPlane> {
    @Override
    public Class<AzureASOManagedControlPlane> type() {
      return AzureASOManagedControlPlane.class;
    }

    @Override
    public String finalizer() {
      return "azureasomanagedcontrolplane.infrastructure.cluster.x-k8s.io";
    }

    @Override
    public List<EmbeddedResource> resources(
        AzureASOManagedControlPlane plane, ClusterSnapshot snapshot) {
      return EmbeddedResource.listOf(plane.getSpec().resources);
    }

    @Override
    public Account account(AzureASOManagedControlPlane plane, ClusterSnapshot snapshot) {
      return accountOf(plane, resources(plane, snapshot));
    }

    @Override
    public String version(AzureASOManagedControlPlane plane) {
      return plane.getSpec().version;
    }

    @Override
    public void report(AzureASOManagedControlPlane plane, AksFindings findings, Instant now) {
      AzureASOManagedControlPlaneStatus status = status(plane);
      status.ready = findings.ready();
      status.initialized = findings.ready();
      status.resources = states(findings);
      status.oidcIssuerURL = findings.issuer().orElse(null);
      findings.version().ifPresent(version -> status.version = version);
      findings.endpoint().ifPresent(found -> status.controlPlaneEndpoint = endpoint(found));
    }

    @Override
    public void editConditions(
        AzureASOManagedControlPlane plane, UnaryOperator<List<V1Beta1Condition>> edit) {
      status(plane).conditions = edit.apply(status(plane).conditions);
    }

    private static AzureASOManagedControlPlaneStatus status(AzureASOManagedControlPlane plane) {
      if (plane.getStatus() == null) {
        plane.setStatus(new AzureASOManagedControlPlaneStatus());
      }
      plane.getStatus().externalManagedControlPlane = true;
      plane.getStatus().observedGeneration = plane.getMetadata().getGeneration();
      return plane.getStatus();
    }
  }
}
