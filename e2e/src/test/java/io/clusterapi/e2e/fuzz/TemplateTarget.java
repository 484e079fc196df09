package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import java.util.List;
import java.util.stream.Stream;

/** The input is a Go template, which is parsed and rendered. */
final class TemplateTarget implements FuzzTarget {
  /** A tenth of the real limit, so that endless loops do not take most of a run. */
  private static final long MAX_WORK = 10_000_000;

  private static final GoTemplate ROUND_TRIP =
      GoTemplate.parse("{{ .text | b64enc | b64dec | toJson | fromJson }}");

  private final List<String> cases =
      ProjectFiles.read("libs/topology/src/test/oracle/cases.jsonl").lines().toList();
  private final JsonNode variables = json(cases.getFirst()).path("variables");

  @Override
  public boolean accepts(byte[] input) {
    String text = new String(input, UTF_8);
    ObjectNode holder = Mapper.json().createObjectNode().put("text", text);
    assertThat(ROUND_TRIP.render(holder, new Budget()).text()).isEqualTo(text);
    try {
      GoTemplate template = GoTemplate.parse(text);
      template.variables();
      String rendered = template.render(variables, new Budget(MAX_WORK, "one input")).text();
      if (!text.contains("{{")) {
        assertThat(rendered).isEqualTo(text);
      }
      return true;
    } catch (TemplateFailure e) {
      if (e.getCause() != null) {
        throw new AssertionError("A function does not check its arguments", e.getCause());
      }
      assertThat(e.line()).isBetween(1, text.split("\n", -1).length);
      return false;
    }
  }

  @Override
  public Stream<byte[]> seeds() {
    return cases.stream()
        .map(line -> json(line).path("template"))
        .filter(JsonNode::isTextual)
        .map(template -> template.asText().getBytes(UTF_8));
  }

  private static JsonNode json(String line) {
    return Manifests.value(line, Limits.DEFAULT);
  }
}
