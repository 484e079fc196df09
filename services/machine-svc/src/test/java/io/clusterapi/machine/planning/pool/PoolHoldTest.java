package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Groups;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolHoldTest {
  private final PoolWorld cloud = new PoolWorld(3);

  @BeforeEach
  void governed() {
    tell(ClusterRollout.IDLE);
  }

  @Test
  void aHeldVersionReachesNoInstanceAndItsRolloutIsOneChange() {
    cloud.edit(pool -> {
      pool.getSpec().template.spec.version = "v1.35.0";
      pool.getSpec().replicas = 4;
    });
    cloud.settle();
    assertThat(versions()).hasSize(4).containsOnly("v1.34.0");
    assertThat(cloud.condition("RollingOut").getReason()).isEqualTo("RolloutHeld");
    String target = report().target();

    cloud.world.publish(Permits.record(cloud.world.cluster, Permits.open(cloud.pool())));
    cloud.settle(
        new Random(2),
        () -> {
          assertThat(report().target()).isEqualTo(target);
          assertThat(report().pending() || !versions().contains("v1.34.0")).isTrue();
        });
    assertThat(versions()).hasSize(4).containsOnly("v1.35.0");
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @Test
  void aRotationReplacesInstancesWithTheVersionThatRunsWhileTheEditStaysHeld() {
    cloud.edit(pool -> pool.getSpec().template.spec.version = "v1.35.0");
    cloud.settle();
    RolloutReport edit = report();
    cloud.world.publish(cloud.world.rotateCredentials("r1"));
    cloud.settle();
    assertThat(cloud.started).isEqualTo(3);
    assertThat(report().withRotation(null)).isEqualTo(edit);

    tell(Permits.rotation(cloud.pool()));

    assertThat(cloud.started).isEqualTo(6);
    assertThat(versions()).hasSize(3).containsOnly("v1.34.0");
    assertThat(report()).isEqualTo(edit);
    assertThat(cloud.request().getMeta().getAnnotations()).containsEntry(PoolSettings.RELEASED, "");
  }

  @Test
  void aHeldSecretReachesNoInstanceUntilItsPermit() {
    cloud.edit(pool -> {
      pool.getSpec().template.spec.bootstrap.configRef = null;
      pool.getSpec().template.spec.bootstrap.dataSecretName = "mine";
      pool.getSpec().replicas = 4;
    });
    cloud.render("renewed", "first");
    cloud.settle();

    assertThat(cloud.started).isEqualTo(4);
    assertThat(cloud.request().getLaunch().getDataSecretName()).isEqualTo("renewed");
    assertThat(cloud.request().getMeta().getAnnotations())
        .containsEntry(PoolBootstrap.FORMER, "KubeadmConfig/mp");
    assertThat(cloud.condition("RollingOut").getMessage()).contains("still need KubeadmConfig mp");
    String target = report().target();

    tell(Permits.open(cloud.pool()));

    assertThat(cloud.started).isEqualTo(8);
    assertThat(cloud.request().getLaunch().getDataSecretName()).isEqualTo("mine");
    assertThat(cloud.request().getMeta().getAnnotations()).doesNotContainKey(PoolBootstrap.FORMER);
    assertThat(report().target()).isEqualTo(target);
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @Test
  void anAutoscalerGoesOnDuringAHold() {
    cloud.edit(
        pool -> Objects.setAnnotation(pool, Groups.REPLICAS_MANAGED_BY_ANNOTATION, "autoscaler"));
    render("second");
    cloud.capacity = 5;
    cloud.settle();

    assertThat(cloud.world.available()).isEqualTo(5);
    assertThat(cloud.started).isEqualTo(5);
    assertThat(report().state()).isEqualTo(State.Held);
  }

  @Test
  void onlyTheBegunReplacementFinishesAfterTheWindow() {
    begin();
    tell(Permits.closed(cloud.pool()));

    cloud.world.nodeReady("i3", true);
    cloud.settle();

    assertThat(cloud.instances).hasSize(3).containsKey("aws:///i3");
    assertThat(cloud.started).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"first, Done", "third, Held"})
  void aRevertOrASecondEditDropsTheBrokenInstanceAndStartsNone(String revision, State state) {
    begin();
    render(revision);

    assertThat(cloud.instances).containsOnlyKeys("aws:///i0", "aws:///i1", "aws:///i2");
    assertThat(report().state()).isEqualTo(state);
  }

  private void begin() {
    render("second");
    assertThat(cloud.started).isEqualTo(3);
    assertThat(cloud.request().getMeta().getAnnotations()).containsEntry(PoolSettings.RELEASED, "");
    cloud.joins = false;
    tell(Permits.open(cloud.pool()));
    assertThat(cloud.instances).hasSize(4);
    assertThat(cloud.request().getMeta().getAnnotations())
        .containsEntry(PoolSettings.RELEASED, "settings,second");
  }

  private void render(String revision) {
    cloud.render("data-" + revision, revision);
    cloud.settle();
  }

  private void tell(ClusterRollout state) {
    cloud.world.publish(Permits.record(cloud.world.cluster, state));
    cloud.settle();
  }

  private RolloutReport report() {
    return Permits.report(cloud.pool());
  }

  private List<String> versions() {
    return cloud.instances.values().stream().map(PoolInstance::getVersion).toList();
  }
}
