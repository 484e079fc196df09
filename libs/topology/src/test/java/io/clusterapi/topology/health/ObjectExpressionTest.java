package io.clusterapi.topology.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectExpressionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "object.status.phase ==",
        "self.status.ready",
        "size(object.status)",
        "object.status.isReady()",
        "object.?status.?phase.orValue('') != 'Failed'",
        "object.?status.ceph.?health.orValue('') != 'HEALTH_ERR'",
        "object.metadata.name.matches('(')",
        "duration(object.status.lag) < duration('5 minutes')"
      })
  void aWrongExpressionIsRejectedWithItsField(String expression) {
    assertThat(problems(expression))
        .singleElement()
        .asString()
        .contains("spec.rules[0].expression", "must be a CEL expression");
  }

  @Test
  void loopsThatCostTooMuchForAnyObjectAreRejected() {
    String loops = "%1$s.all(a, %1$s.all(b, %1$s.all(c, %1$s.all(d, a == d))))";
    assertThat(problems(loops.formatted(Collections.nCopies(100, 1))))
        .singleElement()
        .asString()
        .contains("is too expensive to evaluate");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "object.status.ready",
        "object.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')",
        "object.metadata.name.matches('^web-[0-9]+$')"
      })
  void anExpressionMayReadAnyField(String expression) {
    assertThat(problems(expression)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {".?status.phase", ".status.?phase", ".?status[?'phase']", "[?'status'][?'phase']"})
  void anAdmittedOptionalPathYieldsItsValue(String path) throws CelFailure {
    String expression = "object" + path + ".orValue('') == 'Ready'";
    ObjectNode object = Mapper.json().createObjectNode();
    object.putObject("status").put("phase", "Ready");

    assertThat(problems(expression)).isEmpty();
    assertThat(ObjectExpression.compile(expression).test(object, new Budget(1_000_000, "a test")))
        .isTrue();
  }

  private static List<FieldError> problems(String expression) {
    ObjectNode check = Mapper.json().createObjectNode().put("kind", "WorkloadCheck");
    check.withArray("/spec/rules").addObject().put("expression", expression);
    return ObjectExpression.problems(check);
  }
}
