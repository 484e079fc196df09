package io.clusterapi.controlplane.planning.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.Permits;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControlPlaneChecksTest extends HoldFixture {
  private static final String OLD = "v1.35.3 cp [cp]";

  private Set<String> first;

  @BeforeEach
  void aCheckFails() {
    cluster.reportsAvailability = true;
    declare("v1.35.3", "cp");
    tell(ClusterRollout.IDLE);
    tell(Clearance.NONE);
    first = Set.copyOf(cluster.machines.keySet());
    cluster.table.now = cluster.table.now.plusSeconds(60);
  }

  @Test
  void eachClearanceReplacesOneMachineAndALastOneCompletesTheChange() {
    permit("v1.36.0", "next");
    for (int old = 3; old > 0; old--) {
      assertThat(running()).hasSize(3).filteredOn(OLD::equals).hasSize(old);
      assertThat(rollingOut().getMessage()).contains("WorkloadChecks");
      clear();
    }
    assertThat(running()).hasSize(3).doesNotContain(OLD);
    assertThat(Permits.checkpoint(cluster.controlPlane()).stage()).isEqualTo(Stage.Finished);
    assertThat(report().pending()).isTrue();

    clear();
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @Test
  void aRepairDoesNotLetAHeldUpgradeThrough() {
    permit("v1.36.0", "next");
    repair();
    assertThat(running()).hasSize(3).containsOnly(OLD);
  }

  @Test
  void aRepairProceedsBetweenTwoMachines() {
    permit("v1.35.3", "next");
    clear();
    repair();
    assertThat(cluster.machines.keySet()).hasSize(3).filteredOn(first::contains).hasSize(1);
  }

  @Test
  void certificatesAreRenewedWithoutTheHeldUpgrade() {
    permit("v1.36.0", "next");
    expire();
    assertThat(running()).containsOnly(OLD);
  }

  @Test
  void certificatesAreRenewedBetweenTwoMachines() {
    permit("v1.36.0", "next");
    clear();
    expire();
  }

  @Test
  void aClearanceDoesNotReplaceAPermit() {
    declare("v1.36.0", "next");
    clear();
    assertThat(cluster.machines).containsOnlyKeys(first);
  }

  @Test
  void aRevertNeedsNoClearance() {
    permit("v1.35.3", "next");
    clear();
    permit("v1.35.3", "cp");
    assertThat(running()).hasSize(3).containsOnly(OLD);
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @Test
  void aCorrectionReplacesOnlyTheMachineOfTheFailedChange() {
    Instant start = cluster.table.now;
    permit("v1.35.3", "next");
    clear();
    permit("v1.35.3", "third");
    tell(new Clearance(List.of(), null, start, null));
    assertThat(running()).containsExactlyInAnyOrder(OLD, OLD, "v1.35.3 third [third]");
  }

  private void expire() {
    cluster.table.now = cluster.table.now.plus(Duration.ofDays(360));
    cluster.play();
    assertThat(cluster.machines.keySet()).hasSize(3).doesNotContainAnyElementsOf(first);
  }

  private void repair() {
    String sick = first.stream().filter(cluster.machines::containsKey).findFirst().orElseThrow();
    cluster.sick.add(sick);
    cluster.publishMachines();
    cluster.play();
    assertThat(cluster.machines).doesNotContainKey(sick);
  }

  private void permit(String version, String template) {
    declare(version, template);
    tell(Permits.open(cluster.controlPlane()));
  }

  private void clear() {
    tell(Permits.clear(cluster.controlPlane(), cluster.table.now));
  }

  private void tell(Clearance clearance) {
    cluster.table.see("Cluster", "c1", Permits.record(cluster.table, clearance));
    cluster.play();
  }
}
