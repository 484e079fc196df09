package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VSphereHostInventoryTest extends InventoryContract<VSphereFixture> {

  VSphereHostInventoryTest() {
    super(new VSphereFixture());
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return fixture.inventory(around);
  }

  @Override
  protected List<HasMetadata> declared() {
    List<HasMetadata> objects = new ArrayList<>(fixture.declared());
    for (HasMetadata object : objects) {
      if (object instanceof VSphereMachineTemplate template) {
        IpamObjects.usingPool(template);
      }
    }
    objects.add(IpamObjects.pool(new InClusterIPPool(), "10.9.0.0/24"));
    return objects;
  }

  @Test
  void anAdoptedHostKeepsItsAddressOfThePool() {
    ProviderRun run = ProviderRun.of(fixture, cloud, declared());
    // The worker has the higher address, which the pool would not choose.
    store(run, makeAndForget(run).subList(1, 2));
    run.tick();

    assertThat(run.machine("w-0").getAddresses())
        .extracting(one -> one.getAddress())
        .contains(run.object(IPAddress.class, "w-0-0-0").getSpec().address);
  }
}
