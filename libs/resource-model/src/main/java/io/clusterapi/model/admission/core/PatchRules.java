package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.core.InlineTemplate;
import io.clusterapi.model.core.WorkerKind;
import java.util.ArrayList;
import java.util.List;

/** What holds for {@code spec.patches} of a ClusterClass. */
final class PatchRules {
  /** Each external patch makes the plan of a Cluster run again. */
  private static final int MAX_EXTERNAL = 10;

  private final JsonNode spec;
  private final Problems problems;

  private PatchRules(JsonNode spec, Problems problems) {
    this.spec = spec;
    this.problems = problems;
  }

  static void check(JsonNode spec, Problems problems) {
    PatchRules rules = new PatchRules(spec, problems);
    if (spec.path("patches").valueStream().filter(patch -> patch.has("external")).count()
        > MAX_EXTERNAL) {
      problems.forbidden("spec.patches", "at most " + MAX_EXTERNAL + " patches may be external");
    }
    for (int i = 0; i < spec.path("patches").size(); i++) {
      JsonNode patch = spec.path("patches").get(i);
      String path = "spec.patches[" + i + "]";
      if (patch.has("external")) {
        rules.external(patch, path);
      } else if (patch.path("definitions").isEmpty()) {
        problems.required(path + ".definitions", "a patch without definitions changes nothing");
      }
      for (int j = 0; j < patch.path("definitions").size(); j++) {
        rules.definition(patch.path("definitions").get(j), path + ".definitions[" + j + "]");
      }
    }
  }

  private void external(JsonNode patch, String path) {
    if (!patch.path("definitions").isEmpty()) {
      problems.forbidden(
          path + ".external", "cannot be set together with definitions; use two separate patches");
    }
    List<String> fields =
        List.of(
            "generatePatchesExtension", "validateTopologyExtension", "discoverVariablesExtension");
    JsonNode external = patch.path("external");
    if (fields.stream().noneMatch(external::has)) {
      problems.required(path + ".external", "one of " + String.join(", ", fields) + " must be set");
    }
    fields.forEach(field -> checkHandler(external, path + ".external", field, problems));
  }

  /** Checks a field that may name a handler of an extension. */
  static void checkHandler(JsonNode holder, String path, String field, Problems problems) {
    if (holder.has(field)
        && !holder.path(field).asText().matches("[-a-z0-9]{1,63}\\.[-a-z0-9]{1,63}")) {
      problems.invalid(
          path + "." + field, holder.path(field), "must have the form HANDLER.EXTENSIONCONFIG");
    }
  }

  private void definition(JsonNode definition, String path) {
    selector(definition.path("selector"), path + ".selector");
    JsonNode patches = definition.path("jsonPatches");
    for (int i = 0; i < patches.size(); i++) {
      operation(patches.get(i), path + ".jsonPatches[" + i + "]");
    }
  }

  private void operation(JsonNode operation, String path) {
    String pointer = operation.path("path").asText();
    if (!pointer.equals("/spec") && !pointer.startsWith("/spec/")) {
      problems.invalid(path + ".path", pointer, "must begin with /spec");
    }
    boolean removes = operation.path("op").asText().equals("remove");
    if (removes) {
      if (operation.has("value") || operation.has("valueFrom")) {
        problems.forbidden(path, "a remove operation must not have value or valueFrom");
      }
      return;
    }
    if (operation.has("value") == operation.has("valueFrom")) {
      problems.required(path, "exactly one of value and valueFrom must be set");
    } else if (operation.has("valueFrom")
        && operation.path("valueFrom").has("variable")
            == operation.path("valueFrom").has("template")) {
      problems.required(path + ".valueFrom", "exactly one of variable and template must be set");
    }
  }

  /** A selector that matches nothing is a slip: its patch would silently do nothing. */
  private void selector(JsonNode selector, String path) {
    JsonNode match = selector.path("matchResources");
    List<JsonNode> references = new ArrayList<>();
    if (match.path("infrastructureCluster").asBoolean()) {
      references.add(InlineTemplate.sourceOf(Trees.at(spec, "infrastructure")));
    }
    if (match.path("controlPlane").asBoolean()) {
      references.add(InlineTemplate.sourceOf(Trees.at(spec, "controlPlane")));
      references.add(InlineTemplate.sourceOf(Trees.at(spec, "controlPlane.machineInfrastructure")));
    }
    for (WorkerKind kind : WorkerKind.values()) {
      String field = kind.field() + "Class";
      references.addAll(
          workerTemplates(
              kind, match.path(field).path("names"), path + ".matchResources." + field));
    }
    if (references.stream().noneMatch(reference -> isOf(reference, selector))) {
      problems.invalid(
          path,
          selector.path("apiVersion").asText() + " " + selector.path("kind").asText(),
          "must match a template of the ClusterClass by apiVersion, kind and matchResources");
    }
  }

  /** The references to the templates of the named classes of workers. */
  private List<JsonNode> workerTemplates(WorkerKind kind, JsonNode names, String path) {
    List<JsonNode> references = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i).asText();
      int before = references.size();
      for (JsonNode worker : kind.entries(spec)) {
        if (matches(name, worker.path("class").asText())) {
          references.add(InlineTemplate.sourceOf(Trees.at(worker, "bootstrap")));
          references.add(InlineTemplate.sourceOf(Trees.at(worker, "infrastructure")));
        }
      }
      if (references.size() == before) {
        problems.invalid(
            path + ".names[" + i + "]", name, "must match a class of spec." + kind.path());
      }
    }
    return references;
  }

  private static boolean isOf(JsonNode reference, JsonNode selector) {
    return reference.path("kind").equals(selector.path("kind"))
        && reference.path("apiVersion").equals(selector.path("apiVersion"));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.equals("*")
        || pattern.equals(name)
        || (pattern.startsWith("*") && name.endsWith(pattern.substring(1)))
        || (pattern.endsWith("*") && name.startsWith(pattern.substring(0, pattern.length() - 1)));
  }
}
