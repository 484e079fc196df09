package io.clusterapi.topology.extension;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.core.ClusterClassStatus.StatusVariable;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables of a class: its own, and those that extensions define, which its status shows. */
public final class ClassVariables {
  /** The source of the variables in {@code spec.variables}. */
  public static final String INLINE = "inline";

  public static final String READY = "VariablesReady";

  private ClassVariables() {}

  /** The external patches of a class. */
  public static List<Patch> findExternal(ClusterClassSpec spec) {
    return Stream.ofNullable(spec.patches)
        .flatMap(List::stream)
        .filter(patch -> patch.external != null)
        .toList();
  }

  /** The patches whose extensions define variables. */
  public static List<Patch> findDiscovering(ClusterClassSpec spec) {
    return findExternal(spec).stream()
        .filter(patch -> patch.external.discoverVariablesExtension != null)
        .toList();
  }

  /** Why the variables of the class are not known; empty if they are. */
  public static Optional<String> findObstacle(ClusterClass clusterClass) {
    if (findDiscovering(clusterClass.getSpec()).isEmpty()) {
      return Optional.empty();
    }
    String name = "ClusterClass " + clusterClass.getMetadata().getName();
    Optional<Condition> ready =
        Optional.ofNullable(clusterClass.getStatus())
            .flatMap(status -> Conditions.get(status.conditions, READY))
            .filter(found ->
                clusterClass.getMetadata().getGeneration().equals(found.getObservedGeneration()));
    return ready.isEmpty()
        ? Optional.of(name + " is waiting for its runtime extensions to report their variables")
        : ready
            .filter(found -> !found.getStatus().equals(Conditions.TRUE))
            .map(found -> name + ": " + found.getMessage());
  }

  /** The spec with the discovered variables among its own. Do not modify it. */
  public static ClusterClassSpec completeSpec(ClusterClass clusterClass) {
    ClusterClassSpec declared = clusterClass.getSpec();
    if (findDiscovering(declared).isEmpty()) {
      return declared;
    }
    ClusterClassSpec spec = Mapper.value(Mapper.valueToTree(declared), ClusterClassSpec.class);
    Map<String, ClusterClassSpec.Variable> variables = new LinkedHashMap<>();
    Stream.ofNullable(spec.variables)
        .flatMap(List::stream)
        .forEach(variable -> variables.put(variable.name, variable));
    for (StatusVariable shown : listShown(clusterClass)) {
      ClusterClassSpec.Variable variable = new ClusterClassSpec.Variable();
      variable.name = shown.name;
      variable.required = shown.definitions.getFirst().required;
      variable.schema = shown.definitions.getFirst().schema;
      variables.putIfAbsent(shown.name, variable);
    }
    spec.variables = List.copyOf(variables.values());
    return spec;
  }

  /** The variables that only other patches define. The extension of a patch does not get them. */
  static Set<String> findHidden(ClusterClass clusterClass, String patch) {
    return listShown(clusterClass).stream()
        .filter(shown ->
            shown.definitions.stream()
                .noneMatch(
                    definition -> definition.from.equals(INLINE) || definition.from.equals(patch)))
        .map(shown -> shown.name)
        .collect(Collectors.toSet());
  }

  private static List<StatusVariable> listShown(ClusterClass clusterClass) {
    return clusterClass.getStatus() == null || clusterClass.getStatus().variables == null
        ? List.of()
        : clusterClass.getStatus().variables;
  }
}
