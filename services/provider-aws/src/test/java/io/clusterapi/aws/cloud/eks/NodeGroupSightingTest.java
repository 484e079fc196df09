package io.clusterapi.aws.cloud.eks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.NodeGroupParams.State;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.Update;

class NodeGroupSightingTest {
  private static final NodeGroupParams WANTED =
      new NodeGroupParams(
          "eks",
          "workers",
          "role",
          null,
          new NodeGroupParams.Config(0, 1, 0, false, Map.of(), List.of(), 1, null, false),
          new NodeGroupParams.Release("1.35", null, null, null),
          List.of(),
          Map.of());

  private static Nodegroup group(String status, String version) {
    return Nodegroup.builder()
        .nodegroupName("workers")
        .status(status)
        .version(version)
        .scalingConfig(sizes -> sizes.minSize(0).maxSize(1).desiredSize(0))
        .updateConfig(pace -> pace.maxUnavailable(1).updateStrategy("DEFAULT"))
        .build();
  }

  private static Sighting judge(Nodegroup group, String update, Map<String, String> before) {
    Optional<Update> last =
        Optional.ofNullable(update)
            .map(status ->
                Update.builder()
                    .id("u1")
                    .status(status)
                    .errors(error -> error.errorMessage("a budget forbids it"))
                    .build());
    return new NodeGroupSighting(group, List.of(), List.of(), last)
        .judge(
            new PartWatchRequest(null, "", "", "", "arn", PartPhase.READY, before, "", Map.of(), 0),
            WANTED);
  }

  @Test
  void theNextUpdateWaitsForTheLastOne() {
    assertThat(judge(group("ACTIVE", "1.35"), "Successful", Map.of()).drifted()).isFalse();
    assertThat(judge(group("ACTIVE", "1.34"), "InProgress", Map.of()).drifted()).isFalse();
    assertThat(judge(group("UPDATING", "1.34"), null, Map.of()).drifted()).isFalse();
    assertThat(judge(group("ACTIVE", "1.34"), "Successful", Map.of()).drifted()).isTrue();
    assertThat(judge(group("DEGRADED", "1.34"), null, Map.of()).drifted()).isTrue();
  }

  @Test
  void aFailedUpdateIsShownBeforeItIsTriedAgain() {
    Sighting first = judge(group("ACTIVE", "1.34"), "Failed", Map.of());
    assertThat(first.drifted()).isFalse();
    assertThat(
            PoolParams.read(first.attributes().get(NodeGroupParams.STATE), State.class)
                .orElseThrow()
                .problem())
        .contains("a budget forbids it");
    assertThat(judge(group("ACTIVE", "1.34"), "Failed", first.attributes()).drifted()).isTrue();
  }
}
