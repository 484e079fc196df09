package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.azure.planning.aks.AksCluster;
import io.clusterapi.azure.planning.aks.Declaration;
import io.clusterapi.azure.planning.aks.References;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.provider.managed.ManagedPublishing;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartSituation;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** The three kinds that together declare an AKS cluster. */
public record AksFamily<C extends HasMetadata, P extends HasMetadata>(
    AksAdapter<C> cluster, AksPlaneAdapter<P> plane, PoolAdapter<?> pools) {
  public Class<? extends HasMetadata> poolType() {
    return pools.type();
  }

  public FirstPools firstPools() {
    return new FirstPools(pools);
  }

  public AgentPoolController<?, P> poolController() {
    return new AgentPoolController<>(pools, this);
  }

  public AksClusterController<C, P> clusterController() {
    return new AksClusterController<>(this);
  }

  public AksControlPlaneController<P> planeController() {
    return new AksControlPlaneController<>(this);
  }

  public List<Published<?>> published() {
    return List.of(
        ManagedPublishing.controlPlane(kind()),
        ManagedPublishing.infrastructure(cluster.type(), InfraContract::isClusterProvisioned));
  }

  ManagedKind<P> kind() {
    return new ManagedKind<>(plane.type(), AksConditions.AVAILABLE, AksConditions.UPDATING);
  }

  public Optional<P> findPlane(ClusterSnapshot snapshot) {
    return kind().find(snapshot);
  }

  public AksCluster describe(P object, ClusterSnapshot snapshot) {
    return describe(object, stored(object, snapshot), snapshot);
  }

  AksCluster describe(P object, Parts parts, ClusterSnapshot snapshot) {
    Declaration own = declare(plane, object, parts, snapshot);
    Optional<Declaration> infrastructure =
        snapshot
            .view(ClusterDesired.class)
            .map(ClusterDesired::getInfrastructureRef)
            .flatMap(reference -> snapshot.named(cluster.type(), reference.getName()))
            .map(found -> declare(cluster, found, snapshot));
    return new AksCluster(own, new References(own, infrastructure));
  }

  static <T extends HasMetadata> Declaration declare(
      AksAdapter<T> adapter, T object, ClusterSnapshot snapshot) {
    return declare(adapter, object, stored(object, snapshot), snapshot);
  }

  static <T extends HasMetadata> Declaration declare(
      AksAdapter<T> adapter, T object, Parts parts, ClusterSnapshot snapshot) {
    T marked = parts.asMarked(object);
    List<EmbeddedResource> resources = adapter.resources(marked, snapshot);
    Account login = adapter.account(object, snapshot);
    // The last entry takes the name of its Secret along, but its resource must still be deleted.
    if (resources.isEmpty() && parts.identity() != null && CredentialSecret.of(login).isPresent()) {
      login = new Account(login.scope(), parts.identity());
    }
    return new Declaration(resources, login, marked.getMetadata().getUid(), parts);
  }

  /** The account, also with a subscription that a lookup has found since the last plan. */
  static <T extends HasMetadata> Account account(
      AksAdapter<T> adapter, T object, ClusterSnapshot snapshot) {
    PartSituation situation =
        PartSituation.of(
            PartOwner.of(object, snapshot.cluster()),
            adapter.account(object, snapshot),
            stored(object, snapshot),
            snapshot);
    return declare(adapter, object, new PartGraph(situation).parts(), snapshot).account();
  }

  private static Parts stored(HasMetadata object, ClusterSnapshot snapshot) {
    return snapshot.memory(object, Parts.class).orElse(Parts.NONE);
  }
}
