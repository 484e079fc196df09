package io.clusterapi.controlplane.planning.addons;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.InitConfiguration;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.FixedPoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** kube-proxy runs beside the Machines that are replaced, and has to follow them. */
class KubeProxySyncTest {
  private final FakeCluster cluster = new FakeCluster(1);

  @Test
  void followsOnceWhenTheLastMachineOfTheOldVersionIsGone() {
    play();
    assertThat(cluster.done).as("it is as init made it").doesNotContain(KubeProxySync.UPDATE);
    String old = cluster.machines.keySet().iterator().next();
    cluster.change(spec -> spec.version = "v1.35.4");
    play();
    assertThat(cluster.done).containsOnlyOnce(KubeProxySync.UPDATE);
    assertThat(cluster.done.indexOf(KubeProxySync.UPDATE))
        .isGreaterThan(cluster.done.indexOf("terminate " + old));
  }

  @ParameterizedTest
  @CsvSource({"addon/coredns, false", "addon, false", "addon/kube-proxy, true"})
  void coreDnsFollowsOnlyIfKubeadmInstalledIt(String skipped, boolean follows) {
    InitConfiguration init = new InitConfiguration();
    init.skipPhases = List.of(skipped);
    cluster.change(spec -> {
      spec.kubeadmConfigSpec = new KubeadmConfigSpec();
      spec.kubeadmConfigSpec.initConfiguration = init;
    });
    play();

    cluster.change(spec -> spec.version = "v1.35.4");
    play();

    assertThat(cluster.done.contains(CoreDnsSync.UPDATE)).isEqualTo(follows);
  }

  @Test
  void isSomebodyElsesBusinessWhileItsUserSaysSo() {
    play();
    annotate(Map.of(Labels.SKIP_KUBE_PROXY, ""));
    cluster.change(spec -> spec.version = "v1.35.4");
    play();
    assertThat(cluster.done).doesNotContain(KubeProxySync.UPDATE);
    annotate(Map.of());
    cluster.table.settle();
    assertThat(begun()).hasSize(1);
    assertThat(begun().getFirst().request()).contains("\"version\":\"v1.35.4\"");
    cluster.table.retrying(begun().getFirst(), "refused by a policy");
    annotate(Map.of(Labels.SKIP_KUBE_PROXY, ""));
    cluster.table.settle();
    assertThat(begun()).as("given up").isEmpty();
  }

  /** It was upgraded by a release that left kube-proxy behind. */
  @Test
  void isLookedAtOnceWhereNobodyKnowsWhatItIs() {
    play();
    cluster.table.forget(cluster.controlPlane(), "kubeProxySynced");
    play();
    assertThat(cluster.done).containsOnlyOnce(KubeProxySync.UPDATE);
  }

  private List<OperationIntent> begun() {
    return cluster.table.operations().values().stream()
        .filter(operation -> operation.type().equals(KubeProxySync.UPDATE))
        .map(OperationState::intent)
        .toList();
  }

  private void annotate(Map<String, String> annotations) {
    KubeadmControlPlane next = Mapper.copy(cluster.controlPlane(), KubeadmControlPlane.class);
    next.getMetadata().setAnnotations(annotations);
    cluster.table.update(next);
  }

  private void play() {
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            () -> {},
            5_000)
        .run(1);
  }
}
