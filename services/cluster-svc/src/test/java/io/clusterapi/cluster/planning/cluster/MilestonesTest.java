package io.clusterapi.cluster.planning.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterLifecycle.Milestone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MilestonesTest {
  private static final String OLD = "v1.34.6";
  private static final String NEW = "v1.35.3";
  private static final String BOTH = " " + OLD + " " + NEW;

  private final ClusterWorld world = new ClusterWorld();
  private Instant newest = Instant.MIN;
  private int machines = 3;

  @BeforeEach
  void becomeAvailable() {
    world.cluster.letWordsWait();
    world.create();
    world.infrastructure(true, "lb.example.org");
    world.link(true, world.cluster.now());
    plane(OLD, OLD, false);
    workers(OLD);
    assertThat(news()).containsExactly("ClusterAvailable");
    world.cluster.advance(Duration.ofHours(1));
  }

  @Test
  void anUpgradeBeginsWithItsRolloutAndEndsWithItsWorkers() {
    plane(NEW, OLD, false);
    assertThat(news()).isEmpty();
    plane(NEW, OLD, true);
    assertThat(news()).containsExactly("UpgradeStarted" + BOTH);
    plane(NEW, NEW, false);
    assertThat(news()).containsExactly("ControlPlaneUpgraded" + BOTH);
    workers(NEW);
    assertThat(news()).containsExactly("UpgradeCompleted" + BOTH);
    plane(NEW, NEW, true);
    assertThat(news()).as("a rollout without a version").isEmpty();
    plane(OLD, NEW, true);
    assertThat(news()).as("a held downgrade").isEmpty();
  }

  @Test
  void anUpgradeThatTheServiceMissedHasAllItsMilestones() {
    plane(NEW, NEW, false);
    workers(NEW);
    world.cluster.advance(Duration.ofHours(-2));
    assertThat(news())
        .containsExactly(
            "UpgradeStarted" + BOTH, "ControlPlaneUpgraded" + BOTH, "UpgradeCompleted" + BOTH);
  }

  @Test
  void anUpgradeThatIsTakenBackIsAbandoned() {
    plane(NEW, OLD, true);
    news();
    plane(OLD, OLD, false);
    assertThat(news()).containsExactly("UpgradeAbandoned" + BOTH);
    plane(NEW, OLD, true);
    assertThat(news()).containsExactly("UpgradeStarted" + BOTH);
  }

  @Test
  void aStepBackAfterACompletedUpgradeIsAnnouncedOnce() {
    plane(NEW, NEW, false);
    workers(NEW);
    news();
    plane(OLD, OLD, false);
    assertThat(news()).containsExactly("UpgradeAbandoned" + BOTH);
    assertThat(news()).isEmpty();
  }

  @Test
  void missingWorkersAreALossOnlyIfOneHasStoppedServing() {
    wantThreeWorkers(2);
    assertThat(news()).isEmpty();
    wantThreeWorkers(1);
    assertThat(news()).containsExactly("ClusterUnavailable");
  }

  private void wantThreeWorkers(int available) {
    world.cluster.publish(
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setWorkers(ReplicaCounts.newBuilder().setDesired(3).setAvailable(available).build())
            .setConditions(
                List.of(
                    Condition.newBuilder(condition("WorkersAvailable", false, ""))
                        .setReason("NotAvailable")
                        .build()))
            .build());
  }

  @Test
  void onlyMinorVersionsCountOnEks() {
    machines = 0;
    plane(NEW, "v1.34.0", true);
    assertThat(news()).containsExactly("UpgradeStarted" + BOTH);
    plane(NEW, NEW, false);
    workers("v1.35.1-eks-abc");
    assertThat(news()).containsExactly("ControlPlaneUpgraded" + BOTH, "UpgradeCompleted" + BOTH);
    plane("v1.35.9", "v1.35.9", false);
    assertThat(news()).isEmpty();
  }

  @Test
  void aClusterOfAnOlderReleaseAnnouncesNothingOld() {
    plane(NEW, NEW, false);
    news();
    Cluster stored = Mapper.copy(world.cluster(), Cluster.class);
    stored.getStatus().lifecycle = null;
    world.cluster.put(stored);
    assertThat(world.cluster().getStatus().lifecycle).isNull();

    workers(NEW);
    assertThat(news()).isEmpty();
    assertThat(world.cluster().getStatus().lifecycle.version).isEqualTo(NEW);
  }

  @Test
  void aControlPlaneIsLostAfterAMinuteOrWithItsLastHost() {
    world.controlPlane(true, false);
    assertThat(news()).containsExactly("ClusterUnavailable");
    world.cluster.advance(Duration.ofMinutes(1));
    assertThat(news()).containsExactly("ControlPlaneLost");
    plane(OLD, OLD, false);
    assertThat(news()).containsExactly("ControlPlaneRecovered", "ClusterAvailable");

    world.cluster.publish(
        observed().setLost(true).setConditions(List.of(condition("Available", false, ""))).build());
    assertThat(news()).containsExactly("ControlPlaneLost", "ClusterUnavailable");
  }

  @Test
  void aDeletionIsNoLoss() {
    world.cluster.delete(world.cluster());
    world.noControlPlane();
    assertThat(news()).containsExactly("DeletionStarted");
    world.cluster.advance(Duration.ofHours(1));
    assertThat(news()).isEmpty();
  }

  /** Plans twice, and reads the milestones as the manual says. */
  private List<String> news() {
    world.reconcile();
    world.reconcile();
    assertThat(world.cluster.faults()).isEmpty();
    List<String> news = new ArrayList<>();
    for (Milestone one :
        Objects.requireNonNullElse(
            world.cluster().getStatus().lifecycle.milestones, List.<Milestone>of())) {
      if (Instant.parse(one.at).isAfter(newest)) {
        newest = Instant.parse(one.at);
        news.add(
            one.toVersion == null
                ? one.reason
                : String.join(" ", one.reason, one.fromVersion, one.toVersion));
      }
    }
    return news;
  }

  private void plane(String declared, String running, boolean rolling) {
    world.controlPlane(true, true);
    world.cluster.publish(
        ControlPlaneDesired.newBuilder(world.cluster.view(ControlPlaneDesired.class).orElseThrow())
            .setVersion(declared)
            .build());
    world.cluster.publish(
        observed()
            .setVersion(running)
            .setCounts(new ReplicaCounts(machines, machines, machines, machines, machines))
            .setConditions(
                List.of(condition("Available", true, ""), condition("RollingOut", rolling, "")))
            .build());
  }

  private ControlPlaneObserved.Builder observed() {
    return ControlPlaneObserved.newBuilder(
        world.cluster.view(ControlPlaneObserved.class).orElseThrow());
  }

  private void workers(String version) {
    world.workers(DeletionStage.NONE, 2);
    world.cluster.publish(
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setVersions(Map.of(version, 2))
            .build());
  }

  private static Condition condition(String type, boolean holds, String message) {
    return new Condition(
        type,
        holds ? ConditionStatus.TRUE : ConditionStatus.FALSE,
        type,
        message,
        Instant.EPOCH,
        0L);
  }
}
