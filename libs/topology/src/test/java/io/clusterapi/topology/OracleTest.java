package io.clusterapi.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.patch.ClassPatches;
import io.clusterapi.topology.patch.PatchFailure;
import io.clusterapi.topology.patch.TemplateUse;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Templates, patches and variables against Go: src/test/oracle/main.go has computed each result
 * with the libraries that upstream uses. A model wrote the inputs. The value {@code here} of a case
 * is model-labelled: it marks a difference that docs/reference/clusterclass.md describes.
 */
class OracleTest {
  private static final JsonNode REFUSED = NullNode.getInstance();
  private static final Comparator<JsonNode> BY_VALUE =
      (one, other) ->
          one.isNumber() && other.isNumber()
              ? Double.compare(one.asDouble(), other.asDouble())
              : one.equals(other) ? 0 : 1;

  private final List<JsonNode> cases = new ArrayList<>();
  private final JsonNode shared;

  OracleTest() throws IOException {
    for (String line : Files.readAllLines(Path.of("src/test/oracle/cases.jsonl"))) {
      cases.add(Mapper.json().readTree(line));
    }
    shared = cases.removeFirst();
  }

  @Test
  void templatesGiveTheTextThatGoGives() {
    compare(
        "template",
        one ->
            TextNode.valueOf(
                GoTemplate.parse(one.get("template").asText())
                    .render(shared.get("variables"), new Budget())
                    .text()));
  }

  @Test
  void patchesMakeTheObjectThatGoMakes() {
    compare("patch", this::patched);
  }

  @Test
  void variablesAreDefaultedAndRefusedAsByKubernetes() {
    compare("schema", OracleTest::checked);
  }

  private void compare(String sort, UnaryOperator<JsonNode> ours) {
    List<JsonNode> chosen = cases.stream().filter(one -> one.has(sort)).toList();
    List<String> different = new ArrayList<>();
    for (JsonNode one : chosen) {
      JsonNode found;
      try {
        found = ours.apply(one);
      } catch (TemplateFailure | PatchFailure _) {
        found = REFUSED;
      } catch (RuntimeException e) {
        found = TextNode.valueOf("a defect: " + e);
      }
      if (!found.equals(BY_VALUE, one.get(one.has("here") ? "here" : "go"))) {
        different.add(one + " gave " + found);
      }
    }
    assertThat(chosen).hasSizeGreaterThan(100);
    assertThat(different).withFailMessage(() -> "\n" + String.join("\n", different)).isEmpty();
  }

  private JsonNode patched(JsonNode one) {
    ObjectNode template = Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "T");
    ObjectNode selector = template.deepCopy();
    selector
        .withObject("/matchResources/machineDeploymentClass")
        .set("names", one.has("names") ? one.get("names") : selector.arrayNode().add("*"));
    ObjectNode spec = Mapper.json().createObjectNode();
    ObjectNode patch = spec.putArray("patches").addObject().put("name", "case");
    patch.set("enabledIf", one.get("enabledIf"));
    patch
        .putArray("definitions")
        .addObject()
        .<ObjectNode>set("selector", selector)
        .set("jsonPatches", one.get("patch"));
    template.set("spec", shared.get("spec"));
    return new ClassPatches(Mapper.value(spec, ClusterClassSpec.class), new Budget())
        .apply(template, TemplateUse.workers("gpu-worker"), (ObjectNode) shared.get("variables"))
        .template()
        .retain("spec");
  }

  private static JsonNode checked(JsonNode one) {
    ObjectNode tree = Mapper.json().createObjectNode();
    tree.putArray("variables")
        .addObject()
        .put("name", "v")
        .put("required", true)
        .putObject("schema")
        .set("openAPIV3Schema", one.get("schema"));
    ClusterClassSpec spec = Mapper.value(tree, ClusterClassSpec.class);
    List<FieldError> problems = ClassCheck.problems(spec);
    if (!problems.isEmpty()) {
      return TextNode.valueOf("a refused class: " + problems);
    }
    ObjectNode topology = topology(one.get("value"));
    return Variables.complete(spec, topology, Optional.of(topology(one.get("old"))), new Budget())
            .isEmpty()
        ? topology.at("/variables/0/value")
        : REFUSED;
  }

  private static ObjectNode topology(JsonNode value) {
    ObjectNode topology = Mapper.json().createObjectNode();
    if (value != null) {
      topology.putArray("variables").addObject().put("name", "v").set("value", value);
    }
    return topology;
  }
}
