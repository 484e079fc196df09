package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each scale set has a limit of its own for the lists of its instances. */
@Tag("ci")
class ScaleSetLimitsTest extends OnSimulator<AzureFixture> {
  private static final String LIST = "compute:GET virtualMachineScaleSets/virtualMachines";

  ScaleSetLimitsTest() {
    super(new AzureFixture());
  }

  @Test
  void aPoolThatWaitsIsListedAtMostEveryTenSeconds() {
    ProviderRun run = cluster();
    PoolRun pool = running(run, "workers");
    // The pool does not grow while a release is open, so it is observed again and again.
    String gone = pool.ids().getFirst().replaceFirst("[0-9]+$", "99");
    pool.change(request -> request.setCapacity(2).setReleased(List.of(gone)));
    pool.untilApplied();
    int before = lists();

    run.during(Duration.ofMinutes(3));

    assertThat(lists() - before).isBetween(9, 19);
  }

  @Test
  void aThrottledScaleSetHoldsOnlyItsOwnList() {
    ProviderRun run = cluster();
    running(run, "busy");
    running(run, "quiet");

    assertThatThrownBy(
            () -> {
              for (int i = 0; i <= 30; i++) {
                instances("busy");
              }
            })
        .hasMessageContaining("Too many requests")
        .as("a failure that closes all reads of the subscription")
        .matches(failure -> !CloudException.is(failure, Category.THROTTLED));
    int before = lists();
    assertThatThrownBy(() -> instances("busy"))
        .hasMessageContaining("is throttling requests for this");
    assertThat(instances("quiet")).isEqualTo(1);
    assertThat(lists()).isEqualTo(before + 1);

    run.during(Duration.ofMinutes(1));
    assertThat(instances("busy")).isEqualTo(1);
  }

  private ProviderRun cluster() {
    return provisioned(fixture.declared().toArray(HasMetadata[]::new));
  }

  private PoolRun running(ProviderRun run, String name) {
    PoolRun pool = new PoolRun(run, fixture.declarePool(name));
    pool.start(1);
    pool.untilRunning(1);
    return pool;
  }

  private int instances(String pool) {
    String id = ArmType.SCALE_SET.id(AzureFixture.SUBSCRIPTION, "demo", pool);
    return AzureCalls.countInstances(fixture.calls(), AzureFixture.ACCOUNT, id);
  }

  private int lists() {
    return cloud.simulator().faults().calls().get(LIST);
  }
}
