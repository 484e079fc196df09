package io.clusterapi.bridge.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Groups;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TemplateRecordsTest {
  private static final ObjectName NAME =
      new ObjectName(Groups.INFRASTRUCTURE, "ToyMachineTemplate", "team", "small");

  private final TestCluster namespace = new TestCluster(new Scene(), "team", "");

  private List<Effect> plan(String metadata) {
    String text =
        "{'metadata': {'uid': 'u', %s}, 'spec': {'password': 'hush'}}".formatted(metadata);
    HostObject template = new HostObject(Scene.json(text), Contract.V1BETA2);
    return TemplateRecords.plan(
        namespace, new TemplateRecords.Listing(Map.of(NAME, template), true));
  }

  private ResourceChanged readRecord(String metadata) {
    return (ResourceChanged) ((Effect.Publish) plan(metadata).getFirst()).state();
  }

  @Test
  void theDigestFollowsTheGenerationAndShowsNoContents() {
    assertThat(readRecord("'generation': 1").getDigest())
        .isEqualTo(readRecord("'generation': 1, 'resourceVersion': '7'").getDigest())
        .isNotEqualTo(readRecord("'generation': 2").getDigest());
    assertThat(readRecord("'generation': 1").toString()).doesNotContain("hush");
  }

  @Test
  void theCopiesOfATopologyHaveNoRecord() {
    assertThat(plan("'labels': {'topology.cluster.x-k8s.io/owned': ''}")).isEmpty();
  }

  @Test
  void aRecordGoesOnlyWhenTheHostHasListedAllTemplates() {
    namespace.publish(readRecord("'generation': 1"));

    assertThat(TemplateRecords.plan(namespace, new TemplateRecords.Listing(Map.of(), false)))
        .isEmpty();
    assertThat(TemplateRecords.plan(namespace, new TemplateRecords.Listing(Map.of(), true)))
        .singleElement()
        .isInstanceOf(Effect.Retract.class);
  }
}
