package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.check.CheckResult;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.model.operations.WorkloadCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedStageTest {
  private static final Duration SOAK = Duration.ofHours(1);

  private final FleetWorld fleet = new FleetWorld(1, "a1", "b1");
  private final TestCluster canary = fleet.members.get("a1").world.cluster;
  private final WorkloadCheck check =
      ClusterWorld.read(
          """
          {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"WorkloadCheck",
           "metadata":{"name":"web","namespace":"default"},
           "spec":{"clusterSelector":{},"rules":[{"apiVersion":"v1","kind":"Pod","expression":"true"}]}}
          """,
          WorkloadCheck.class);
  private final List<CheckRule> rules = CheckRule.forCluster(Map.of(), List.of(check));

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStageSoaksAgainAfterAFailingOrUnknownCheck(boolean known) {
    canary.put(check);
    observe(List.of());
    fleet.want("v2");
    fleet.pass(SOAK.dividedBy(2));

    observe(List.of(new Finding(rules.getFirst(), known, "Pod a/b")));
    fleet.pass(Duration.ofDays(1));
    assertThat(fleet.touched()).containsExactly("a1");
    assertThat(fleet.progress().message()).contains("WorkloadsHealthy");

    observe(List.of());
    fleet.pass(SOAK.minusSeconds(1));
    assertThat(fleet.touched()).containsExactly("a1");
    fleet.pass(Duration.ofSeconds(1));
    assertThat(fleet.running("v2")).containsExactly("a1", "b1");
  }

  @Test
  void theNextChangeGetsItsPermitWhileTheCheckFails() {
    canary.put(check);
    observe(List.of());
    fleet.want(FleetWorld.BAD);
    observe(List.of(new Finding(rules.getFirst(), true, "Pod a/b")));

    fleet.want("v3");

    assertThat(fleet.members.get("a1").runs).isEqualTo("v3");
    assertThat(fleet.touched()).containsExactly("a1");
  }

  private void observe(List<Finding> findings) {
    canary.notice(
        "uid-a1",
        new CheckResult(rules, findings, canary.now(), findings.isEmpty() ? canary.now() : null));
    fleet.settle();
  }
}
