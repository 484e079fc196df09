package io.clusterapi.controlplane.planning.members;

import static io.clusterapi.controlplane.planning.members.RemediationTest.grown;
import static io.clusterapi.controlplane.planning.members.RemediationTest.mark;
import static io.clusterapi.controlplane.planning.members.RemediationTest.newest;
import static io.clusterapi.controlplane.planning.members.RemediationTest.play;
import static io.clusterapi.controlplane.planning.members.RemediationTest.said;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.machines.RemediationData;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The limits of {@code spec.remediation} for replacements that fail too. */
class RemediationRetriesTest {
  @Test
  void aReplacementThatFailsTooIsARetryWithinLimits() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.change(spec -> {
      spec.remediation = new KubeadmControlPlaneSpec.Remediation();
      spec.remediation.maxRetry = 1;
      spec.remediation.retryPeriodSeconds = 600;
      spec.remediation.minHealthyPeriodSeconds = 7200;
    });
    cluster.stuck = true;
    play(cluster);
    mark(cluster, 0);
    play(cluster);
    String second = mark(cluster, 0);
    play(cluster);
    assertThat(cluster.machines).containsOnlyKeys(second);
    assertThat(said(cluster, second).getReason()).isEqualTo("RemediationDeferred");
    assertThat(said(cluster, second).getMessage()).contains("spec.remediation.retryPeriodSeconds");

    cluster.table.now = cluster.table.now.plusSeconds(600);
    play(cluster);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(second);
    String third = mark(cluster, 0);
    assertThat(
            RemediationData.of(cluster.machines.get(third).annotations.get(Labels.REMEDIATION_FOR)))
        .map(RemediationData::retryCount)
        .contains(1);
    cluster.table.now = cluster.table.now.plusSeconds(600);
    play(cluster);
    assertThat(cluster.machines).containsOnlyKeys(third);
    assertThat(said(cluster, third).getReason()).isEqualTo("CannotBeRemediated");
    assertThat(said(cluster, third).getMessage()).contains("spec.remediation.maxRetry is 1");

    // It was never healthy for minHealthyPeriodSeconds, however long it waits.
    cluster.table.now = cluster.table.now.plus(Duration.ofHours(3));
    cluster.publishMachines();
    play(cluster);
    assertThat(cluster.machines).containsOnlyKeys(third);
  }

  @Test
  void aReplacementThatStayedHealthyLongEnoughIsNoRetry() {
    FakeCluster cluster = grown(3);
    String replacement = replaceWithoutRetries(cluster);

    cluster.table.now = cluster.table.now.plus(Duration.ofMinutes(61));
    cluster.sick.add(replacement);
    cluster.publishMachines();
    play(cluster);

    assertThat(cluster.machines).hasSize(3).doesNotContainKey(replacement);
  }

  @Test
  void aCorrectedSpecGetsNewRetries() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.stuck = true;
    play(cluster);
    String replacement = replaceWithoutRetries(cluster);
    mark(cluster, 0);
    play(cluster);
    assertThat(said(cluster, replacement).getReason()).isEqualTo("CannotBeRemediated");

    cluster.change(spec -> spec.machineTemplate.spec.infrastructureRef.name = "corrected");
    play(cluster);

    assertThat(cluster.machines).hasSize(1).doesNotContainKey(replacement);
    assertThat(
            RemediationData.of(newest(cluster, Set.of()).annotations.get(Labels.REMEDIATION_FOR)))
        .map(RemediationData::retryCount)
        .contains(0);
  }

  @Test
  void aCorrectedSpecAlsoGetsNewRetriesInARunningCluster() {
    FakeCluster cluster = grown(3);
    String replacement = replaceWithoutRetries(cluster);
    cluster.dead.add(replacement);
    cluster.markTheDead();
    play(cluster);
    assertThat(said(cluster, replacement).getReason()).isEqualTo("CannotBeRemediated");

    cluster.change(spec -> spec.machineTemplate.spec.infrastructureRef.name = "corrected");
    play(cluster);

    assertThat(cluster.machines).hasSize(3).doesNotContainKey(replacement);
  }

  @Test
  void aFailureAfterAnUpdateInPlaceIsNoRetry() {
    FakeCluster cluster = grown(3);
    String replacement = replaceWithoutRetries(cluster);
    cluster
        .machines
        .get(replacement)
        .annotations
        .put(InPlaceOrder.ANNOTATION, new InPlaceOrder("a1", "v1.35.3", "A.b/cp").text());

    cluster.sick.add(replacement);
    cluster.publishMachines();
    play(cluster);

    assertThat(cluster.machines).hasSize(3).doesNotContainKey(replacement);
  }

  /** Sets maxRetry to 0, and returns the Machine that has replaced the first one. */
  private static String replaceWithoutRetries(FakeCluster cluster) {
    cluster.change(spec -> {
      spec.remediation = new KubeadmControlPlaneSpec.Remediation();
      spec.remediation.maxRetry = 0;
    });
    Set<String> before = Set.copyOf(cluster.machines.keySet());
    mark(cluster, 0);
    play(cluster);
    return newest(cluster, before).name();
  }
}
