package io.clusterapi.aws;

import static io.clusterapi.provider.contract.RedeclarationCases.removeByForce;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.MachineObserved;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An object is removed by force, and declared again. */
@Tag("ci")
class AwsRedeclarationTest extends OnSimulator<AwsFixture> {
  AwsRedeclarationTest() {
    super(new AwsFixture());
  }

  @Test
  void anotherRangeStopsAndNamesTheFieldAndADeletionKeepsTheRemains() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    removeByForce(run, run.clusterObject());
    AWSCluster other = AwsFixture.oneZone();
    other.getSpec().network.vpc.cidrBlock = "10.9.0.0/16";

    run.snapshot().add(other);
    untilSaid(run, "spec.network.vpc.cidrBlock differs", "start-anew");
    run.snapshot().delete(run.clusterObject());
    run.snapshot().add(AwsFixture.oneZone());

    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    assertThat(made("vpc")).isEqualTo(1);
    run.delete();
  }

  @Test
  void anObjectThatMadeNothingDoesNotHoldUpItsCorrection() {
    AWSCluster wrong = AwsFixture.oneZone();
    wrong.getSpec().region = "no region";
    ProviderRun run = run(wrong, AwsFixture.template());
    untilSaid(run, "which is not a valid region name");
    removeByForce(run, run.clusterObject());

    run.snapshot().add(AwsFixture.oneZone());

    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.delete();
  }

  @Test
  void aMachineThatAdoptsItsInstanceStoresNoBootstrapDataAgain() {
    ProviderRun run = run(AwsFixture.oneZone(), AwsFixture.template());
    run.create();
    run.until("the bootstrap data is gone", () -> count("secret") == 0);
    run.during(Duration.ofSeconds(5));
    removeByForce(run, run.machineObject("cp-0"));
    run.snapshot().lose(MachineObserved.class, "Machine", "cp-0");

    run.provision("cp-0", true, "");
    run.until("it has its instance", () -> run.provisioned("cp-0"));
    run.during(Duration.ofSeconds(5));

    assertThat(made("instance")).isEqualTo(2);
    assertThat(made("secret")).isEqualTo(2);
  }
}
