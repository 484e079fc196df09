package io.clusterapi.azure;

import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;

class AzureHostInventoryTest extends InventoryContract<AzureFixture> {

  AzureHostInventoryTest() {
    super(new AzureFixture());
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return fixture.inventory();
  }
}
