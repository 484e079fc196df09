package io.clusterapi.controlplane.planning.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.members.SuccessorCheck;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.rollout.ClusterRollout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A held control plane must renew its certificates, but its running spec starts no Machine. */
class FailedRenewalTest extends HoldFixture {
  private static final String VERSION = "v1.35.3";
  private static final String OLD = "v1.35.3 cp [cp]";
  private static final String CORRECTED = "v1.35.3 fixed [fixed]";

  private Set<String> first;

  @BeforeEach
  void held() {
    declare(VERSION, "cp");
    tell(ClusterRollout.IDLE);
    first = Set.copyOf(cluster.machines.keySet());
  }

  @Test
  void aCorrectionOfTheSameVersionPassesTheHold() {
    String failed = failRenewal();
    pass(Duration.ofMinutes(5));
    assertThat(rollingOut().getReason()).isEqualTo("RenewalFailed");

    declare(VERSION, "fixed");
    assertThat(cluster.machines).hasSize(4).doesNotContainKey(failed);
    cluster.stuck = false;
    cluster.play();

    assertThat(running()).hasSize(3).containsOnly(CORRECTED);
    assertThat(rollingOut().getStatus()).isEqualTo("False");
  }

  @Test
  void anEditThatCameBeforeTheRenewalPassesToo() {
    declare(VERSION, "fixed");
    failRenewal();
    assertThat(cluster.table.wakes.values()).contains(cluster.table.now.plusSeconds(300));

    pass(Duration.ofMinutes(5));
    cluster.stuck = false;
    cluster.play();

    assertThat(running()).hasSize(3).containsOnly(CORRECTED);
  }

  @Test
  void withoutSurgeTheProvidersAnswerIsTheEvidence() {
    cluster.change(spec ->
        spec.rollout =
            Mapper.value(
                Mapper.valueToTree(
                    Map.of("strategy", Map.of("rollingUpdate", Map.of("maxSurge", 0)))),
                KubeadmControlPlaneSpec.Rollout.class));
    cluster.stalled.add(SuccessorCheck.AWAIT);
    pass(Duration.ofDays(360));
    cluster.table.retrying(successorCheck().intent(), "ami-1 is gone");
    cluster.play();
    pass(Duration.ofMinutes(5));

    declare(VERSION, "fixed");
    assertThat(successorCheck().intent().request()).contains("fixed");
    cluster.stalled.clear();
    cluster.play();

    assertThat(running()).hasSize(3).containsOnly(CORRECTED);
  }

  @Test
  void aBriefFailureLetsNoEditThrough() {
    declare(VERSION, "fixed");
    String failed = failRenewal();
    pass(Duration.ofMinutes(4));
    cluster.rejected.remove(failed);
    cluster.publishMachines();
    pass(Duration.ofHours(1));

    cluster.stuck = false;
    cluster.play();

    assertThat(cluster.machines.keySet()).contains(failed).doesNotContainAnyElementsOf(first);
    assertThat(running()).containsOnly(OLD);
  }

  @Test
  void anUpgradeStaysHeld() {
    String failed = failRenewal();
    pass(Duration.ofMinutes(5));

    declare("v1.36.0", "fixed");

    assertThat(cluster.machines).containsKey(failed);
    assertThat(running()).containsOnly(OLD);
  }

  @Test
  void onlyTheMachinesThatExpireAreReplaced() {
    String lasting = first.iterator().next();
    cluster.certificates.put(lasting, cluster.table.now.plus(Duration.ofDays(700)));
    failRenewal();
    pass(Duration.ofMinutes(5));

    declare(VERSION, "fixed");
    cluster.stuck = false;
    cluster.play();

    assertThat(cluster.machines).containsKey(lasting);
    assertThat(running()).containsExactlyInAnyOrder(OLD, CORRECTED, CORRECTED);
    assertThat(rollingOut().getReason()).isEqualTo("RolloutHeld");
  }

  /** Returns the name of the renewal's Machine. */
  private String failRenewal() {
    cluster.stuck = true;
    pass(Duration.ofDays(360));
    List<String> added =
        cluster.machines.keySet().stream().filter(name -> !first.contains(name)).toList();
    assertThat(added).hasSize(1);
    cluster.rejected.addAll(added);
    cluster.publishMachines();
    cluster.play();
    return added.getFirst();
  }

  private void pass(Duration time) {
    cluster.table.now = cluster.table.now.plus(time);
    cluster.play();
  }

  private OperationState successorCheck() {
    return cluster.table.operations().values().stream()
        .filter(operation -> operation.type().equals(SuccessorCheck.AWAIT))
        .findFirst()
        .orElseThrow();
  }
}
