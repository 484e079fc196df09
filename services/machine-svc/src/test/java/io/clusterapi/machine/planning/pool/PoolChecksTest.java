package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Groups;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolChecksTest {
  private static final String OLD = "v1.34.0";
  private static final String NEW = "v1.34.1";
  private static final String NEXT = "v1.34.2";

  private final PoolWorld cloud = new PoolWorld(3);

  @BeforeEach
  void aCheckFails() {
    cloud.world.publish(Permits.record(cloud.world.cluster, ClusterRollout.IDLE));
    cloud.settle();
    tell(Clearance.NONE);
    cloud.world.cluster.advance(Duration.ofSeconds(10));
  }

  @Test
  void eachClearanceReplacesOneInstanceAndALastOneCompletesTheChange() {
    permit(NEW);
    for (int old = 3; old > 0; old--) {
      assertThat(versions()).hasSize(3).filteredOn(OLD::equals).hasSize(old);
      clear();
    }
    assertThat(versions()).containsExactly(NEW, NEW, NEW);
    assertThat(Permits.report(cloud.pool()).pending()).isTrue();

    clear();
    assertThat(Permits.report(cloud.pool()).state()).isEqualTo(State.Done);
  }

  @Test
  void anAutoscalerProceedsBetweenTwoInstances() {
    cloud.edit(
        pool -> Objects.setAnnotation(pool, Groups.REPLICAS_MANAGED_BY_ANNOTATION, "autoscaler"));
    permit(NEW);
    clear();
    cloud.capacity = 5;
    cloud.settle();

    assertThat(versions()).containsExactly(OLD, OLD, NEW, NEW, NEW);
    assertThat(Permits.checkpoint(cloud.pool()).stage()).isEqualTo(Stage.Ready);
  }

  @Test
  void aRevertNeedsNoClearance() {
    permit(NEW);
    clear();
    permit(OLD);
    assertThat(versions()).containsExactly(OLD, OLD, OLD);
  }

  @Test
  void aCorrectionReplacesOnlyTheInstanceOfTheFailedChange() {
    Instant start = cloud.world.cluster.now();
    permit(NEW);
    clear();
    cloud.world.cluster.advance(Duration.ofSeconds(10));
    permit(NEXT);
    assertThat(versions()).containsExactly(OLD, OLD, NEW);

    tell(new Clearance(List.of(), null, start, null));
    assertThat(versions()).containsExactly(OLD, OLD, NEXT);
  }

  private void permit(String version) {
    cloud.edit(pool -> pool.getSpec().template.spec.version = version);
    cloud.settle();
    cloud.world.publish(Permits.record(cloud.world.cluster, Permits.open(cloud.pool())));
    cloud.settle();
  }

  private void clear() {
    tell(Permits.clear(cloud.pool(), cloud.world.cluster.now()));
  }

  private void tell(Clearance clearance) {
    cloud.world.publish(Permits.record(cloud.world.cluster, clearance));
    cloud.settle();
  }

  private List<String> versions() {
    return cloud.instances.values().stream().map(PoolInstance::getVersion).sorted().toList();
  }
}
