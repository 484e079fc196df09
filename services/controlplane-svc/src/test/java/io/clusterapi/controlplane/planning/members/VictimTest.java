package io.clusterapi.controlplane.planning.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which outdated Machine a rollout deletes first. */
class VictimTest {
  /** Any other choice would wait for ever until that member is healthy. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aBrokenEtcdMemberGoesFirstAlthoughItsPodsRun(int index) {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    List<String> old = List.copyOf(cluster.machines.keySet());
    cluster.corrupt.add(old.get(index));

    cluster.change(spec -> {
      spec.version = "v1.35.4";
      spec.rollout =
          Mapper.value(
              Mapper.valueToTree(
                  Map.of("strategy", Map.of("rollingUpdate", Map.of("maxSurge", 0)))),
              KubeadmControlPlaneSpec.Rollout.class);
    });
    cluster.play();

    assertThat(cluster.done)
        .filteredOn(step -> step.startsWith("terminate "))
        .hasSize(3)
        .startsWith("terminate " + old.get(index));
  }
}
