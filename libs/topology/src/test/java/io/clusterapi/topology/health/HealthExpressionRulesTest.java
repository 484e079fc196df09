package io.clusterapi.topology.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthExpressionRulesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "machine.has_condition_since('Ready', 'False', '5m')",
        "node.has_condition_since('Ready', 'Unknown', 'Lost', '1h30m') && !node.has_condition('Busy', 'True')",
        "['A', 'B'].exists(kind, node.has_condition(kind, 'True', 'Why'))",
        "[machine, node].all(one, one.has_condition('Ready', 'False'))"
      })
  void upstreamsFormsAreAccepted(String expression) {
    assertThat(problems(expression)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "node.has_condition('Ready', | mismatched input",
        "pod.has_condition('Ready', 'False') | undeclared reference to 'pod'",
        "node.status.ready | does not support field selection",
        "node.has_condition('Ready') | no matching overload",
        "'yes' | is not a bool",
        "false && node.has_condition('Ready', 'false') | must be True, False or Unknown",
        "false && node.has_condition_since('Ready', 'False', '1d') | without days",
        "node.has_condition_since('Ready', 'False', 'KubeletNotReady') | must be a duration",
        "node.has_condition('Ready', 'False') && 1 / 0 == 1 | by zero",
        "lists.range(999).all(a, lists.range(999).all(b, true)) | is too expensive to evaluate"
      })
  void aMistakeIsNamed(String expression, String message) {
    assertThat(problems(expression)).singleElement().asString().contains(message);
  }

  @Test
  void onlyNewExpressionsOfClassesAndTopologiesAreChecked() {
    String groups =
        """
        {controlPlane: {healthCheck: {checks: {unhealthyExpressions: [{expression: a}]}}},
         workers: {machineDeployments: [{}, {healthCheck: {checks: {unhealthyExpressions: [{expression: %s}]}}}]}}
        """;
    JsonNode stored = yaml("{kind: ClusterClass, spec: " + groups.formatted("b") + "}");
    JsonNode edited = yaml("{kind: ClusterClass, spec: " + groups.formatted("c") + "}");
    JsonNode cluster = yaml("{kind: Cluster, spec: {topology: " + groups.formatted("a") + "}}");

    assertThat(HealthExpressionRules.findAdded(edited, Optional.of(stored)))
        .containsOnlyKeys(
            "spec.workers.machineDeployments[1].healthCheck.checks.unhealthyExpressions[0].expression");
    assertThat(HealthExpressionRules.findAdded(cluster, Optional.empty()))
        .containsOnlyKeys(
            "spec.topology.controlPlane.healthCheck.checks.unhealthyExpressions[0].expression");
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }

  private static List<String> problems(String expression) {
    return HealthExpressionRules.problems(Map.of("field", expression)).stream()
        .map(FieldError::detail)
        .toList();
  }
}
