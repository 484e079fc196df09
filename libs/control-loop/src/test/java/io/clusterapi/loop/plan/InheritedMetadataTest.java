package io.clusterapi.loop.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InheritedMetadataTest {
  private final ObjectMeta host = new ObjectMetaBuilder().addToLabels("own", "x").build();

  @Test
  void inheritedKeysComeChangeAndLeaveWhileOthersStay() {
    InheritedMetadata.follow(host, Map.of("team", "a", "tier", "1"), Map.of("note", "b"));
    assertThat(host.getAnnotations()).containsEntry("note", "b");

    InheritedMetadata.follow(host, Map.of("team", "c"), Map.of());
    assertThat(host.getLabels()).isEqualTo(Map.of("own", "x", "team", "c"));

    InheritedMetadata.follow(host, Map.of(), Map.of());
    assertThat(host.getLabels()).containsOnlyKeys("own");
    assertThat(host.getAnnotations()).isEmpty();
  }

  @Test
  void labelsForNodesAreInheritedToo() {
    InheritedMetadata.follow(
        host, Map.of("node.cluster.x-k8s.io/team", "a", "machine-template-hash", "h"), Map.of());

    assertThat(host.getLabels()).containsOnlyKeys("own", "node.cluster.x-k8s.io/team");
  }

  @Test
  void pausesAndHooksStayWithTheMachine() {
    InheritedMetadata.follow(
        host,
        Map.of(),
        Map.of(
            "cluster.x-k8s.io/paused", "", "pre-drain.delete.hook.machine.cluster.x-k8s.io/a", ""));

    assertThat(host.getAnnotations()).isEmpty();
  }
}
