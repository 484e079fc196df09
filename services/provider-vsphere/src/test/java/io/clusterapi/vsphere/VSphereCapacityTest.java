package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.provider.contract.ProviderCluster;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class VSphereCapacityTest {
  private final VSphereMachineTemplate template = VSphereFixture.template();
  private final VSphereMachineSpec spec = template.getSpec().template.spec;

  @Test
  void aTemplateReportsItsSizeWithoutAnyCluster() {
    spec.numCPUs = 6;
    spec.memoryMiB = 12288L;

    assertThat(plannedStatus())
        .hasToString("{\"capacity\":{\"cpu\":\"6\",\"memory\":\"12288Mi\"}}");
  }

  @Test
  void aTemplateThatLeavesItsSizeOpenReportsNothing() {
    spec.numCPUs = 6;
    spec.memoryMiB = null;

    assertThat(plannedStatus()).isNull();
  }

  private JsonNode plannedStatus() {
    ProviderCluster snapshot = new ProviderCluster(new VSphereService(), Clock.systemUTC());
    snapshot.add(template);
    snapshot.settle();
    return Mapper.toTree(snapshot.list(VSphereMachineTemplate.class).getFirst()).get("status");
  }
}
