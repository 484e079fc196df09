package io.clusterapi.clusterctl.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EchoesTest {
  private static final String GONE = "Node n1 is gone";
  private static final String CLUSTER =
      """
      kind: Cluster
      metadata: {name: demo}
      status:
        conditions:
        - type: Available
          status: "False"
          message: |-
            * WorkersAvailable:
              * Machine m: Node n1 is gone
            * Backup: it is late
      """;
  private static final String MACHINE =
      """
      kind: Machine
      metadata: {name: m}
      status:
        conditions:
        - type: Ready
          status: "False"
          message: |-
            * NodeHealthy: Node n1 is gone
            * EtcdPodHealthy: Node n1 is gone
            * SchedulerPodHealthy: Node n1 is gone
      """;

  @Test
  void theTreeSaysASentenceOnceAtItsDeepestObject() {
    assertThat(render(TreeOptions.DEFAULT))
        .containsOnlyOnce(GONE)
        .contains("NodeHealthy: " + GONE, "Backup: it is late")
        .doesNotContain("WorkersAvailable");
  }

  @Test
  void conditionsThatTheUserAsksForStayWhole() {
    assertThat(render(TreeOptions.DEFAULT.withShowConditions("all")).lines())
        .filteredOn(line -> line.contains(GONE))
        .hasSize(4);
  }

  private static String render(TreeOptions options) {
    ClusterObjects objects =
        ClusterObjects.among(
                Stream.of(CLUSTER, MACHINE)
                    .map(yaml -> (ObjectNode) Manifests.value(yaml, Limits.DEFAULT))
                    .toList())
            .orElseThrow();
    return String.join("\n", ClusterTree.render(objects, options, Instant.EPOCH));
  }
}
