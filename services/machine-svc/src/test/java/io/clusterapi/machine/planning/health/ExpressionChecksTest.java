package io.clusterapi.machine.planning.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.health.ConditionFacts.Fact;
import io.clusterapi.machine.planning.set.RemediationTest;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachineHealthCheck;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionChecksTest {
  private static final String NO_REMEDIATION =
      ",\"remediation\":{\"triggerIf\":{\"unhealthyLessThanOrEqualTo\":0}}";

  private final World world = new World();
  private List<String> original;
  private String first;

  @BeforeEach
  void twoWorkers() {
    world.cluster.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.cluster(null, DeletionStage.NONE, true);
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    original = names();
    first = original.getFirst();
  }

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aMachineIsReplacedWhenItsConditionHasLastedLongEnough() {
    apply("node.has_condition_since('Deadlock', 'True', 'Hung', '5m')", "");
    reportDeadlock(Map.of("Deadlock", "Hung"));

    assertThat(world.cluster.reconcile().nextWake()).contains(world.cluster.now().plusSeconds(300));
    pass(Duration.ofSeconds(299));
    assertThat(names()).isEqualTo(original);
    pass(Duration.ofSeconds(1));
    assertThat(names()).hasSize(2).doesNotContain(first).contains(original.get(1));
  }

  @Test
  void anotherReasonOrAnExceptionKeepsTheMachine() {
    apply(
        "node.has_condition('Deadlock', 'True', 'Hung') || (node.has_condition('Deadlock', 'True')"
            + " && !machine.has_condition('InfrastructureReady', 'True'))",
        "");
    reportDeadlock(Map.of("Deadlock", "Other"));

    assertThat(names()).isEqualTo(original);
    assertThat(check().getStatus().currentHealthy).isEqualTo(2);
  }

  @Test
  void aNodeThatHasRecoveredUnnoticedKeepsItsMachine() {
    apply("node.has_condition_since('Deadlock', 'True', '1m')", "");
    reportDeadlock(Map.of());
    world.nodeConditions = "{\"Deadlock\":{\"status\":\"False\"}}";

    pass(Duration.ofMinutes(2));

    assertThat(names()).isEqualTo(original);
    assertThat(Conditions.isTrue(conditions(), "HealthCheckSucceeded")).isTrue();
  }

  @Test
  void theLackOfAConditionMarksMachinesThatWereHealthy() {
    apply("node.has_condition('Deadlock', 'True')", NO_REMEDIATION);
    assertThat(check().getStatus().currentHealthy).isEqualTo(2);

    apply("!node.has_condition('Attested', 'True')", NO_REMEDIATION);

    assertThat(check().getStatus().currentHealthy).isZero();
    assertThat(Conditions.reason(conditions(), "HealthCheckSucceeded"))
        .isEqualTo("UnhealthyMachine");
    assertThat(Conditions.message(conditions(), "HealthCheckSucceeded")).contains("* it is broken");
  }

  @Test
  void aMarkStaysIfOnlyTheMarkTurnsTheExpressionFalse() {
    apply("machine.has_condition('Ready', 'True')", NO_REMEDIATION);

    assertThat(Conditions.isFalse(conditions(), "HealthCheckSucceeded")).isTrue();
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aMarkGoesWhenTheNodeRecovers() {
    apply("node.has_condition('Deadlock', 'True')", NO_REMEDIATION);
    reportDeadlock(Map.of());
    assertThat(Conditions.isFalse(conditions(), "HealthCheckSucceeded")).isTrue();

    world.nodeReady(first, true);
    world.settle();

    assertThat(Conditions.isTrue(conditions(), "HealthCheckSucceeded")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.has_condition('Deadlock', 'True') && 1 / 0 == 0",
        "node.has_condition('Deadlock', 'True') && (lists.range(999).all(a, lists.range(999).all(b, true)) || true)",
        "node.has_condition('Deadlock', 'True') && !node.has_condition('Deadlock', 'True', 'Planned')",
        "node.has_condition('Deadlock', 'True') && !node.has_condition('Deadlock', 'Tr' + 'u')",
        "node.no_such_method()"
      })
  void anExpressionWithoutAResultMarksNothingAndIsReported(String expression) {
    apply(expression, "");
    // Release 0.7 publishes no reasons.
    reportDeadlock(null);
    pass(Duration.ofHours(1));

    assertThat(names()).isEqualTo(original);
    assertThat(Conditions.isFalse(conditions(), "HealthCheckSucceeded")).isFalse();
    assertThat(check().getStatus().currentHealthy).isLessThan(2);
    List<Condition> reported = check().getStatus().conditions;
    assertThat(Conditions.reason(reported, "ExpressionsEvaluated")).isEqualTo("ExpressionFailed");
    assertThat(Conditions.message(reported, "ExpressionsEvaluated"))
        .contains(first, "spec.checks.unhealthyExpressions[0]");
  }

  @Test
  void anExpressionAboutTheNodeIsFalseWithoutANode() {
    ConditionFacts joining = new ConditionFacts(_ -> Optional.empty(), Optional.empty());

    assertThat(checks("!node.has_condition('Ready', 'True')").judge(joining).messages()).isEmpty();
    assertThat(checks("!machine.has_condition('A', 'True')").judge(joining).messages()).hasSize(1);
  }

  @Test
  void manyMachinesFitIntoTheBudget() {
    ExpressionChecks checks = checks("!node.has_condition_since('Ready', 'True', '1h')");

    for (int age = 0; age < 20_000; age++) {
      Instant since = world.cluster.now().minusSeconds(age);
      Fact ready = new Fact("True", Optional.of(""), Optional.of(since));
      ExpressionChecks.Verdict verdict =
          checks.judge(
              new ConditionFacts(_ -> Optional.empty(), Optional.of(_ -> Optional.of(ready))));

      assertThat(verdict.problem()).isEmpty();
      assertThat(verdict.messages().isEmpty()).isEqualTo(age >= 3600);
    }
  }

  private ExpressionChecks checks(String expression) {
    return new ExpressionChecks(declare(expression, "").getSpec(), world.cluster.now());
  }

  private static MachineHealthCheck declare(String expression, String more) {
    return RemediationTest.check(
        """
        "checks":{"unhealthyExpressions":[{"expression":"%s","message":"it is broken"}]}%s
        """
            .formatted(expression, more));
  }

  private void apply(String expression, String more) {
    world.cluster.put(declare(expression, more));
    world.settle();
  }

  private void reportDeadlock(Map<String, String> reasons) {
    world.nodeConditions =
        """
        {"Deadlock":{"status":"True","reason":"%s","since":"%s"}}
        """
            .formatted(reasons == null ? "" : reasons.get("Deadlock"), world.cluster.now());
    world.publish(
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-" + first, "uid-node-" + first, null))
            .setProviderId("aws:///" + first)
            .setReady(ConditionStatus.TRUE)
            .setConditions(Map.of("Deadlock", "True"))
            .setConditionsSince(Map.of("Deadlock", world.cluster.now()))
            .setConditionReasons(reasons)
            .build());
    world.settle();
  }

  private void pass(Duration time) {
    world.cluster.advance(time);
    world.settle();
  }

  private MachineHealthCheck check() {
    return world.cluster.get(MachineHealthCheck.class, "mhc");
  }

  private List<Condition> conditions() {
    return world.machine(first).getStatus().conditions;
  }

  private List<String> names() {
    return world.machines().stream().map(one -> one.getMetadata().getName()).sorted().toList();
  }
}
