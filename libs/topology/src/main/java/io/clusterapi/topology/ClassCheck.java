package io.clusterapi.topology;

import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.JsonPatch;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.clusterapi.topology.variable.VariablePath;
import io.clusterapi.topology.variable.VariableType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Whether the variables and templates of a ClusterClass can be read. */
public final class ClassCheck {
  private final Set<String> variables = new TreeSet<>(Set.of("builtin"));
  private final List<FieldError> errors = new ArrayList<>();

  private String patchName = "";

  private ClassCheck() {}

  /** What is wrong with a class whose fields have the types of their schema. */
  public static List<FieldError> problems(ClusterClassSpec spec) {
    ClassCheck check = new ClassCheck();
    check.run(spec);
    return check.errors;
  }

  private void run(ClusterClassSpec spec) {
    for (int i = 0; spec.variables != null && i < spec.variables.size(); i++) {
      errors.addAll(VariableType.problems(spec.variables.get(i), "spec.variables[" + i + "]"));
      variables.add(spec.variables.get(i).name);
    }
    for (int i = 0; spec.patches != null && i < spec.patches.size(); i++) {
      patch(spec.patches.get(i), "spec.patches[" + i + "]");
    }
  }

  private void patch(Patch patch, String path) {
    patchName = patch.name;
    template(patch.enabledIf, path + ".enabledIf");
    for (int i = 0; patch.definitions != null && i < patch.definitions.size(); i++) {
      List<JsonPatch> operations = patch.definitions.get(i).jsonPatches;
      for (int j = 0; j < operations.size(); j++) {
        if (operations.get(j).valueFrom != null) {
          String at = path + ".definitions[" + i + "].jsonPatches[" + j + "].valueFrom";
          template(operations.get(j).valueFrom.template, at + ".template");
          variable(operations.get(j).valueFrom.variable, at + ".variable");
        }
      }
    }
  }

  private void template(String text, String path) {
    if (text == null) {
      return;
    }
    try {
      GoTemplate.parse(text)
          .lines()
          .forEach(
              (name, line) -> {
                if (!variables.contains(name)) {
                  errors.add(FieldError.invalid(path, "." + name, at(line) + unknown()));
                }
              });
    } catch (TemplateFailure e) {
      errors.add(FieldError.invalid(path, "", at(e.line()) + e.getMessage()));
    }
  }

  private void variable(String variable, String path) {
    if (variable != null && VariablePath.variable(variable).filter(variables::contains).isEmpty()) {
      errors.add(FieldError.invalid(path, variable, "patch " + patchName + ": " + unknown()));
    }
  }

  private String unknown() {
    return "names no variable of the class; it has " + String.join(", ", variables);
  }

  private String at(int line) {
    return "patch " + patchName + ", line " + line + ": ";
  }
}
