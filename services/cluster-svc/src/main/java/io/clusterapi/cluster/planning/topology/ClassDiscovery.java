package io.clusterapi.cluster.planning.topology;

import io.clusterapi.cluster.planning.extension.ExtensionCall;
import io.clusterapi.cluster.planning.extension.ExtensionRegistry;
import io.clusterapi.cluster.planning.extension.ExtensionRounds;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.Variable;
import io.clusterapi.model.core.ClusterClassStatus;
import io.clusterapi.model.core.ClusterClassStatus.StatusVariable;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables of a ClusterClass, with those that the extensions of its patches define.
 *
 * @param problem why its Clusters cannot use them; empty if they can
 * @param variables sorted by name; empty if they are not known
 */
record ClassDiscovery(String problem, Optional<List<StatusVariable>> variables) {
  private static final int MAX_VARIABLES = 1000;

  /** Empty while the first answers are on their way. */
  static Optional<ClassDiscovery> plan(
      ClusterClass clusterClass,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<ClusterClass> plan) {
    ExtensionRounds rounds = new ExtensionRounds(clusterClass, snapshot, plan);
    List<ExtensionCall> calls =
        ClassVariables.findDiscovering(clusterClass.getSpec()).stream()
            .map(patch -> toCall(patch, clusterClass))
            .toList();
    if (calls.isEmpty()) {
      rounds.stop();
      return Optional.of(combine(clusterClass.getSpec(), calls, List.of()));
    }
    ExtensionRegistry registry = ExtensionRegistry.of(snapshot);
    for (ExtensionCall call : calls) {
      if (!registry.serves(call.handler())) {
        rounds.stop();
        return Optional.of(
            failed(
                call,
                registry
                    .unknown()
                    .orElseGet(() ->
                        ExtensionRegistry.describeMissing(call.handler(), call.namespace()))));
      }
    }
    return rounds
        .ask(calls, List.of(clusterClass.getMetadata().getGeneration(), registry.revisions(calls)))
        .map(answers -> combine(clusterClass.getSpec(), calls, answers));
  }

  private static ExtensionCall toCall(ClusterClassSpec.Patch patch, ClusterClass clusterClass) {
    String handler = patch.external.discoverVariablesExtension;
    return new ExtensionCall(
        ExtensionRegistry.extensionOf(handler),
        handler,
        HookCall.of(Hook.DiscoverVariables),
        patch.name,
        clusterClass.getMetadata().getNamespace(),
        clusterClass.getMetadata().getName());
  }

  private static ClassDiscovery failed(ExtensionCall call, String problem) {
    return new ClassDiscovery(
        "patch %s, DiscoverVariables: the extension %s failed: %s"
            .formatted(call.patch(), call.handler(), problem),
        Optional.empty());
  }

  private static ClassDiscovery combine(
      ClusterClassSpec spec, List<ExtensionCall> calls, List<ExtensionCall.Answer> answers) {
    Map<String, StatusVariable> byName = new TreeMap<>();
    Stream.ofNullable(spec.variables)
        .flatMap(List::stream)
        .forEach(variable -> add(variable, ClassVariables.INLINE, byName));
    for (int i = 0; i < answers.size(); i++) {
      if (!answers.get(i).problem().isEmpty()) {
        return failed(calls.get(i), answers.get(i).problem());
      }
      for (Variable variable : Mapper.value(answers.get(i).content(), Variable[].class)) {
        add(variable, calls.get(i).patch(), byName);
      }
      if (byName.size() > MAX_VARIABLES) {
        return failed(
            calls.get(i), "the ClusterClass would have more than " + MAX_VARIABLES + " variables");
      }
    }
    String conflict =
        byName.values().stream()
            .filter(variable -> variable.definitionsConflict)
            .findFirst()
            .map(variable ->
                "the variable %s is defined differently by %s"
                    .formatted(
                        variable.name,
                        variable.definitions.stream()
                            .map(definition -> definition.from)
                            .collect(Collectors.joining(" and "))))
            .orElse("");
    return new ClassDiscovery(conflict, Optional.of(List.copyOf(byName.values())));
  }

  private static void add(Variable variable, String from, Map<String, StatusVariable> byName) {
    ClusterClassStatus.Definition definition = new ClusterClassStatus.Definition();
    definition.from = from;
    definition.required = variable.required;
    definition.deprecatedV1Beta1Metadata = variable.deprecatedV1Beta1Metadata;
    definition.schema = variable.schema;
    StatusVariable shown = byName.computeIfAbsent(variable.name, _ -> new StatusVariable());
    if (shown.name == null) {
      shown.name = variable.name;
      shown.definitionsConflict = false;
      shown.definitions = new ArrayList<>();
    }
    shown.definitionsConflict |=
        shown.definitions.stream()
            .anyMatch(other ->
                !other.required.equals(definition.required)
                    || !other.schema.openAPIV3Schema.equals(definition.schema.openAPIV3Schema));
    // One definition for each source keeps the status within its limits.
    if (shown.definitions.stream().noneMatch(other -> other.from.equals(from))) {
      shown.definitions.add(definition);
    }
  }
}
