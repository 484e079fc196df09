package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.MatchResources;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.core.ClusterClassSpec.PatchDefinition;
import io.clusterapi.model.core.ClusterClassSpec.PatchSelector;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.VariablePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The patches of a ClusterClass. They turn a template of the class into a template of one Cluster.
 */
public final class ClassPatches {
  /** The work to read one character of YAML. */
  private static final int YAML_WORK = 16;

  private final List<Patch> patches;
  private final Budget budget;
  private final ExternalPatches external;
  private final Map<String, GoTemplate> parsed = new HashMap<>();

  /**
   * A patched template.
   *
   * @param steps the applied operations, in order
   * @param warnings one for each absent value that a template wrote as a placeholder
   */
  public record Result(ObjectNode template, List<PatchStep> steps, List<String> warnings) {}

  private record Value(JsonNode tree, Set<String> variables, List<String> warnings) {}

  /** For a class without external patches. */
  public ClassPatches(ClusterClassSpec spec, Budget budget) {
    this(spec, budget, new ExternalPatches(new ClusterClass()));
  }

  public ClassPatches(ClusterClassSpec spec, Budget budget, ExternalPatches external) {
    this.external = external;
    this.patches = spec.patches == null ? List.of() : spec.patches;
    this.budget = budget;
  }

  /** Applies the patches of a class that has no external ones. */
  public Result apply(ObjectNode template, TemplateUse use, ObjectNode variables) {
    return apply(
        new ExternalPatches.Item(template.objectNode(), template, variables, variables), use);
  }

