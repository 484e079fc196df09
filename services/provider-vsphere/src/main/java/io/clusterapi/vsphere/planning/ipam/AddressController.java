package io.clusterapi.vsphere.planning.ipam;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.IPAddressClaim;
import io.clusterapi.provider.lifecycle.Marks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Optional;

/** Keeps a deleted IPAddress while its claim exists, and then for the pool's grace period. */
public final class AddressController implements Controller<IPAddress> {
  static final String FINALIZER = "ipam.cluster.x-k8s.io/ProtectAddress";

  /** The memory of an address whose claim is gone. */
  record Released(long epochMillis) {}

  @Override
  public Class<IPAddress> type() {
    return IPAddress.class;
  }

  @Override
  public boolean isAffectedBy(IPAddress address, Object change) {
    return Marks.deleting(address)
        && change instanceof HasMetadata
        && !(change instanceof IPAddress);
  }

  @Override
  public ResourcePlan<IPAddress> plan(IPAddress address, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<IPAddress> plan = ResourcePlan.of(address);
    Optional<PoolName> pool = PoolName.of(address.getSpec().poolRef);
    if (pool.isEmpty()) {
      return plan.build();
    }
    if (!Marks.deleting(address)) {
      if (!address.hasFinalizer(FINALIZER)) {
        address.addFinalizer(FINALIZER);
      }
      return plan.build();
    }
    boolean claimed =
        snapshot
            .named(IPAddressClaim.class, address.getSpec().claimRef.name)
            .filter(claim -> ClaimController.holds(claim, address))
            .isPresent();
    if (claimed) {
      return plan.build();
    }
    Released released =
        snapshot
            .memory(address, Released.class)
            .orElse(new Released(snapshot.now().toEpochMilli()));
    int grace =
        pool.get()
            .find(snapshot)
            .map(found -> found.getSpec().addressReuseGracePeriodSeconds)
            .orElse(0);
    Instant free = Instant.ofEpochMilli(released.epochMillis()).plusSeconds(grace);
    if (grace > 0 && free.isAfter(snapshot.now())) {
      plan.wakeAt(free);
      return plan.effect(new Effect.Remember(address, released)).build();
    }
    address.removeFinalizer(FINALIZER);
    return plan.build();
  }
}
