package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancerPartsTest {
  @Test
  void theTargetGroupsOfALargeFleetHaveDifferentNames() {
    assertThat(IntStream.range(0, 20_000).mapToObj(i -> AwsNames.targetGroup("uid-" + i, "group")))
        .doesNotHaveDuplicates();
  }

  @Test
  void aTargetGroupKeepsTheShortNameOfAnEarlierRelease() throws Exception {
    String fresh = targetGroup(Parts.NONE).parameters();
    String earlier = fresh.replaceFirst("(apiserver-target-[a-z0-9]{5})[a-z0-9]+", "$1");
    assertThat(earlier).isNotEqualTo(fresh);

    assertThat(targetGroup(stored("READY", earlier)).parameters()).isEqualTo(earlier);
    assertThat(targetGroup(stored("INTENDED", earlier)).parameters()).isEqualTo(earlier);
    assertThat(targetGroup(stored("READY", fresh)).parameters()).isEqualTo(fresh);
    assertThat(targetGroup(stored("ABSENT", earlier)).parameters()).isEqualTo(fresh);
  }

  private static Parts stored(String phase, String parameters) {
    String key = PartKinds.KEY_TARGET_GROUP;
    Map<String, String> part =
        Map.of(
            "key", key, "kind", PartKinds.TARGET_GROUP, "phase", phase, "parameters", parameters);
    return Mapper.json().convertValue(Map.of("parts", Map.of(key, part)), Parts.class);
  }

  private static PartSpec targetGroup(Parts known) throws Exception {
    AWSCluster cluster =
        Mapper.json()
            .readValue(
                """
                {"metadata": {"namespace": "default", "name": "demo", "uid": "uid-1"},
                 "spec": {"controlPlaneLoadBalancer": {"loadBalancerType": "nlb"}}}
                """,
                AWSCluster.class);
    AwsTags tags = new AwsTags("demo", "uid-1", Map.of());
    return new BalancerParts(Balancer.of(cluster).getFirst(), cluster, "demo", 6443, 6443, tags)
        .inVpc(known)
        .getFirst();
  }
}
