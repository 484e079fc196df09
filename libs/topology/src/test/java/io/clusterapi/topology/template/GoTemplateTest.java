package io.clusterapi.topology.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.limit.Budget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GoTemplateTest {
  private static final JsonNode VARIABLES =
      Manifests.value(
          """
          name: demo
          empty: ""
          count: 3
          big: 1000000
          share: 2.5
          enabled: true
          disabled: false
          zones: [b, a, c]
          tags: {team: x, app: y}
          nested: {list: [{name: one}, {name: two}]}
          builtin: {controlPlane: {version: v1.33.1+build.2}, cluster: {name: demo}}
          """,
          Limits.DEFAULT);

  static List<String> cases() throws IOException {
    try (InputStream in = GoTemplateTest.class.getResourceAsStream("cases.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#") && !line.isBlank())
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void givesWhatGoGives(String line) {
    String[] halves = line.replace('⏎', '\n').split(" => ", 2);
    assertThat(GoTemplate.parse(halves[0]).render(VARIABLES, new Budget()).text())
        .isEqualTo(halves[1]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "{{ .name.x }}|1|.name is a string, so it has no field x",
        "{{ upper .count }}|1|upper expects a string as argument 1, found a number (reading .count)",
        "{{ eq .name 1 }}|1|eq cannot compare a string with a number (reading .name)",
        "{{ replace \"a\" .name }}|1|replace expects 3 arguments, found 2 (reading .name)",
        "{{ .name 1 }}|1|.name is not a function and takes no arguments",
        "{{ fail \"choose one\" }}|1|choose one",
        "{{ div 1 0 }}|1|div cannot divide by 0",
        "{{ index .zones 7 }}|1|index cannot read index 7 of a list of length 3 (reading .zones)",
      })
  void tellsTheLineAndTheVariable(String template, int line, String problem) {
    assertThatThrownBy(() -> GoTemplate.parse(template).render(VARIABLES, new Budget()).text())
        .isInstanceOfSatisfying(
            TemplateFailure.class,
            failure -> {
              assertThat(failure.getMessage()).isEqualTo(problem);
              assertThat(failure.line()).isEqualTo(line);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "{{ now }}|the function now is not available in patches",
        "{{ nosuch 1 }}|there is no function nosuch",
        "{{ if .a }}|{{ if }} has no {{ end }}",
        "{{ end }}|{{ end }} has no matching block",
        "{{ .a|the action {{ is not closed",
        "{{ \"a }}|a quoted string is not closed",
        "{{ template }}|template expects a name in quotes",
        "{{ }}|a value or function is missing",
        "{{ (.a }}|'(' is not closed",
      })
  void isRefusedWhenItIsRead(String template, String problem) {
    assertThatThrownBy(() -> GoTemplate.parse(template)).hasMessage(problem);
  }

  @Test
  void anAbsentValueIsWrittenAsGoWritesItAndReported() {
    GoTemplate.Rendered rendered =
        GoTemplate.parse("{{ .a }}\n{{ printf `%s` .b }}").render(VARIABLES, new Budget());

    assertThat(rendered.text()).isEqualTo("<no value>\n%!s(<nil>)");
    assertThat(rendered.absent())
        .containsExactly(
            new GoTemplate.AbsentValue(1, ".a"),
            new GoTemplate.AbsentValue(2, "an argument of printf (reading .b)"));
  }

  @Test
  void countsTheLinesOfALongTemplate() {
    assertThatThrownBy(() ->
            GoTemplate.parse("a\nb: {{ .name }}\n\nc: {{ .name.x }}\n")
                .render(VARIABLES, new Budget())
                .text())
        .isInstanceOfSatisfying(
            TemplateFailure.class, failure -> assertThat(failure.line()).isEqualTo(4));
  }

  @Test
  void namesTheVariablesItReads() {
    GoTemplate template =
        GoTemplate.parse(
            "{{ .a.b }}{{ range .c }}{{ .inner }}{{ $.d }}{{ end }}{{ eq (len .e) 1 }}");
    assertThat(template.variables()).containsExactly("a", "c", "d", "e");
  }
}
