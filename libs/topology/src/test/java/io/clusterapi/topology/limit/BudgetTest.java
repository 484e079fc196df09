package io.clusterapi.topology.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.Variables;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each costly template or rule ends at a named limit, and real use stays far below the limits. */
class BudgetTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ $s := `-` }}{{ range 40 }}{{ $s = print $s $s }}{{ end }}",
        "{{ $l := list 1 }}{{ range 40 }}{{ $l = concat $l $l }}{{ end }}",
        "{{ $l := list 1 }}{{ range 40 }}{{ $l = list $l $l }}{{ end }}{{ toJson $l }}",
        "{{ $m := dict }}{{ $_ := set $m `self` $m }}{{ $m }}",
        "{{ $m := dict }}{{ range $i := 100 }}{{ $_ := set $m (print $i) (repeat 1000000 `x`) }}{{ end }}",
        "{{ range 10000 }}{{ $_ := repeat 1000000 `x` | sha256sum }}{{ end }}",
        "{{ range 9000000000 }}{{ end }}",
        "{{ range 9000000000 }}x{{ end }}",
        "{{ range 9000000000 }}{{ $_ := semverCompare `>= 1.2` `1.3.0` }}{{ end }}",
        "{{ range 9000000000 }}{{ $_ := printf `%d` 1 }}{{ end }}",
        "{{ range 9000000000 }}{{ $_ := regexMatch `a` `a` }}{{ end }}",
        "{{ define `a` }}{{ template `a` }}{{ end }}{{ template `a` }}",
        "{{ repeat 9223372036854775807 `xx` }}",
        "{{ $s := repeat 100000 `x` }}{{ replace `x` $s $s }}",
        "{{ $s := repeat 100000 `x` }}{{ regexReplaceAll `x` $s $s }}",
        "{{ join (repeat 1000000 `x`) (until 9999) }}",
        "{{ repeat 1000000 \"\\n\" | indent 1000 }}",
        "{{ repeat 1000000 `x` | splitList `` }}",
        "{{ printf (repeat 10000 `%[1]s`) (repeat 1000000 `x`) }}",
        "{{ regexMatch `((a{1000}){1000}){1000}` `a` }}",
        "{{ regexFindAll `a*b|a` (repeat 1000000 `a`) -1 }}",
        "{{ untilStep -9223372036854775807 9223372036854775807 1 }}",
      })
  void aCostlyTemplateEndsAtALimit(String template) {
    assertThatThrownBy(() -> render("\n" + template))
        .isInstanceOfSatisfying(
            TemplateFailure.class, failure -> assertThat(failure.line()).isEqualTo(2))
        .hasMessageContaining("limit");
  }

  @Test
  void longTemplatesStayWithinTheLimits() {
    assertThat(render("{{ range 200000 }}x{{ end }}")).hasSize(200_000);
    assertThat(
            render(
                "{{ $l := list }}{{ range until 2000 }}{{ $l = append $l . }}{{ end }}{{ len $l }}"))
        .isEqualTo("2000");
    assertThat(render("{{ repeat 500000 `x` | b64enc | indent 4 | len }}")).isEqualTo("666672");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lists.range(2000000000).size() > 0",
        "lists.range(2000000000).size() > 0 || true",
        "self.all(a, self.all(b, self.all(c, a != '')))",
        "self.all(a, self.all(b, self.exists(c, 1 / 0 == 1)))",
        "self.all(a, lists.range(50000).distinct().size() > 0)",
        "[self.join()].all(s, s.replace('h', s).replace('h', s).replace('h', s) != '')",
        "[bytes(self.join())].map(b, b + b + b + b + b + b + b + b).map(b, b + b + b + b + b + b + b + b)"
            + ".map(b, b + b + b + b + b + b + b + b).map(b, b + b + b + b + b + b + b + b)"
            + ".map(b, b + b + b + b + b + b + b + b).all(b, size(b) > 0)",
        "self[0].matches('((a{1000}){1000}){1000}')",
      })
  void aCostlyRuleEndsAtALimit(String rule) {
    assertThat(validate(rule, 200))
        .singleElement()
        .asString()
        .contains("spec.topology.variables[hosts].value", "is too expensive to evaluate", "limit");
  }

  @Test
  void aRuleMayQuoteAndReverseAString() {
    assertThat(validate("strings.quote(self[0].reverse()) == '\"0-tsoh\"'", 1)).isEmpty();
  }

  @Test
  void theUsualRuleForUniquenessPassesOn200Items() {
    assertThat(validate("self.all(a, self.exists_one(b, a == b))", 200)).isEmpty();
  }

  private static String render(String template) {
    return GoTemplate.parse(template).render(Mapper.json().createObjectNode(), new Budget()).text();
  }

  private static List<FieldError> validate(String rule, int items) {
    ObjectNode spec = Mapper.json().createObjectNode();
    ObjectNode schema =
        spec.putArray("variables")
            .addObject()
            .put("name", "hosts")
            .withObject("/schema/openAPIV3Schema")
            .put("type", "array");
    schema.putObject("items").put("type", "string");
    schema.putArray("x-kubernetes-validations").addObject().put("rule", rule);
    ObjectNode topology = Mapper.json().createObjectNode();
    ArrayNode hosts =
        topology.putArray("variables").addObject().put("name", "hosts").putArray("value");
    IntStream.range(0, items).forEach(i -> hosts.add("host-" + i));
    return Variables.complete(
        Mapper.value(spec, ClusterClassSpec.class), topology, Optional.empty(), new Budget());
  }
}
