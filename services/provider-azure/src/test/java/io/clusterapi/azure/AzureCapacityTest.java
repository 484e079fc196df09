package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.Capacity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AzureCapacityTest extends OnSimulator<AzureFixture> {
  AzureCapacityTest() {
    super(new AzureFixture());
  }

  private ProviderRun withTemplateOf(String size) {
    List<HasMetadata> objects = fixture.declared();
    ((AzureMachineTemplate) objects.getLast()).getSpec().template.spec.vmSize = size;
    return provisioned(objects.toArray(HasMetadata[]::new));
  }

  private static AzureMachineTemplate template(ProviderRun run) {
    return run.object(AzureMachineTemplate.class, AzureFixture.NAME);
  }

  @Test
  void aTemplateWithoutMachinesGetsTheCapacityOfItsSize() {
    ProviderRun run = withTemplateOf("Standard_D4s_v3");

    run.until("it is filled", () -> template(run).getStatus() != null);

    assertThat(Mapper.toTree(template(run)).get("status"))
        .hasToString(
            """
            {"capacity":{"cpu":"4","memory":"16384Mi"},"nodeInfo":{"architecture":"amd64","operatingSystem":"linux"}}\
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
}
