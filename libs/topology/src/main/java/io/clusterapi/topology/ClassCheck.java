package io.clusterapi.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.JsonPatch;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.core.ClusterClassSpec.PatchDefinition;
import io.clusterapi.model.core.ClusterClassSpec.PatchSelector;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.extension.Answers;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.VariablePath;
import io.clusterapi.topology.variable.VariableType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks the variable schemas and the patch templates of a ClusterClass. */
public final class ClassCheck {
  private final Set<String> variables = new TreeSet<>(Set.of("builtin"));
  private final List<FieldError> errors = new ArrayList<>();
  private final Budget constraintBudget = new Budget();

  private ClassCheck() {}

  /** The errors of a class that has passed the admission of its kind. */
  public static List<FieldError> problems(ClusterClassSpec spec) {
    ClassCheck check = new ClassCheck();
    check.run(spec);
    return check.errors;
  }

  /**
   * Reads the variables of an extension's answer to DiscoverVariables.
   *
   * @throws ExtensionFailure if a class could not declare them
   */
  public static List<ClusterClassSpec.Variable> readDiscovered(JsonNode variables) {
    if (variables.isEmpty()) {
      return List.of();
    }
    ObjectNode holder = Mapper.json().createObjectNode();
    holder.putObject("spec").set("variables", variables.deepCopy());
    Kind kind = Kinds.of(ClusterClass.class);
    Schemas.of(kind).prune(holder);
    List<FieldError> errors = new ArrayList<>(Schemas.of(kind).validate(holder));
    errors.removeIf(error -> !error.path().startsWith("spec.variables"));
    if (errors.isEmpty()) {
      ClusterClassSpec spec = Mapper.value(holder.path("spec"), ClusterClassSpec.class);
      errors.addAll(problems(spec));
      if (errors.isEmpty()) {
        return spec.variables;
      }
    }
    throw new ExtensionFailure(
        Answers.shorten(errors.getFirst().toString().replaceFirst("^spec\\.", "")));
  }

  /** Loads CEL, which takes about a second, so that the first rule of a user is checked at once. */
  public static void warmUp() {
    ClusterClassSpec.Variable variable = new ClusterClassSpec.Variable();
    variable.name = "sample";
    variable.schema = new ClusterClassSpec.VariableSchema();
    variable.schema.openAPIV3Schema =
        Manifests.value(
            "{type: integer, default: 1, x-kubernetes-validations: [{rule: '[self].all(n, n > 0)'}]}",
            Limits.DEFAULT);
    VariableType.problems(variable, "sample", new Budget());
  }

  private void run(ClusterClassSpec spec) {
    Budget budget = new Budget();
    for (int i = 0; spec.variables != null && i < spec.variables.size(); i++) {
      if (!budget.isSpent()) {
        errors.addAll(
            VariableType.problems(spec.variables.get(i), "spec.variables[" + i + "]", budget));
      }
      variables.add(spec.variables.get(i).name);
    }
    for (int i = 0; spec.patches != null && i < spec.patches.size(); i++) {
      checkPatch(spec.patches.get(i), "spec.patches[" + i + "]");
      checkConstraints(spec, spec.patches.get(i), "spec.patches[" + i + "]");
    }
  }

  /**
   * Checks only the templates that every Cluster renders. With a mistake in another template, the
   * class still works for some Clusters, and the others report the mistake in a condition.
   */
  private void checkConstraints(ClusterClassSpec spec, Patch patch, String path) {
    for (int i = 0; patch.definitions != null && i < patch.definitions.size(); i++) {
      PatchDefinition definition = patch.definitions.get(i);
      if (!selectsInEveryCluster(spec, definition.selector)) {
        continue;
      }
      if (patch.enabledIf != null) {
        checkConstraints(patch.name, patch.enabledIf, path + ".enabledIf");
        return;
      }
      for (int j = 0; j < definition.jsonPatches.size(); j++) {
        JsonPatch operation = definition.jsonPatches.get(j);
        if (operation.valueFrom != null && operation.valueFrom.template != null) {
          checkConstraints(
              patch.name,
              operation.valueFrom.template,
              path + ".definitions[" + i + "].jsonPatches[" + j + "].valueFrom.template");
        }
      }
    }
  }

  private void checkConstraints(String patchName, String text, String path) {
    if (!errors.isEmpty()) {
      // A syntax error or an exceeded limit would be reported again.
      return;
    }
    try {
      GoTemplate.parse(text).checkConstraints(constraintBudget);
    } catch (TemplateFailure e) {
      errors.add(FieldError.invalid(path, "", place(patchName, e.line()) + e.getMessage()));
    } catch (LimitExceeded e) {
      errors.add(FieldError.invalid(path, "", "patch " + patchName + ": " + e.getMessage()));
    }
  }

  private static boolean selectsInEveryCluster(ClusterClassSpec spec, PatchSelector selector) {
    List<TemplateRef> templates = new ArrayList<>();
    if (Boolean.TRUE.equals(selector.matchResources.infrastructureCluster)) {
      templates.add(spec.infrastructure.source());
    }
    if (Boolean.TRUE.equals(selector.matchResources.controlPlane)) {
      templates.add(spec.controlPlane.source());
      if (spec.controlPlane.machineInfrastructure != null) {
        templates.add(spec.controlPlane.machineInfrastructure.source());
      }
    }
    return templates.stream()
        .anyMatch(template ->
            selector.kind.equals(template.kind) && selector.apiVersion.equals(template.apiVersion));
  }

  private void checkPatch(Patch patch, String path) {

    // The condition of an external patch may read the variables that its extension defines.
    checkTemplate(
        patch.name,
        patch.enabledIf,
        path + ".enabledIf",
        patch.external != null && patch.external.discoverVariablesExtension != null);
    for (int i = 0; patch.definitions != null && i < patch.definitions.size(); i++) {
      List<JsonPatch> operations = patch.definitions.get(i).jsonPatches;
      for (int j = 0; j < operations.size(); j++) {
        if (operations.get(j).valueFrom != null) {
          String at = path + ".definitions[" + i + "].jsonPatches[" + j + "].valueFrom";
          checkTemplate(patch.name, operations.get(j).valueFrom.template, at + ".template", false);
          checkVariable(patch.name, operations.get(j).valueFrom.variable, at + ".variable");
        }
      }
    }
  }

  private void checkTemplate(String patchName, String text, String path, boolean anyVariable) {
    if (text == null) {
      return;
    }
    try {
      GoTemplate.parse(text)
          .lines()
          .forEach((name, line) -> {
            if (!anyVariable && !variables.contains(name)) {
              errors.add(
                  FieldError.invalid(path, "." + name, place(patchName, line) + unknownVariable()));
            }
          });
    } catch (TemplateFailure e) {
      errors.add(FieldError.invalid(path, "", place(patchName, e.line()) + e.getMessage()));
    }
  }

  private void checkVariable(String patchName, String variable, String path) {
    if (variable != null && VariablePath.variable(variable).filter(variables::contains).isEmpty()) {
      errors.add(
          FieldError.invalid(path, variable, "patch " + patchName + ": " + unknownVariable()));
    }
  }

  private String unknownVariable() {
    return "is not a variable of the ClusterClass, which defines " + String.join(", ", variables);
  }

  private static String place(String patchName, int line) {
    return "patch " + patchName + ", line " + line + ": ";
  }
}
