package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.MatchResources;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.core.ClusterClassSpec.PatchDefinition;
import io.clusterapi.model.core.ClusterClassSpec.PatchSelector;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.VariablePath;
import io.fabric8.zjsonpatch.JsonPatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The patches of a ClusterClass: they make a template of the class the one of a cluster. */
public final class ClassPatches {
  private final List<Patch> patches;
  private final Map<String, GoTemplate> templates = new HashMap<>();

  public ClassPatches(ClusterClassSpec spec) {
    this.patches = spec.patches == null ? List.of() : spec.patches;
  }

  /**
   * The template with all patches that apply, in the order of the class.
   *
   * @param template as the class refers to it: patches are written for that version
   * @param variables by name, {@code builtin} among them
   * @throws PatchFailure naming the patch, the line and the variable
   */
  public ObjectNode apply(ObjectNode template, TemplateUse use, ObjectNode variables) {
    return apply(template, use, variables, step -> {});
  }

  /** The same, and reports each operation. */
  public ObjectNode apply(
      ObjectNode template, TemplateUse use, ObjectNode variables, Consumer<PatchStep> steps) {
    JsonNode result = template.deepCopy();
    for (Patch patch : patches) {
      boolean enabled = false;
      for (int i = 0; patch.definitions != null && i < patch.definitions.size(); i++) {
        PatchDefinition definition = patch.definitions.get(i);
        if (!selects(definition.selector, template, use)) {
          continue;
        }
        // Only asked where it matters: it may use variables that other templates do not have.
        if (!enabled && !isEnabled(patch, variables)) {
          break;
        }
        enabled = true;
        for (int j = 0; j < definition.jsonPatches.size(); j++) {
          String field = "definitions[" + i + "].jsonPatches[" + j + "]";
          var operation = definition.jsonPatches.get(j);
          result = apply(patch, field, operation, result, variables);
          steps.accept(
              new PatchStep(
                  patch.name, field, operation.path, read(operation), (ObjectNode) result));
        }
      }
    }
    return (ObjectNode) result;
  }

  private Set<String> read(ClusterClassSpec.JsonPatch operation) {
    if (operation.valueFrom == null) {
      return Set.of();
    }
    return operation.valueFrom.variable != null
        ? Set.of(VariablePath.variable(operation.valueFrom.variable).orElseThrow())
        : templates.get(operation.valueFrom.template).variables();
  }

  private boolean isEnabled(Patch patch, ObjectNode variables) {
    return patch.enabledIf == null
        || rendered(patch, "enabledIf", patch.enabledIf, variables).equals(truth());
  }

  private static JsonNode truth() {
    return JsonNodeFactory.instance.booleanNode(true);
  }

  private JsonNode apply(
      Patch patch,
      String field,
      ClusterClassSpec.JsonPatch operation,
      JsonNode template,
      ObjectNode variables) {
    ArrayNode operations = JsonNodeFactory.instance.arrayNode();
    ObjectNode one = operations.addObject().put("op", operation.op).put("path", operation.path);
    if (!operation.op.equals("remove")) {
      one.set("value", value(patch, field, operation, variables));
    }
    try {
      if (operation.op.equals("remove")) {
        template.requiredAt(operation.path); // the library would ignore a missing field
      }
      return JsonPatch.apply(operations, template);
    } catch (RuntimeException e) {
      // The library's message quotes values of the template.
      throw new PatchFailure(
          patch.name,
          field + ".path",
          "cannot "
              + operation.op
              + " "
              + operation.path
              + " in "
              + template.path("kind").asText()
              + " "
              + template.path("metadata").path("name").asText()
              + ": it is not there, or what it is in is not",
          e);
    }
  }

  private JsonNode value(
      Patch patch, String field, ClusterClassSpec.JsonPatch operation, ObjectNode variables) {
    if (operation.valueFrom == null) {
      return operation.value.deepCopy();
    }
    if (operation.valueFrom.variable != null) {
      String path = operation.valueFrom.variable;
      return VariablePath.value(variables, path)
          .map(JsonNode::<JsonNode>deepCopy)
          .orElseThrow(
              () ->
                  new PatchFailure(
                      patch.name,
                      field + ".valueFrom.variable",
                      "the variable " + path + " has no value",
                      null));
    }
    return rendered(patch, field + ".valueFrom.template", operation.valueFrom.template, variables);
  }

  private JsonNode rendered(Patch patch, String field, String template, ObjectNode variables) {
    try {
      GoTemplate parsed = templates.computeIfAbsent(template, GoTemplate::parse);
      String text =
          field.equals("enabledIf") ? parsed.renderCondition(variables) : parsed.render(variables);
      return Manifests.value(text, Limits.DEFAULT);
    } catch (TemplateFailure e) {
      throw new PatchFailure(
          patch.name, field, (e.line() > 0 ? "line " + e.line() + ": " : "") + e.getMessage(), e);
    } catch (ManifestInvalid e) {
      throw new PatchFailure(patch.name, field, "gives no YAML: " + e.getMessage(), e);
    }
  }

  private static boolean selects(PatchSelector selector, ObjectNode template, TemplateUse use) {
    if (!selector.kind.equals(template.path("kind").asText())
        || !selector.apiVersion.equals(template.path("apiVersion").asText())) {
      return false;
    }
    return concerns(selector.matchResources, use);
  }

  /** Whether a selector names this part of a cluster. */
  public static boolean concerns(MatchResources match, TemplateUse use) {
    return switch (use.role()) {
      case INFRASTRUCTURE -> Boolean.TRUE.equals(match.infrastructureCluster);
      case CONTROL_PLANE -> Boolean.TRUE.equals(match.controlPlane);
      case WORKERS ->
          match.machineDeploymentClass != null
              && match.machineDeploymentClass.names != null
              && match.machineDeploymentClass.names.stream()
                  .anyMatch(name -> matches(name, use.workerClass()));
    };
  }

  private static boolean matches(String pattern, String name) {
    return pattern.equals("*")
        || pattern.equals(name)
        || (pattern.startsWith("*") && name.endsWith(pattern.substring(1)))
        || (pattern.endsWith("*") && name.startsWith(pattern.substring(0, pattern.length() - 1)));
  }
}
