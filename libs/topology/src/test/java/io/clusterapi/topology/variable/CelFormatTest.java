package io.clusterapi.topology.variable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CelFormatTest {
  @Test
  void clausesTakeTheValuesInOrder() throws Exception {
    assertThat(evaluate("'%s has %d, or %.1f%% of %s'.format([self, 3, 7.25, [{'a': true}]])"))
        .isEqualTo("$1 has 3, or 7.3% of [{a: true}]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'%s %s'.format([self])", "'%d'.format([self])", "'%'.format([1])"})
  void aClauseWithoutAFittingValueFails(String expression) {
    assertThatThrownBy(() -> evaluate(expression)).isInstanceOf(CelFailure.class);
  }

  @Test
  void multiplyingATextEndsAtTheBudget() {
    String doubling =
        "[self]" + ".map(a, '%s%s%s%s%s%s%s%s'.format([a, a, a, a, a, a, a, a]))".repeat(12);

    assertThatThrownBy(() -> evaluate(doubling)).isInstanceOf(LimitExceeded.class);
  }

  private static Object evaluate(String expression) throws CelFailure {
    return CelExpressions.evaluate(expression, Map.of("self", "$1"), new Budget());
  }
}
