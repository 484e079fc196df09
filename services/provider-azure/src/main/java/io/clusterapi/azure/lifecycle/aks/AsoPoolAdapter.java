package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedMachinePoolStatus;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fits AzureASOManagedMachinePool to the controller. */
final class AsoPoolAdapter implements PoolAdapter<AzureASOManagedMachinePool> {
  @Override
  public Class<AzureASOManagedMachinePool> type() {
    return AzureASOManagedMachinePool.class;
  }

  @Override
  public String finalizer() {
    return "azureasomanagedmachinepool.infrastructure.cluster.x-k8s.io";
  }

  @Override
  public Optional<EmbeddedResource> resource(
      AzureASOManagedMachinePool pool, ClusterSnapshot snapshot) {
    return resources(pool).stream().findFirst();
  }

  private static List<EmbeddedResource> resources(AzureASOManagedMachinePool pool) {
    return EmbeddedResource.listOf(pool.getSpec().resources);
  }

  @Override
  public void report(AzureASOManagedMachinePool pool, PoolFindings found, Instant now) {
    if (pool.getStatus() == null) {
      pool.setStatus(new AzureASOManagedMachinePoolStatus());
    }
    AzureASOManagedMachinePoolStatus status = pool.getStatus();
    found
        .providerIds()
        .ifPresent(ids -> {
          pool.getSpec().providerIDList = ids;
          status.replicas = ids.size();
        });
    status.ready = found.providerIds().isPresent();
    status.resources =
        resources(pool).stream()
            .map(resource -> resource.status(found.obstacle().isEmpty()))
            .toList();
    status.conditions = found.conditions(status.conditions, "AgentPoolsReady", now);
  }
}
