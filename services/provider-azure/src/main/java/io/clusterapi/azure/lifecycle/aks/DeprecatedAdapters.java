package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.infrastructure.azure.AzureManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureManagedClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureManagedClusterStatus;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureManagedMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureManagedMachinePoolStatus;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.managed.PoolMapping;
import io.clusterapi.provider.part.Account;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Fits AzureManagedCluster and AzureManagedMachinePool to the controllers. */
public final class DeprecatedAdapters {
  public static final AksFamily<AzureManagedCluster, AzureManagedControlPlane> FAMILY =
      new AksFamily<>(new Infrastructure(), new DeprecatedPlaneAdapter(), new Pool());

  private DeprecatedAdapters() {}

  /** The control plane has all resources, so this kind never calls Azure. */
  private static final class Infrastructure implements AksAdapter<AzureManagedCluster> {
    @Override
    public Class<AzureManagedCluster> type() {
      return AzureManagedCluster.class;
    }

    @Override
    public String finalizer() {
      return "azuremanagedcluster.infrastructure.cluster.x-k8s.io";
    }

    @Override
    public List<EmbeddedResource> resources(AzureManagedCluster object, ClusterSnapshot snapshot) {
      return List.of();
    }

    @Override
    public Account account(AzureManagedCluster object, ClusterSnapshot snapshot) {
      return new Account("", "");
    }

    @Override
    public void report(AzureManagedCluster object, AksFindings findings, Instant now) {
      status(object).ready = findings.ready();
      if (findings.endpoint().isPresent()) {
        object.setSpec(new AzureManagedClusterSpec());
        object.getSpec().controlPlaneEndpoint = AsoAdapters.endpoint(findings.endpoint().get());
      }
    }

    @Override
    public void editConditions(
        AzureManagedCluster object, UnaryOperator<List<V1Beta1Condition>> edit) {
      status(object).conditions = edit.apply(status(object).conditions);
    }

    private static AzureManagedClusterStatus status(AzureManagedCluster object) {
      if (object.getStatus() == null) {
        object.setStatus(new AzureManagedClusterStatus());
      }
      return object.getStatus();
    }
  }

  private static final class Pool implements PoolAdapter<AzureManagedMachinePool> {
    @Override
    public Class<AzureManagedMachinePool> type() {
      return AzureManagedMachinePool.class;
    }

    /** Upstream gives these pools the finalizer of an AzureCluster. */
    @Override
    public String finalizer() {
      return "azurecluster.infrastructure.cluster.x-k8s.io";
    }

    @Override
    public Optional<EmbeddedResource> resource(
        AzureManagedMachinePool pool, ClusterSnapshot snapshot) {
      return FAMILY
          .findPlane(snapshot)
          .map(plane -> PoolMapping.of(Mapper.toTree(pool), Mapper.toTree(plane)));
    }

    @Override
    public void report(AzureManagedMachinePool pool, PoolFindings found, Instant now) {
      if (pool.getStatus() == null) {
        pool.setStatus(new AzureManagedMachinePoolStatus());
      }
      AzureManagedMachinePoolStatus status = pool.getStatus();
      found
          .providerIds()
          .ifPresent(ids -> {
            pool.getSpec().providerIDList = ids;
            status.replicas = ids.size();
          });
      status.ready = found.providerIds().isPresent();
      status.conditions = found.conditions(status.conditions, "AgentPoolsReady", now);
    }
  }
}
