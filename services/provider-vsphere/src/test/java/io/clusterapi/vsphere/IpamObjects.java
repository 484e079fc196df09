package io.clusterapi.vsphere;

import io.clusterapi.model.Groups;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec.IPPoolReference;
import io.clusterapi.model.ipam.IPAddressClaim;
import io.clusterapi.model.ipam.IPAddressClaimSpec;
import io.clusterapi.model.ipam.IPPoolSpec;
import io.clusterapi.model.ipam.IPPoolStatus;
import io.clusterapi.model.ipam.PoolReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;

/** Pools named "nodes" in 10.9.0.0/24, and their users. */
final class IpamObjects {
  private IpamObjects() {}

  static <P extends CustomResource<IPPoolSpec, IPPoolStatus>> P pool(P pool, String addresses) {
    pool.setMetadata(new ObjectMetaBuilder().withName("nodes").build());
    pool.setSpec(new IPPoolSpec());
    pool.getSpec().addresses = List.of(addresses);
    pool.getSpec().prefix = 24;
    pool.getSpec().gateway = "10.9.0.1";
    return pool;
  }

  static IPAddressClaim claim(String namespace, String name, String poolKind) {
    IPAddressClaim claim = new IPAddressClaim();
    claim.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
    claim.setSpec(new IPAddressClaimSpec());
    claim.getSpec().poolRef = new PoolReference();
    claim.getSpec().poolRef.apiGroup = Groups.IPAM;
    claim.getSpec().poolRef.kind = poolKind;
    claim.getSpec().poolRef.name = "nodes";
    return claim;
  }

  static IPPoolReference reference() {
    IPPoolReference pool = new IPPoolReference();
    pool.apiGroup = Groups.IPAM;
    pool.kind = "InClusterIPPool";
    pool.name = "nodes";
    return pool;
  }

  /** Makes the template's first device take its address from the pool, and not by DHCP. */
  static VSphereMachineTemplate usingPool(VSphereMachineTemplate template) {
    var device = template.getSpec().template.spec.network.devices.getFirst();
    device.dhcp4 = false;
    device.addressesFromPools = List.of(reference());
    return template;
  }
}
