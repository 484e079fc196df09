package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.cloud.LedgerEntry;
import java.util.List;

/** Two clusters share all that they can share. Either is deleted, and the other stays whole. */
final class NeighborCases {
  private NeighborCases() {}

  static void theFirstIsDeleted(ProviderFixture fixture) {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      ProviderRun first = ProviderRun.of(fixture, cloud, fixture.declared());
      first.create();
      ProviderRun second = neighbor(fixture, cloud);
      List<LedgerEntry> ofSecond = second.surroundings().judge().left();

      first.restart();
      first.machines().forEach(first::deprovision);
      first.until("the machines are gone", () -> first.machines().isEmpty());
      first.deleteCluster();
      first.until("the cluster is gone", first::gone);

      assertThat(cloud.simulator().ledger().live()).containsAll(ofSecond);
      assertThat(first.surroundings().judge().left())
          .as("beside the second cluster's resources, only a shared container may stay")
          .hasSizeLessThanOrEqualTo(ofSecond.size() + 1);
    }
  }

  /** The second's judge fails when a resource of the first is gone. */
  static void theSecondIsDeleted(ProviderFixture fixture) {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      ProviderRun.of(fixture, cloud, fixture.declared()).create();
      neighbor(fixture, cloud).delete();
    }
  }

  private static ProviderRun neighbor(ProviderFixture fixture, SimulatedCloud cloud) {
    ProviderRun run =
        new ProviderRun(
            fixture, Variant.AS_IT_IS, cloud, fixture.neighbor(), ProviderFixture.NEIGHBOR);
    run.until("the second cluster is provisioned", () -> run.cluster().getProvisioned());
    run.provision("next-0", true, "");
    run.until("its machine is provisioned", () -> run.provisioned("next-0"));
    assertThat(run.surroundings().judge().hosts()).isEqualTo(1);
    return run;
  }
}