  /**
   * Applies the patches that select the template, in the order of the class.
   *
   * @param item its template is in the API version in which the class refers to it: patches are
   *     written for that version
   * @throws PatchFailure naming the patch, the line and the variable
   * @throws ExternalPatches.Unanswered if an extension must be asked first
   */
  public Result apply(ExternalPatches.Item item, TemplateUse use) {
    ObjectNode template = item.template();
    ObjectNode variables = item.variables();
    ObjectNode result = template.deepCopy();
    GlobalPools pools = GlobalPools.of(template);
    List<PatchStep> steps = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Patch patch : patches) {
      if (patch.external != null
          && patch.external.generatePatchesExtension != null
          && isEnabled(patch, item.global())) {
        result = applyGenerated(patch, item.withTemplate(result), pools, steps);
      }
      Map<String, ClusterClassSpec.JsonPatch> operations = selectOperations(patch, template, use);
      // The condition runs only for a selected template: it may read variables that others lack.
      if (operations.isEmpty() || !isEnabled(patch, variables)) {
        continue;
      }
      for (var entry : operations.entrySet()) {
        String field = entry.getKey();
        ClusterClassSpec.JsonPatch operation = entry.getValue();
        try {
          Value value = computeValue(patch, field, operation, variables);
          budget.spendOnResult(value.tree());
          budget.spendOnCopy(result);
          PatchStep step =
              new PatchStep(
                  patch.name, field, operation.op, operation.path, value.tree(), value.variables());
          result = step.applyTo(result);
          pools.requireNoOther(result, step);
          steps.add(step);
          warnings.addAll(value.warnings());
        } catch (LimitExceeded e) {
          throw new PatchFailure(patch.name, field, e.getMessage(), e);
        }
      }
    }
    for (Patch patch : patches) {
      if (patch.external != null
          && patch.external.validateTopologyExtension != null
          && isEnabled(patch, item.global())) {
        budget.spendOnResult(result);
        external.submit(patch, item.withTemplate(result));
      }
    }
    return new Result(result, List.copyOf(steps), List.copyOf(warnings));
  }

  /**
   * @param steps gets the applied operations
   */
  private ObjectNode applyGenerated(
      Patch patch, ExternalPatches.Item item, GlobalPools pools, List<PatchStep> steps) {
    ObjectNode result = item.template();
    budget.spendOnResult(result);
    for (JsonNode answer : external.findAnswer(patch, item)) {
      for (PatchStep step : GeneratedPatch.readSteps(patch, answer, result)) {
        budget.spendOnResult(step.value());
        budget.spendOnCopy(result);
        result = step.applyTo(result);
        pools.requireNoOther(result, step);
        steps.add(step);
      }
    }
    return result;
  }

  /** The operations of a patch for this template, by their place in the patch. */
  private static Map<String, ClusterClassSpec.JsonPatch> selectOperations(
      Patch patch, ObjectNode template, TemplateUse use) {
    Map<String, ClusterClassSpec.JsonPatch> operations = new LinkedHashMap<>();
    for (int i = 0; patch.definitions != null && i < patch.definitions.size(); i++) {
      PatchDefinition definition = patch.definitions.get(i);
      if (selects(definition.selector, template, use)) {
        for (int j = 0; j < definition.jsonPatches.size(); j++) {
          operations.put(
              "definitions[" + i + "].jsonPatches[" + j + "]", definition.jsonPatches.get(j));
        }
      }
    }
    return operations;
  }

  /** A condition that writes an absent value is not true. That needs no warning. */
  private boolean isEnabled(Patch patch, ObjectNode variables) {
    return patch.enabledIf == null
        || render(patch, "enabledIf", patch.enabledIf, variables).tree().booleanValue();
  }

  private Value computeValue(
      Patch patch, String field, ClusterClassSpec.JsonPatch operation, ObjectNode variables) {
    if (operation.op.equals("remove")) {
      return new Value(NullNode.getInstance(), Set.of(), List.of());
    }
    if (operation.valueFrom == null) {
      return new Value(operation.value, Set.of(), List.of());
    }
    String path = operation.valueFrom.variable;
    if (path == null) {
      return render(patch, field + ".valueFrom.template", operation.valueFrom.template, variables);
    }
    JsonNode value =
        VariablePath.value(variables, path)
            .orElseThrow(() ->
                new PatchFailure(
                    patch.name,
                    field + ".valueFrom.variable",
                    "the variable " + path + " has no value",
                    null));
    return new Value(value, Set.of(VariablePath.variable(path).orElseThrow()), List.of());
  }

  private Value render(Patch patch, String field, String source, ObjectNode variables) {
    try {
      GoTemplate template = parsed.computeIfAbsent(source, GoTemplate::parse);
      GoTemplate.Rendered rendered = template.render(variables, budget);
      budget.spend((long) YAML_WORK * (Budget.STEP + rendered.text().length()));
      List<String> warnings =
          rendered.absent().stream()
              .map(absent ->
                  "patch %s, %s: line %d: %s has no value, so the template's output contains a placeholder instead"
                      .formatted(patch.name, field, absent.line(), absent.expression()))
              .toList();
      return new Value(
          Manifests.value(rendered.text(), Limits.DEFAULT), template.variables(), warnings);
    } catch (TemplateFailure e) {
      // A template may put a variable into the text of fail.
      String problem =
          TextRedaction.redact(e.getMessage(), FieldRedaction.findSecretsOfVariables(variables));
      throw new PatchFailure(patch.name, field, "line " + e.line() + ": " + problem, null);
    } catch (LimitExceeded e) {
      throw new PatchFailure(patch.name, field, e.getMessage(), e);
    } catch (ManifestInvalid e) {
      throw new PatchFailure(
          patch.name, field, "the output is not YAML: " + e.withoutInput(), null);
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
      case WORKERS -> names(match.machineDeploymentClass, use.workerClass());
      case POOL -> names(match.machinePoolClass, use.workerClass());
    };
  }

  private static boolean names(ClusterClassSpec.ClassNames classes, String workerClass) {
    return classes != null
        && classes.names != null
        && classes.names.stream().anyMatch(name -> matches(name, workerClass));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.equals("*")
        || pattern.equals(name)
        || (pattern.startsWith("*") && name.endsWith(pattern.substring(1)))
        || (pattern.endsWith("*") && name.startsWith(pattern.substring(0, pattern.length() - 1)));
  }
}
