package io.clusterapi.vsphere.planning.ipam;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.ipam.GlobalInClusterIPPool;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.IPPoolSpec;
import io.clusterapi.model.ipam.IPPoolStatus;
import io.clusterapi.model.ipam.IpRange;
import io.clusterapi.model.ipam.IpSet;
import io.clusterapi.provider.lifecycle.Marks;
import io.fabric8.kubernetes.client.CustomResource;
import java.math.BigInteger;
import java.util.List;

/** Counts a pool's addresses, and keeps a deleted pool until none is used. */
public final class PoolController<P extends CustomResource<IPPoolSpec, IPPoolStatus>>
    implements Controller<P> {
  private static final String FINALIZER = "ipam.cluster.x-k8s.io/ProtectPool";

  private final Class<P> type;

  public PoolController(Class<P> type) {
    this.type = type;
  }

  @Override
  public Class<P> type() {
    return type;
  }

  @Override
  public boolean isAffectedBy(P pool, Object change) {
    return change instanceof IPAddress address && name(pool).gave(address);
  }

  private PoolName name(P pool) {
    return new PoolName(pool instanceof GlobalInClusterIPPool, pool.getMetadata().getName());
  }

  @Override
  public ResourcePlan<P> plan(P pool, ClusterSnapshot snapshot) {
    List<IpRange> used = name(pool).used(snapshot);
    if (!Marks.deleting(pool) && !pool.hasFinalizer(FINALIZER)) {
      pool.addFinalizer(FINALIZER);
    } else if (Marks.deleting(pool) && used.isEmpty()) {
      pool.removeFinalizer(FINALIZER);
    }
    IpSet all = IpSet.of(pool.getSpec());
    BigInteger total = all.size();
    BigInteger free = all.without(used).size();
    IPPoolStatus.Counts counts = new IPPoolStatus.Counts();
    counts.total = capped(total);
    counts.free = capped(free);
    counts.used = (long) used.size();
    counts.outOfRange = counts.used - total.subtract(free).longValueExact();
    pool.setStatus(new IPPoolStatus());
    pool.getStatus().ipAddresses = counts;
    return ResourcePlan.of(pool).build();
  }

  private static long capped(BigInteger count) {
    return count.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
  }
}
