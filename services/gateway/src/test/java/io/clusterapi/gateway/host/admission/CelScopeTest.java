package io.clusterapi.gateway.host.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.HostAuthorizer;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CelScopeTest {
  private static CelScope scope(int items) {
    ObjectNode request =
        Mapper.json().createObjectNode().put("namespace", "team").putNull("oldObject");
    ObjectNode object = request.putObject("object");
    object.putObject("metadata").put("name", "md-12-3").put("namespace", "team");
    IntStream.range(0, items).forEach(object.putArray("items")::add);
    CelAuthorizer authorizer =
        new CelAuthorizer(
            check ->
                new HostAuthorizer.Decision(
                    check.right().verb().equals("approve")
                        && check.right().resource().equals("clusters"),
                    "asked"),
            new User("alice", "", List.of()),
            new Right("", Groups.CLUSTER, "clusters", "", "team", "demo"),
            "");
    return new CelScope(request, authorizer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "oldObject == null && object != null",
        "object.metadata.namespace == request.namespace",
        "!has(object.metadata.labels) && object.metadata.?labels.?a.orValue('none') == 'none'",
        "object.metadata.name.split('-')[0].upperAscii() == 'MD'",
        "object.metadata.name.find('[0-9]+') == '12' && object.metadata.name.findAll('[0-9]+') == ['12', '3']",
        "object.items.isSorted() && object.items.sum() == 4950 && object.items.max() == 99 && object.items.min() == 0",
        "object.items.indexOf(7) == 7 && object.metadata.name.indexOf('-') == 2",
        "sets.contains(object.items, [1, 2]) && object.items.all(i, v, i == v)",
        "object.items.all(a, object.items.exists_one(b, a == b))",
        "authorizer.requestResource.check('approve').allowed()",
        "!authorizer.group('').resource('secrets').namespace('a').check('approve').allowed()",
        "authorizer.serviceAccount('a', 'b').path('/healthz').check('get').reason() == 'asked'"
      })
  void expressionsHaveKubernetesLibraries(String expression) {
    assertThat(scope(100).holds(expression)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "object.items.all(a, object.items.all(b, object.items.all(c, true))) || true",
        "[object.metadata.name].map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a)"
            + ".map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a).map(a, a+a+a+a+a+a+a+a).size() > 0"
      })
  void aCostlyExpressionEndsAtItsBudget(String expression) {
    assertThatThrownBy(() -> scope(2_000).holds(expression))
        .isInstanceOf(CelScope.Failure.class)
        .hasMessageContaining("it costs too much");
  }

  @Test
  void noExpressionAllocatesAListOfAnySize() {
    assertThatThrownBy(() -> scope(0).holds("lists.range(2000000000).size() > 0"))
        .hasMessageContaining("it costs too much");
  }

  @ParameterizedTest
  @ValueSource(strings = {"matches(%s)", "find(%s) == ''", "findAll(%s) == []"})
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aPatternThatWouldCompileForeverIsRejected(String call) {
    String expression = "object.metadata.name." + call.formatted("r'(?i)[\\x{80}-\\x{FFFF}]'");

    assertThatThrownBy(() -> scope(0).holds(expression))
        .hasMessageContaining("cannot ignore the case");
  }

  @Test
  void aLargeObjectMayBeComparedWithNullAndAskedForAKey() {
    assertThat(scope(100_000).holds("object != null && 'items' in object")).isTrue();
  }

  @Test
  void theAuthorizerAndAllExpressionsOfARequestShareTheLimits() {
    String check = "authorizer.requestResource.check('approve').allowed()";
    CelScope scope = scope(0);

    assertThatThrownBy(() -> scope.holds(String.join(" && ", check, check, check)))
        .hasMessageContaining("for one expression");
    assertThatThrownBy(() -> IntStream.range(0, 15).forEach(i -> scope.holds(check)))
        .hasMessageContaining("for one request");
  }
}
