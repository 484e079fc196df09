package io.clusterapi.topology.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.Mapper;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in a template is reported as the user's, with its line, and never as a bug. */
class TemplateMistakesTest {
  private static final List<String> TOKENS =
      List.of("range", "if", "else", "end", "define", "$i", ",", ":=", "(", ")", "|", ".a", "`a`");

  private static final List<String> VERSIONS =
      List.of(
          "1.2.3",
          "1.2.3-01",
          "1.2.3-a..b",
          "1.2.3-.",
          "1.2.3--",
          "1.2.3+.",
          "1.2.3-1",
          "1.2.3-a1",
          "1.2.3-99999999999999999999",
          "1.2.3-a99999999999999999999",
          "01.02.03",
          "999999999.999999999.999999999",
          "99999999999999999999.0.0",
          "x");

  private static final List<Object> SCALARS =
      Arrays.asList(
          null,
          true,
          0L,
          -1L,
          5L,
          Long.MIN_VALUE,
          Long.MAX_VALUE,
          1e308,
          Double.NaN,
          "",
          "a\ud800",
          "%5.2[1]f%[9]d",
          "(?P<a>b)|$1${a");

  /** The first input that caused each unexpected exception. */
  private final Map<String, String> bugs = new TreeMap<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{{ range $i, }}|range expects a second variable after the comma, as in range $i, $item := .list",
        "{{ semverCompare `>=1.2.3-01` `1.2.3` }}|semverCompare expects version constraints with a valid pre-release, such as \">= 1.33.0-rc.1\", found \">=1.2.3-01\"; remove leading zeros and empty parts",
      })
  void aMistakeIsExplainedWithItsLine(String template, String problem) {
    assertThatThrownBy(() ->
            GoTemplate.parse("\n" + template)
                .render(Mapper.json().createObjectNode(), new Budget()))
        .hasMessage(problem)
        .isInstanceOfSatisfying(
            TemplateFailure.class, failure -> assertThat(failure.line()).isEqualTo(2));
  }

  @Test
  void everyActionOfUpToThreeTokensIsParsedOrRejected() {
    List<String> tokens = Stream.concat(Stream.of(""), TOKENS.stream()).toList();
    for (String first : tokens) {
      for (String second : tokens) {
        for (String third : tokens) {
          String action = String.join(" ", "{{", first, second, third, "}}");
          for (String text : List.of(action, "{{ if . }}" + action, action + "{{ end }}")) {
            run("parser", () -> GoTemplate.parse(text), text);
          }
        }
      }
    }
    assertThat(bugs).isEmpty();
  }

  @Test
  void everyTruncatedTemplateIsParsedOrRejected() throws IOException {
    for (String line : GoTemplateTest.cases()) {
      for (int end = 0; end < line.indexOf(" => "); end++) {
        String start = line.substring(0, end);
        run("parser", () -> GoTemplate.parse(start), start);
        run("parser", () -> GoTemplate.parse(start + " }}"), start + " }}");
      }
    }
    assertThat(bugs).isEmpty();
  }

  @Test
  void everyFunctionReturnsOrRejectsItsArguments() {
    Random random = new Random(1);
    for (String name : new TreeSet<>(Functions.names())) {
      for (int round = 0; round < 200; round++) {
        call(name, Stream.generate(() -> anyValue(random)).limit(1 + round % 4).toList());
      }
    }
    assertThat(bugs).isEmpty();
  }

  @Test
  void everyVersionIsComparedOrRejected() {
    for (String version : VERSIONS) {
      call("semver", List.of(version));
      for (String other : VERSIONS) {
        for (String operator : List.of("", ">", "<=", "~", "^", "0.0.0-0 - ")) {
          call("semverCompare", List.of(operator + other, version));
        }
      }
    }
    assertThat(bugs).isEmpty();
  }

  @Test
  void anUnforeseenExceptionOfAFunctionNamesTheLineButNoValue() {
    // No template can create a map with numbers as keys, so no function expects one.
    List<Object> arguments = List.of(new TreeMap<>(Map.of(1, "secret")), "key");

    assertThatThrownBy(() -> Functions.call("get", arguments, 3, new Budget()))
        .hasMessage("get cannot process its arguments (a map, a string); check their values")
        .hasCauseInstanceOf(ClassCastException.class)
        .isInstanceOfSatisfying(
            TemplateFailure.class, failure -> assertThat(failure.line()).isEqualTo(3));
  }

  private static Object anyValue(Random random) {
    return switch (random.nextInt(8)) {
      case 0 -> new ArrayList<>();
      case 1 -> new ArrayList<>(Arrays.asList(anyValue(random), anyValue(random)));
      case 2 -> {
        Map<String, Object> map = new TreeMap<>();
        map.put("", anyValue(random));
        yield map;
      }
      default -> SCALARS.get(random.nextInt(SCALARS.size()));
    };
  }

  private void call(String name, List<Object> arguments) {
    run(name, () -> Functions.call(name, arguments, 1, new Budget()), arguments);
  }

  /** A failure with a cause has the general message, which does not tell the user what to fix. */
  private void run(String name, Runnable step, Object input) {
    try {
      step.run();
    } catch (RuntimeException e) {
      if (!(e instanceof TemplateFailure || e instanceof LimitExceeded) || e.getCause() != null) {
        bugs.putIfAbsent(
            name + " " + (e.getCause() == null ? e : e.getCause()).getClass(), "" + input);
      }
    }
  }
}
