package io.clusterapi.maas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.maas.MaasMachineSpec;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.provider.contract.ProviderCluster;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class MaasCapacityTest {
  private final MaasMachineTemplate template = MaasFixture.template();
  private final MaasMachineSpec spec = template.getSpec().template.spec;

  @Test
  void aTemplateReportsItsSizeWithoutAnyCluster() {
    spec.minCPU = 6;
    spec.minMemory = 12288;

    assertThat(plannedStatus())
        .hasToString("{\"capacity\":{\"cpu\":\"6\",\"memory\":\"12288Mi\"}}");
  }

  @Test
  void aTemplateThatLeavesItsSizeOpenReportsNothing() {
    spec.minCPU = 0;

    assertThat(plannedStatus()).isNull();
  }

  private JsonNode plannedStatus() {
    ProviderCluster snapshot = new ProviderCluster(new MaasService(), Clock.systemUTC());
    snapshot.add(template);
    snapshot.settle();
    return Mapper.toTree(snapshot.list(MaasMachineTemplate.class).getFirst()).get("status");
  }
}
