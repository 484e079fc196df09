package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.Capacity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwsCapacityTest extends OnSimulator<AwsFixture> {
  AwsCapacityTest() {
    super(new AwsFixture());
  }

  private ProviderRun withTemplateOf(String size) {
    List<HasMetadata> objects = fixture.declared();
    ((AWSMachineTemplate) objects.getLast()).getSpec().template.spec.instanceType = size;
    return provisioned(objects.toArray(HasMetadata[]::new));
  }

  private static AWSMachineTemplate template(ProviderRun run) {
    return run.object(AWSMachineTemplate.class, AwsFixture.NAME);
  }

  @Test
  void aTemplateWithoutMachinesGetsTheCapacityOfItsSize() {
    ProviderRun run = withTemplateOf("m6g.xlarge");

    run.until("it is filled", () -> template(run).getStatus() != null);

    assertThat(Mapper.toTree(template(run)).get("status"))
        .hasToString(
            """
            {"capacity":{"cpu":"4","memory":"16384Mi"},"nodeInfo":{"architecture":"arm64","operatingSystem":"linux"}}\
            """);
    assertThat(run.clusterParts().values()).noneMatch(part -> part.kind().equals(Capacity.KIND));
  }

  @Test
  void anUnknownSizeDoesNotTroubleTheCluster() {
    ProviderRun run = withTemplateOf("no.such");

    run.during(Duration.ofSeconds(30));

    assertThat(template(run).getStatus()).isNull();
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  @Test
  void aMachineOfAnUnknownSizeNamesItsField() {
    ProviderRun run = withTemplateOf("no.such");

    run.provision("w-0", false, "");

    untilSaid(run, "spec.instanceType: no.such is not offered in eu-central-1");
  }
}
