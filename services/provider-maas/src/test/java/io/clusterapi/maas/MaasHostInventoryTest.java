package io.clusterapi.maas;

import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;

class MaasHostInventoryTest extends InventoryContract<MaasFixture> {

  MaasHostInventoryTest() {
    super(new MaasFixture());
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return fixture.inventory();
  }
}
