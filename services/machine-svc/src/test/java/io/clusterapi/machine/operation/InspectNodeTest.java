package io.clusterapi.machine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.node.NodeObservation;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InspectNodeTest {
  private static final Instant NOW = Instant.parse("2026-01-01T01:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "False, 2026-01-01T00:55:00Z, true",
    "False, 2026-01-01T00:55:01Z, false",
    "True, 2026-01-01T00:00:00Z, false",
    "Unknown, 2026-01-01T00:00:00Z, false"
  })
  void aNodeIsSickAsLongAsTheCheckSays(String status, String since, boolean sick)
      throws IOException {
    JsonNode request =
        request(
            "UnhealthyNode", "[{\"type\":\"Ready\",\"status\":\"False\",\"timeoutSeconds\":300}]");
    assertThat(InspectNode.isUnhealthy(request, node(status, since), NOW)).isEqualTo(sick);
  }

  @Test
  void aNodeThatIsThereIsNeitherDeletedNorLate() throws IOException {
    Optional<NodeObservation> node = node("True", "2026-01-01T00:00:00Z");
    for (String reason : new String[] {"NodeDeleted", "NodeStartupTimeout"}) {
      assertThat(InspectNode.isUnhealthy(request(reason, "[]"), node, NOW)).isFalse();
      assertThat(InspectNode.isUnhealthy(request(reason, "[]"), Optional.empty(), NOW)).isTrue();
    }
  }

  private static JsonNode request(String reason, String conditions) throws IOException {
    return Mapper.json()
        .readTree("{\"reason\":\"" + reason + "\",\"conditions\":" + conditions + "}");
  }

  private static Optional<NodeObservation> node(String status, String since) {
    return Optional.of(
        NodeObservation.of(
            new NodeBuilder()
                .withNewMetadata()
                .withName("n")
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(status)
                .withLastTransitionTime(since)
                .endCondition()
                .withNewNodeInfo()
                .endNodeInfo()
                .endStatus()
                .build()));
  }
}
