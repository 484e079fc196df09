package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import org.junit.jupiter.api.Test;

/** Bootstrap data in the Parameter Store. */
class AwsParameterStoreTest extends OnSimulator<AwsFixture> {
  AwsParameterStoreTest() {
    super(new AwsFixture());
  }

  @Test
  void aLostAnswerMakesNoSecondParameterAndNothingIsLeft() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), template());
    faults(once("ssm:PutParameter", Fault.Kind.FAIL_AFTER));

    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));

    assertThat(run.machineParts("w-0").get(PartKinds.KEY_USER_DATA).id())
        .as("a name that upstream's IAM policies allow")
        .startsWith("/cluster.x-k8s.io/");
    assertThat(made("parameter")).isEqualTo(1);
    assertThat(made("secret")).isZero();
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void theProviderDeletesParametersThatNoInstanceFetched() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), template());
    faults(fault("ec2:RunInstances", Fault.Kind.THROTTLE, 1, 0));
    run.provision("w-0", false, "");
    run.until("the data is stored", () -> count("parameter") == 1);

    run.deprovision("w-0");

    run.until("the data is gone", () -> count("parameter") == 0);
    assertThat(made("instance")).isZero();
  }

  private static AWSMachineTemplate template() {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.cloudInit = new AWSMachineSpec.CloudInit();
    template.getSpec().template.spec.cloudInit.secureSecretsBackend = "ssm-parameter-store";
    return template;
  }
}
