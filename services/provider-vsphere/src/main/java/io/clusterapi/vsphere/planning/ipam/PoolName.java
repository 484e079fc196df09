package io.clusterapi.vsphere.planning.ipam;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.model.ipam.GlobalInClusterIPPool;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.IPPoolSpec;
import io.clusterapi.model.ipam.IPPoolStatus;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.model.ipam.Ip;
import io.clusterapi.model.ipam.IpRange;
import io.clusterapi.model.ipam.PoolReference;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Optional;

/** Names an in-cluster pool: a global one, or one of the snapshot's namespace. */
record PoolName(boolean global, String name) {
  private static final String LOCAL = "InClusterIPPool";
  private static final String GLOBAL = "GlobalInClusterIPPool";

  /** Empty for a pool that another program serves. */
  static Optional<PoolName> of(PoolReference reference) {
    return reference.apiGroup.equals(Groups.IPAM) && List.of(LOCAL, GLOBAL).contains(reference.kind)
        ? Optional.of(new PoolName(reference.kind.equals(GLOBAL), reference.name))
        : Optional.empty();
  }

  Optional<CustomResource<IPPoolSpec, IPPoolStatus>> find(ClusterSnapshot snapshot) {
    return global
        ? snapshot.clusterScoped(GlobalInClusterIPPool.class, name).map(pool -> pool)
        : snapshot.named(InClusterIPPool.class, name).map(pool -> pool);
  }

  boolean gave(IPAddress address) {
    return of(address.getSpec().poolRef).filter(this::equals).isPresent();
  }

  /** The addresses that IPAddress objects hold. These objects are the pool's only ledger. */
  List<IpRange> used(ClusterSnapshot snapshot) {
    return (global ? snapshot.sharedEverywhere(IPAddress.class) : snapshot.all(IPAddress.class))
        .stream()
            .filter(this::gave)
            .flatMap(address -> Ip.parse(address.getSpec().address).stream())
            .map(IpRange::of)
            .toList();
  }

  @Override
  public String toString() {
    return (global ? GLOBAL : LOCAL) + " " + name;
  }
}
