package io.clusterapi.controlplane.planning.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.Permits;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControlPlaneHoldTest extends HoldFixture {
  private static final String OLD = "v1.35.3 cp [cp]";

  private Set<String> first;

  @BeforeEach
  void held() {
    declare("v1.35.3", "cp");
    tell(ClusterRollout.IDLE);
    first = Set.copyOf(cluster.machines.keySet());
    cluster.done.clear();
    declare("v1.36.0", "next");
    assertThat(cluster.machines).containsOnlyKeys(first);
  }

  @Test
  void itScalesAndRepairsWithWhatItRuns() {
    cluster.change(spec -> spec.replicas = 5);
    cluster.play();
    String sick = cluster.machines.keySet().iterator().next();
    cluster.sick.add(sick);
    cluster.publishMachines();
    cluster.play();

    assertThat(cluster.machines).hasSize(5).doesNotContainKey(sick);
    assertThat(running()).containsOnly(OLD);
    assertThat(cluster.done).noneMatch(operation -> operation.startsWith("update-"));
    assertThat(report().heldAt()).isEqualTo("v1.35.3");
    assertThat(cluster.controlPlane().getSpec().version).isEqualTo("v1.36.0");
    assertThat(cluster.controlPlane().getStatus().upToDateReplicas).isZero();
    assertThat(rollingOut().getReason()).isEqualTo("RolloutHeld");
  }

  @Test
  void itBeginsOnlyInsideAWindowAndThenFinishes() {
    tell(Permits.closed(cluster.controlPlane()));
    assertThat(cluster.machines).containsOnlyKeys(first);
    assertThat(rollingOut().getMessage()).startsWith("Change x7 waits for Sunday");
    assertThat(cluster.controlPlane().getMetadata().getAnnotations())
        .containsEntry(UsageMarks.RUNNING_TEMPLATE, "cp");
    begin();
    cluster.stuck = false;
    tell(Permits.closed(cluster.controlPlane()));

    assertThat(running()).hasSize(3).containsOnly("v1.36.0 next [next]");
  }

  @Test
  void aRevertRecoversFromAMachineThatNeverJoins() {
    begin();
    tell(Permits.closed(cluster.controlPlane()));
    declare("v1.35.3", "cp");

    assertThat(cluster.machines).containsOnlyKeys(first);
    assertThat(report().returning()).isTrue();
  }

  @Test
  void aSecondEditNeedsItsOwnPermit() {
    begin();
    declare("v1.36.0", "third");

    assertThat(cluster.machines).containsOnlyKeys(first);
    assertThat(report().state()).isEqualTo(State.Held);
  }

  @Test
  void aRestartIsHeld() {
    declare("v1.35.3", "cp");
    assertThat(report().state()).isEqualTo(State.Done);
    cluster.table.now = cluster.table.now.plusSeconds(60);
    cluster.change(spec -> {
      spec.rollout = new KubeadmControlPlaneSpec.Rollout();
      spec.rollout.after = cluster.table.now.toString();
    });
    cluster.play();
    assertThat(cluster.machines).containsOnlyKeys(first);

    tell(Permits.open(cluster.controlPlane()));
    assertThat(cluster.machines.keySet()).hasSize(3).doesNotContainAnyElementsOf(first);
  }

  @Test
  void expiringCertificatesOverrideTheHoldButDoNotLetTheChangeThrough() {
    cluster.table.now = cluster.table.now.plus(Duration.ofDays(360));
    cluster.stuck = true;
    cluster.play();
    assertThat(rollingOut().getMessage()).startsWith("Certificates expire soon");
    assertThat(rollingOut().getAdditionalProperties())
        .containsEntry("cause", Map.of("code", "HoldOverridden"));
    cluster.stuck = false;
    cluster.play();

    assertThat(cluster.machines.keySet()).hasSize(3).doesNotContainAnyElementsOf(first);
    assertThat(running()).containsOnly(OLD);
    assertThat(rollingOut().getReason()).isEqualTo("RolloutHeld");
  }

  private void begin() {
    cluster.stuck = true;
    tell(Permits.open(cluster.controlPlane()));
    assertThat(cluster.machines).hasSize(4);
  }
}
