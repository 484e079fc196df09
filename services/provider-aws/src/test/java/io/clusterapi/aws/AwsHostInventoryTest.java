package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AwsHostInventoryTest extends InventoryContract<AwsFixture> {

  AwsHostInventoryTest() {
    super(new AwsFixture());
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return fixture.inventory(around);
  }

  @Test
  void noSpecChangesAnAdoptedHost() {
    ProviderRun run = ProviderRun.of(fixture, cloud, declared());
    store(run, makeAndForget(run));
    run.edit(
        run.object(AWSMachine.class, "w-0"),
        machine -> machine.getSpec().additionalTags = Map.of("from", "the backup"));
    run.during(Duration.ofMinutes(2));

    assertThat(run.machineParts("w-0").get(fixture.hostPart()).serial()).as("operations").isZero();
  }
}
