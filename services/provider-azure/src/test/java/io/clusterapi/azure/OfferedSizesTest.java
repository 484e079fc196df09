package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.junit.jupiter.api.Test;

class OfferedSizesTest extends OnSimulator<AzureFixture> {
  OfferedSizesTest() {
    super(new AzureFixture());
  }

  /**
   * The answer has megabytes, so one for each machine of a big deployment would not fit into
   * memory.
   */
  @Test
  void allMachinesShareOneRequestForTheSizesOfARegion() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    for (int i = 0; i < 4; i++) {
      run.provision("w-" + i, false, "");
    }
    run.until("all run", () -> run.machines().stream().allMatch(run::provisioned));

    assertThat(cloud.simulator().faults().calls()).containsEntry("compute:GET skus", 1);
    run.delete();
  }

  /** The same answer names the zones. An earlier machine would get an availability set instead. */
  @Test
  void aClusterWaitsForTheZonesOfItsRegion() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    faults(
        new Fault("compute:GET skus", Fault.Kind.ERROR, null, 0, null, 0, 503, null, null, null));
    untilSaid(run, "zones: ", "skus");
    assertThat(run.cluster().getProvisioned()).isFalse();

    faults();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    assertThat(run.cluster().getFailureDomains()).hasSize(3);
    run.delete();
  }
}
