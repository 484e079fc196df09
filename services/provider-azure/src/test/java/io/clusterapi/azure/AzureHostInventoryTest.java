package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.simulator.cloud.Strictness;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class AzureHostInventoryTest extends InventoryContract<AzureFixture> {

  AzureHostInventoryTest() {
    super(new AzureFixture());
  }

  @Test
  void aMissingRightFailsTheSearch() {
    makeAndForget(ProviderRun.of(fixture, cloud, declared()), List.of("w-0"));
    try {
      forbid("/virtualMachineScaleSets/read");
      assertThatThrownBy(() -> fixture.inventory().list(AzureFixture.ACCOUNT))
          .hasMessageContaining("virtualMachineScaleSets");
      forbid("/virtualMachines/read");
      assertThatThrownBy(() -> fixture.inventory().list(AzureFixture.ACCOUNT))
          .hasMessageContaining("virtualMachines");
    } finally {
      cloud.simulator().faults().enforce(Strictness.LENIENT);
    }
  }

  private void forbid(String action) {
    cloud
        .simulator()
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean allows(String right) {
                return !right.toLowerCase(Locale.ROOT).endsWith(action.toLowerCase(Locale.ROOT));
              }
            });
  }

  @Test
  void aWindowsHostIsAdoptedUnderItsMachinesWholeName() {
    String name = "demo-md-win-b2c4d-x7k2q";
    ProviderRun run = ProviderRun.of(fixture, cloud, declared());
    AzureFixture.useWindows(run);

    store(run, makeAndForget(run, List.of(name)));

    run.until("it is provisioned", () -> run.provisioned(name));
    assertThat(made("Microsoft.Compute/virtualMachines")).isEqualTo(1);
    run.delete();
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return fixture.inventory();
  }
}
