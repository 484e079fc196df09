package io.clusterapi.clusterctl.clusterupgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddOnsTest {
  @Test
  void aPodThatCannotPullItsImageIsNamedWithItsNodeAndItsReason() throws Exception {
    JsonNode starting =
        pod("a", "containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]");
    JsonNode stuck =
        pod(
            "b",
            "containerStatuses: [{state: {waiting: {reason: ImagePullBackOff, message: Back-off pulling image}}}]");

    assertThat(AddOns.stuckPod(List.of(starting))).isEmpty();
    assertThat(AddOns.stuckPod(List.of(starting, stuck)))
        .contains("Pod b on Node n1: ImagePullBackOff: Back-off pulling image");
  }

  @Test
  void aPodThatFitsNoNodeIsNamed() throws Exception {
    JsonNode pod =
        new YAMLMapper()
            .readTree(
                """
                metadata: {name: c}
                status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}
                """);

    assertThat(AddOns.stuckPod(List.of(pod))).contains("Pod c: Unschedulable");
  }

  private static JsonNode pod(String name, String status) throws Exception {
    return new YAMLMapper()
        .readTree(
            "{metadata: {name: %s}, spec: {nodeName: n1}, status: {%s}}".formatted(name, status));
  }
}
