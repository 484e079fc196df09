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
    return scope(request);
  }

  private static CelScope scope(ObjectNode request) {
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
        .hasMessageContaining("the expression is too expensive to evaluate");
  }

  @Test
  void noExpressionAllocatesAListOfAnySize() {
    assertThatThrownBy(() -> scope(0).holds("lists.range(2000000000).size() > 0"))
        .hasMessageContaining("the expression is too expensive to evaluate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"matches(%s)", "find(%s) != ''", "findAll(%s).size() == 1"})
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aPatternMayIgnoreTheCaseOfAWideRange(String call) throws Exception {
    String expression = "'\\u00e9'." + call.formatted("r'(?i)[\\x{80}-\\x{FFFF}]'");

    assertThat(scope(0).holds(expression)).isTrue();
  }

  @Test
  void aLargeObjectMayBeComparedWithNullAndAskedForAKey() {
    assertThat(scope(100_000).holds("object != null && 'items' in object")).isTrue();
  }

  /** Each of them was within the limits of release 0.7, for an object of about 1.3 MB. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "object == oldObject && object.spec == oldObject.spec",
        "object.spec.items.all(i, i.name.startsWith('item-') && i.size >= 0)",
        "object.spec.items.all(i, i.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))",
        "object.spec.items.all(i, i.name.lowerAscii().split('-')[0] in ['other', 'item'])",
        "object.spec.items.all(i, !(i.name in object.spec.banned))",
        "object.spec.items.exists(i, i.absent == 1 || i.size == 19999)",
        "!object.spec.text.contains('BEGIN RSA PRIVATE KEY')",
        "!object.spec.text.matches('(password|passphrase|secret|token) *[:=] *[A-Za-z0-9]{32}')",
        "object.spec.text.split('\\n').size() > 50000 && object.spec.text.upperAscii() != ''",
        "dyn(object).spec.items.size() == 20000"
      })
  void policiesCanReadLargeObjects(String expression) {
    ObjectNode request = Mapper.json().createObjectNode();
    ObjectNode spec = request.withObject("/object/spec").put("text", "some text\n".repeat(60_000));
    for (int i = 0; i < 20_000; i++) {
      spec.withArray("items").addObject().put("name", "item-" + i).put("size", i);
    }
    IntStream.range(0, 200).forEach(i -> spec.withArray("banned").add("banned-" + i));
    request.set("oldObject", request.get("object").deepCopy());

    assertThat(scope(request).holds(expression)).isTrue();
  }

  @Test
  void theAuthorizerAndAllExpressionsOfARequestShareTheLimits() {
    String check = "authorizer.requestResource.check('approve').allowed()";
    CelScope scope = scope(0);

    assertThatThrownBy(() -> scope.holds(String.join(" && ", check, check, check)))
        .hasMessageContaining("for one expression");
    assertThatThrownBy(() -> IntStream.range(0, 15).forEach(_ -> scope.holds(check)))
        .hasMessageContaining("for one request");
  }
}
