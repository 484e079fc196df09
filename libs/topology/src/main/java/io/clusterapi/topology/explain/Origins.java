package io.clusterapi.topology.explain;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.topology.patch.PatchStep;
import io.clusterapi.topology.plan.PatchedTemplate;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Where the values of one object of a topology come from. */
public final class Origins {
  /** Beginnings of paths in the objects, and what topology and class have in their place. */
  private static final List<Map.Entry<String, String>> PLACES =
      List.of(
          Map.entry("metadata.", "metadata."),
          Map.entry("spec.machineTemplate.spec.", ""),
          Map.entry("spec.machineTemplate.", ""),
          Map.entry("spec.template.spec.", ""),
          Map.entry("spec.template.", ""),
          Map.entry("spec.", ""),
          Map.entry("spec.", "healthCheck."));

  private static final Set<String> VERSIONS = Set.of("spec.version", "spec.template.spec.version");
  private static final Set<String> WITH_SETTINGS =
      Set.of("KubeadmControlPlane", "MachineDeployment", "MachineHealthCheck");

  /**
   * One link in the chain from a value to its source.
   *
   * @param source {@code cluster}, {@code class}, {@code template}, {@code patch}, {@code
   *     variable}, {@code topology} or {@code other}
   */
  public record Origin(String source, String detail) {}

  /** The control plane or one MachineDeployment, in the Cluster or in the class. */
  private record Settings(String path, JsonNode tree) {}

  private final String kind;
  private final Map<String, JsonNode> values;
  private final JsonNode topology;
  private final JsonNode spec;
  private final Settings chosen;
  private final Settings given;
  private final Optional<PatchedTemplate> template;

  /**
   * @param object one of the plan
   */
  public Origins(
      Cluster cluster, ClusterClassSpec clusterClass, TopologyPlan plan, ObjectNode object) {
    kind = object.path("kind").asText();
    values = FieldValues.declared(object);
    topology = Mapper.valueToTree(cluster.getSpec().topology);
    spec = Mapper.valueToTree(clusterClass);
    String deployment =
        object
            .at(
                kind.equals("MachineHealthCheck")
                    ? "/spec/selector/matchLabels"
                    : "/metadata/labels")
            .path(TopologyLabels.DEPLOYMENT)
            .asText("");
    if (deployment.isEmpty()) {
      String part = kind.endsWith("Cluster") ? "infrastructure" : "controlPlane";
      chosen = new Settings("spec.topology." + part, topology.path(part));
      given = new Settings("spec." + part, spec.path(part));
    } else {
      chosen = workers("spec.topology", topology, "name", deployment);
      given = workers("spec", spec, "class", chosen.tree().path("class").asText());
    }
    String from = kind.endsWith("Template") ? kind : kind + "Template";
    template =
        plan.sources().stream()
            .filter(one -> one.deployment().equals(deployment))
            .filter(one -> one.original().path("kind").asText().equals(from))
            .findFirst();
  }

  /** The chain for one path of {@link FieldValues}, from the value to its source. */
  public List<Origin> of(String path) {
    JsonNode value = values.get(path);
    if (value == null) {
      return List.of(new Origin("other", "a default, or set outside the topology; it stays"));
    }
    return setting(path, value)
        .map(List::of)
        .or(() -> template.flatMap(one -> patched(one, path, value)))
        .orElse(
            List.of(new Origin("topology", "a name or label that links the Cluster's objects")));
  }

  private Optional<Origin> setting(String path, JsonNode value) {
    if (!WITH_SETTINGS.contains(kind)) {
      return Optional.empty();
    }
    if (VERSIONS.contains(path)) {
      return Optional.of(new Origin("cluster", "spec.topology.version"));
    }
    return place(chosen, path, value)
        .map(at -> new Origin("cluster", at))
        .or(() -> place(given, path, value).map(at -> new Origin("class", at)));
  }

  private static Optional<String> place(Settings settings, String path, JsonNode value) {
    Map<String, JsonNode> set = FieldValues.of(settings.tree());
    return PLACES.stream()
        .filter(place -> path.startsWith(place.getKey()))
        .map(place -> place.getValue() + path.substring(place.getKey().length()))
        .filter(at -> value.equals(set.get(at)))
        .findFirst()
        .map(at -> settings.path() + "." + at);
  }

  /** Goes back through the operations to the one that wrote the value. */
  private Optional<List<Origin>> patched(PatchedTemplate source, String inObject, JsonNode value) {
    String path = kind.endsWith("Template") ? inObject : "spec.template." + inObject;
    List<PatchStep> steps = source.steps();
    if (!has(after(source, steps.size()), path, value)) {
      String passedOn = "spec.machineTemplate.";
      return inObject.startsWith(passedOn + "metadata.")
          ? patched(source, inObject.substring(passedOn.length()), value)
          : Optional.empty();
    }
    for (int i = steps.size() - 1; i >= 0; i--) {
      PatchStep step = steps.get(i);
      if (FieldValues.isWithin(path, dotted(step.path())) || !has(after(source, i), path, value)) {
        List<Origin> chain = new ArrayList<>();
        chain.add(new Origin("patch", step.patch() + ", " + step.field()));
        step.variables().forEach(name -> variable(name, chain));
        return Optional.of(chain);
      }
    }
    JsonNode original = source.original();
    return Optional.of(
        List.of(
            new Origin(
                "template",
                original.path("kind").asText() + " " + original.at("/metadata/name").asText())));
  }

  private void variable(String name, List<Origin> chain) {
    if (name.equals("builtin")) {
      chain.add(new Origin("variable", "builtin"));
      return;
    }
    JsonNode value = item(topology.path("variables"), "name", name).path("value");
    JsonNode usual =
        item(spec.path("variables"), "name", name).at("/schema/openAPIV3Schema/default");
    if (!item(chosen.tree().at("/variables/overrides"), "name", name).isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(new Origin("cluster", chosen.path() + ".variables.overrides"));
    } else if (!value.isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(
          new Origin(
              "cluster",
              "spec.topology.variables"
                  + (value.equals(usual) ? " (the default of the class)" : "")));
    } else if (!usual.isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(new Origin("class", "the default in spec.variables"));
    } else {
      chain.add(new Origin("variable", name + ", which has no value"));
    }
  }

  private static ObjectNode after(PatchedTemplate source, int steps) {
    return steps == 0 ? source.original() : source.steps().get(steps - 1).result();
  }

  /** At any position of its lists: a later patch may put other items before it. */
  private static boolean has(ObjectNode template, String path, JsonNode value) {
    try {
      return FieldValues.declared(Conversion.toStorage(template)).entrySet().stream()
          .anyMatch(
              one ->
                  one.getValue().equals(value)
                      && unnumbered(one.getKey()).equals(unnumbered(path)));
    } catch (ConversionRefused halfPatched) {
      return false;
    }
  }

  private static String unnumbered(String path) {
    return path.replaceAll("\\[[0-9]+]", "[]");
  }

  private static String dotted(String pointer) {
    String path = "";
    for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
      path = FieldValues.child(path, rest.getMatchingProperty());
    }
    return path;
  }

  private static Settings workers(String path, JsonNode holder, String key, String name) {
    return new Settings(
        path + ".workers.machineDeployments[" + name + "]",
        item(holder.at("/workers/machineDeployments"), key, name));
  }

  private static JsonNode item(JsonNode list, String key, String name) {
    for (JsonNode item : list) {
      if (item.path(key).asText().equals(name)) {
        return item;
      }
    }
    return MissingNode.getInstance();
  }
}
