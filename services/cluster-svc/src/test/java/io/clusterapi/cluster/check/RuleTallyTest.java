package io.clusterapi.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.health.ObjectExpression;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleTallyTest {
  private static final Instant NOW = Instant.EPOCH;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          deployments | 0 | true  | spec: {replicas: 2}, status: {availableReplicas: 2}
          deployments | 0 | true  | spec: {replicas: 0}, status: {}
          deployments | 0 | false | spec: {replicas: 2}, status: {availableReplicas: 1}
          deployments | 0 | false | spec: {replicas: 2}
          rook-ceph   | 0 | true  | status: {phase: Ready, ceph: {health: HEALTH_OK}}
          rook-ceph   | 0 | false | status: {phase: Ready, ceph: {health: HEALTH_WARN}}
          rook-ceph   | 0 | false | status: {phase: Progressing}
          rook-ceph   | 0 | false | status: {ceph: {}}
          rook-ceph   | 1 | true  | status: {availableReplicas: 1}
          rook-ceph   | 1 | false | status: {unavailableReplicas: 1}
          longhorn    | 0 | true  | status: {state: attached, robustness: healthy}
          longhorn    | 0 | true  | status: {state: detached, robustness: unknown}
          longhorn    | 0 | false | status: {state: attached, robustness: degraded}
          longhorn    | 0 | false | status: {state: attached, robustness: unknown}
          longhorn    | 0 | false | status: {state: detached, robustness: faulted}
          longhorn    | 0 | false | spec: {}
          longhorn    | 1 | true  | status: {numberReady: 3, desiredNumberScheduled: 3}
          longhorn    | 1 | false | status: {numberReady: 2, desiredNumberScheduled: 3}
          """)
  void theExamplesAreAdmittedAndJudgeTheirObjects(
      String example, int index, boolean passes, String fields) throws Exception {
    ObjectNode check =
        yaml(Files.readString(Path.of("../../examples/workload-checks", example + ".yaml")));
    check.withObject("/metadata").put("namespace", "default");
    Admission.admit(Kinds.of(WorkloadCheck.class), check, Optional.empty(), FieldValidation.STRICT);
    assertThat(ObjectExpression.problems(check)).isEmpty();
    CheckRule rule =
        CheckRule.forCluster(
                Map.of("storage", example), List.of(Mapper.fromTree(check, WorkloadCheck.class)))
            .get(index);
    RuleTally tally = new RuleTally(rule);

    tally.put(object("x", fields), NOW);

    assertThat(tally.find().map(Finding::message))
        .isEqualTo(
            passes
                ? Optional.empty()
                : Optional.of("the expression is false for " + rule.kind() + " a/x"));
  }

  @Test
  void itFollowsItsObjectsAndNamesAFewThatFail() throws CelFailure {
    RuleTally tally = tally("object.ok", 2);
    assertThat(tally.find().orElseThrow().message()).isEqualTo("there is no Pod");
    tally.put(object("p0", "ok: true"), NOW);
    assertThat(tally.find().orElseThrow().message()).contains("minObjects is 2");
    for (int i = 0; i < 5; i++) {
      tally.put(object("p" + i, "ok: false"), NOW);
    }
    assertThat(tally.find().orElseThrow().message()).endsWith("Pod a/p0, a/p1, a/p2 and 2 more");

    for (int i = 0; i < 3; i++) {
      tally.remove(object("p" + i, "ok: false"));
    }
    tally.put(object("p3", "ok: true"), NOW);
    tally.put(object("p4", "ok: true"), NOW);
    assertThat(tally.find()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"int(object.word) > 0", "object[object.word] == 1", "object.word"})
  void anErrorIsUnknownAndQuotesNoValue(String expression) throws CelFailure {
    RuleTally tally = tally(expression, 1);
    tally.put(object("p", "word: hunter2"), NOW);

    Finding finding = tally.find().orElseThrow();
    assertThat(finding.known()).isFalse();
    assertThat(finding.message()).contains("Pod a/p").doesNotContain("hunter2");
  }

  @Test
  void theCostOfOneObjectIsBounded() throws CelFailure {
    RuleTally tally =
        tally("object.items.all(a, object.items.all(b, object.items.all(c, a == c)))", 1);
    tally.put(object("p", "items: " + Collections.nCopies(1000, 1)), NOW);
    assertThat(tally.find().orElseThrow().message())
        .contains("exceeds the evaluation cost limit for Pod a/p");
  }

  @Test
  void theNumberOfObjectsIsBounded() throws CelFailure {
    RuleTally tally = tally("true", 1);
    for (int i = 0; i < CheckRule.MAX_OBJECTS; i++) {
      tally.put(object("p" + i, "ok: true"), NOW);
    }
    assertThat(tally.find()).isEmpty();
    assertThatThrownBy(() -> tally.put(object("more", "ok: true"), NOW))
        .hasMessageContaining("more than 3000 objects");
  }

  @Test
  void theRateOfChangesIsBounded() throws CelFailure {
    RuleTally tally = tally("true", 1);
    ObjectNode pod = object("p", "ok: true");
    for (int second = 0; second < 20_000; second++) {
      tally.put(pod, NOW.plusSeconds(second));
    }
    assertThatThrownBy(() -> Collections.nCopies(20_000, pod).forEach(same -> tally.put(same, NOW)))
        .hasMessageContaining("change too often");
  }

  private static RuleTally tally(String expression, int minObjects) throws CelFailure {
    return new RuleTally(
        new CheckRule(
            "web", 0, "v1", "Pod", "", "", "", minObjects, expression, Duration.ZERO, null));
  }

  private static ObjectNode object(String name, String fields) {
    return yaml("{metadata: {namespace: a, name: %s}, %s}".formatted(name, fields));
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}
