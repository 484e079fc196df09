package io.clusterapi.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each alert fires and stays silent as {@code alerts.yaml} says, by Prometheus' own evaluation. */
class AlertsTest {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Path MONITORING = Rendering.MANIFESTS.resolve("components/monitoring");

  private static final Pattern REGISTRATION =
      Pattern.compile(
          "(Gauge\\.builder|new Series|Counter\\.builder|counter|Timer\\.builder)\\(\\s*\"(capi[.a-z]+)\"");

  /** Texts, matchers, ranges and lists of labels. */
  private static final String NO_METRICS = "\"[^\"]*\"|\\{[^}]*}|\\[[^]]*]|\\b(by|on) \\([^)]*\\)";

  private static final Pattern METRIC = Pattern.compile("\\b[a-z_]\\w*+(?!\\s*\\()");

  /** Prometheus and Micrometer make these. */
  private static final Set<String> BUILT_IN =
      Set.of("up", "process_uptime_seconds", "jvm_memory_used_bytes");

  private final JsonNode rules;
  private final JsonNode dashboard;
  private final JsonNode cases;

  @TempDir Path folder;

  AlertsTest() throws IOException {
    rules = YAML.readTree(MONITORING.resolve("rules.yaml").toFile()).path("spec");
    dashboard = YAML.readTree(MONITORING.resolve("dashboard.json").toFile());
    cases = YAML.readTree(Rendering.MANIFESTS.resolve("src/test/resources/alerts.yaml").toFile());
  }

  @Test
  void eachAlertHasAFiringAndASilentCase() {
    assertThat(cases.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(rules.findValuesAsText("alert"));
    cases.forEachEntry((alert, own) ->
        assertThat(own.findValues("fires").stream().flatMap(JsonNode::valueStream))
            .as(alert)
            .anyMatch(JsonNode::isEmpty)
            .anyMatch(firing -> !firing.isEmpty()));
  }

  @Test
  void eachAlertFiresAsItsCasesSay() throws Exception {
    ObjectNode file = YAML.createObjectNode();
    file.putArray("rule_files").add("rules.yaml");
    for (JsonNode rule : rules.findParents("alert")) {
      cases
          .path(rule.path("alert").asText())
          .forEach(one -> file.withArrayProperty("tests").add(toTest(rule, one)));
      // Otherwise each case would have to repeat them.
      ((ObjectNode) rule).remove(List.of("annotations", "labels"));
    }
    write("rules.yaml", rules);

    promtool("test", write("tests.yaml", file));
  }

  @Test
  void prometheusAcceptsTheAlertsAndTheQueriesOfTheDashboard() throws Exception {
    for (JsonNode panel : dashboard.path("panels")) {
      panel
          .findValuesAsText("expr")
          .forEach(query ->
              rules
                  .<ArrayNode>withArray("/groups/0/rules")
                  .addObject()
                  .put("record", "panel" + panel.path("id"))
                  .put("expr", query));
    }

    promtool("check", write("rules.yaml", rules));
  }

  @Test
  void alertsAndDashboardUseMetricsThatAServiceExports() throws IOException {
    Set<String> exported = new HashSet<>(BUILT_IN);
    for (String modules : List.of("../../libs", "../../services")) {
      try (Stream<Path> files = Files.walk(Rendering.MANIFESTS.resolve(modules))) {
        for (Path file :
            files.filter(one -> one.toString().matches(".*/src/main/.*\\.java")).toList()) {
          String source = Files.readString(file);
          if (source.contains("MeterRegistry")) {
            REGISTRATION
                .matcher(source)
                .results()
                .flatMap(AlertsTest::toNames)
                .forEach(exported::add);
          }
        }
      }
    }

    assertThat(
            Stream.of(rules, dashboard)
                .flatMap(file -> file.findValuesAsText("expr").stream())
                .flatMap(query ->
                    METRIC
                        .matcher(
                            query
                                .replaceAll("\\b(and|or|unless)\\b", "+")
                                .replaceAll(NO_METRICS, " "))
                        .results())
                .map(MatchResult::group))
        .containsAll(BUILT_IN)
        .isSubsetOf(exported);
  }

  private static Stream<String> toNames(MatchResult registration) {
    Stream<String> suffixes =
        switch (registration.group(1)) {
          case "Counter.builder", "counter" -> Stream.of("_total");
          case "Timer.builder" -> Stream.of("_seconds_bucket", "_seconds_count", "_seconds_sum");
          default -> Stream.of("");
        };
    return suffixes.map(suffix -> registration.group(2).replace('.', '_') + suffix);
  }

  private static ObjectNode toTest(JsonNode rule, JsonNode example) {
    ObjectNode test =
        YAML.createObjectNode().put("name", example.path("case").asText()).put("interval", "1m");
    example
        .path("series")
        .forEachEntry((series, values) ->
            test.withArrayProperty("input_series")
                .addObject()
                .put("series", series)
                .put("values", values.asText()));
    example
        .path("fires")
        .forEachEntry((time, firing) -> {
          ObjectNode check = test.withArrayProperty("alert_rule_test").addObject();
          check.put("eval_time", time).set("alertname", rule.path("alert"));
          firing.forEach(labels ->
              check.withArrayProperty("exp_alerts").addObject().set("exp_labels", labels));
        });
    return test;
  }

  private Path write(String name, JsonNode content) throws IOException {
    return Files.writeString(folder.resolve(name), YAML.writeValueAsString(content));
  }

  private static void promtool(String command, Path file) throws IOException, InterruptedException {
    Rendering.assumeOnPath("promtool");
    Process process =
        new ProcessBuilder("promtool", command, "rules", file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s", output).isZero();
  }
}
