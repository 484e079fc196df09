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
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.patch.PatchStep;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.PatchedTemplate;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The origins of the values of one object of a topology. */
public final class Origins {
  /**
   * Prefixes of paths in the objects, each with the matching prefix in the topology and the class.
   */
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
  private static final Set<String> WORKER_KINDS =
      Set.of("MachineDeployment", "MachinePool", "MachineHealthCheck");

  /**
   * One link in the chain from a value to its source.
   *
   * @param source {@code cluster}, {@code class}, {@code template}, {@code patch}, {@code
   *     variable}, {@code topology} or {@code other}
   */
  public record Origin(String source, String detail) {}

  /** The control plane or one entry of the workers, in the Cluster or in the class. */
  private record Settings(String path, JsonNode tree) {}

  private final String kind;
  private final boolean hasSettings;
  private final Map<String, JsonNode> values;
  private final JsonNode topology;
  private final JsonNode spec;
  private final Settings ofTopology;
  private final Settings ofClass;
  private final Optional<PatchedTemplate> template;

  /** The template before the first operation and after each operation. */
  private final List<ObjectNode> versions;

  /**
   * @param object an object of the plan
   */
  public Origins(
      Cluster cluster, ClusterClassSpec clusterClass, TopologyPlan plan, ObjectNode object) {
    kind = object.path("kind").asText();
    hasSettings = WORKER_KINDS.contains(kind) || CurrentTopology.isControlPlane(object);
    values = FieldValues.declared(object);
    topology = Mapper.valueToTree(cluster.getSpec().topology);
    spec = Mapper.valueToTree(clusterClass);
    JsonNode labels =
        object.at(
            kind.equals("MachineHealthCheck") ? "/spec/selector/matchLabels" : "/metadata/labels");
    WorkerKind workers = labels.has(TopologyLabels.POOL) ? WorkerKind.POOL : WorkerKind.DEPLOYMENT;
    String entry = labels.path(workers.label()).asText("");
    if (entry.isEmpty()) {
      String part = kind.endsWith("Cluster") ? "infrastructure" : "controlPlane";
      ofTopology = new Settings("spec.topology." + part, topology.path(part));
      ofClass = new Settings("spec." + part, spec.path(part));
    } else {
      ofTopology = workers(workers, "spec.topology", topology, "name", entry);
      ofClass = workers(workers, "spec", spec, "class", ofTopology.tree().path("class").asText());
    }
    String from = kind.endsWith("Template") ? kind : kind + "Template";
    template =
        plan.sources().stream()
            .filter(source -> source.workers().equals(workers.key(entry)))
            .filter(source -> source.original().path("kind").asText().equals(from))
            .findFirst();
    versions = template.map(Origins::replay).orElse(List.of());
  }

  /** The class's template from which the object is made. */
  public Optional<ObjectNode> template() {
    return template.map(PatchedTemplate::original);
  }

  /** The chain for one path of {@link FieldValues}, from the value to its source. */
  public List<Origin> of(String path) {
    JsonNode value = values.get(path);
    if (value == null) {
      return List.of(
          new Origin(
              "other",
              "this value is a default or was set outside the topology; the topology does not change it"));
    }
    return findSetting(path, value)
        .map(List::of)
        .or(() -> template.flatMap(source -> traceTemplate(source, path, value)))
        .orElse(
            List.of(
                new Origin(
                    "topology",
                    "a name or label that the topology sets to link the Cluster's objects")));
  }

  private Optional<Origin> findSetting(String path, JsonNode value) {
    if (!hasSettings) {
      return Optional.empty();
    }
    if (VERSIONS.contains(path)) {
      return Optional.of(new Origin("cluster", "spec.topology.version"));
    }
    return findPlace(ofTopology, path, value)
        .map(at -> new Origin("cluster", at))
        .or(() -> findPlace(ofClass, path, value).map(at -> new Origin("class", at)));
  }

  private static Optional<String> findPlace(Settings settings, String path, JsonNode value) {
    Map<String, JsonNode> set = FieldValues.of(settings.tree());
    return PLACES.stream()
        .filter(place -> path.startsWith(place.getKey()))
        .map(place -> place.getValue() + path.substring(place.getKey().length()))
        .filter(at -> value.equals(set.get(at)))
        .findFirst()
        .map(at -> settings.path() + "." + at);
  }

  /** Goes back through the operations to find the operation that wrote the value. */
  private Optional<List<Origin>> traceTemplate(
      PatchedTemplate source, String inObject, JsonNode value) {
    String path = kind.endsWith("Template") ? inObject : "spec.template." + inObject;
    List<PatchStep> steps = source.steps();
    if (!contains(versions.get(steps.size()), path, value)) {
      String passedOn = "spec.machineTemplate.";
      return inObject.startsWith(passedOn + "metadata.")
          ? traceTemplate(source, inObject.substring(passedOn.length()), value)
          : Optional.empty();
    }
    for (int i = steps.size() - 1; i >= 0; i--) {
      PatchStep step = steps.get(i);
      if (FieldValues.isWithin(path, toFieldPath(step.path()))
          || !contains(versions.get(i), path, value)) {
        List<Origin> chain = new ArrayList<>();
        chain.add(new Origin("patch", step.patch() + ", " + step.field()));
        step.variables().forEach(name -> addVariable(name, chain));
        return Optional.of(chain);
      }
    }
    ObjectNode original = source.original();
    if (inObject.startsWith("metadata.") && !contains(original, path, value)) {
      return Optional.empty();
    }
    return Optional.of(
        List.of(
            new Origin(
                "template",
                original.path("kind").asText() + " " + original.at("/metadata/name").asText())));
  }

  private void addVariable(String name, List<Origin> chain) {
    if (name.equals("builtin")) {
      chain.add(new Origin("variable", "builtin"));
      return;
    }
    JsonNode value = findItem(topology.path("variables"), "name", name).path("value");
    JsonNode defaultValue =
        findItem(spec.path("variables"), "name", name).at("/schema/openAPIV3Schema/default");
    if (!findItem(ofTopology.tree().at("/variables/overrides"), "name", name).isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(new Origin("cluster", ofTopology.path() + ".variables.overrides"));
    } else if (!value.isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(
          new Origin(
              "cluster",
              "spec.topology.variables"
                  + (value.equals(defaultValue) ? " (the default of the class)" : "")));
    } else if (!defaultValue.isMissingNode()) {
      chain.add(new Origin("variable", name));
      chain.add(new Origin("class", "the default in spec.variables"));
    } else {
      chain.add(new Origin("variable", name + ", which has no value"));
    }
  }

  private static List<ObjectNode> replay(PatchedTemplate source) {
    List<ObjectNode> versions = new ArrayList<>(List.of(source.start()));
    source.steps().forEach(step -> versions.add(step.applyTo(versions.getLast())));
    return versions;
  }

  /** Ignores positions in lists, because a later patch may insert items before the value. */
  private static boolean contains(ObjectNode template, String path, JsonNode value) {
    try {
      return FieldValues.declared(Conversion.toStorage(template)).entrySet().stream()
          .anyMatch(field ->
              field.getValue().equals(value)
                  && withoutIndexes(field.getKey()).equals(withoutIndexes(path)));
    } catch (ConversionRefused _) {
      return false;
    }
  }

  private static String withoutIndexes(String path) {
    return path.replaceAll("\\[[0-9]+]", "[]");
  }

  private static String toFieldPath(String pointer) {
    String path = "";
    for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
      path = FieldValues.child(path, rest.getMatchingProperty());
    }
    return path;
  }

  private static Settings workers(
      WorkerKind kind, String path, JsonNode holder, String key, String name) {
    return new Settings(
        path + "." + kind.path() + "[" + name + "]", findItem(kind.entries(holder), key, name));
  }

  private static JsonNode findItem(JsonNode list, String key, String name) {
    for (JsonNode item : list) {
      if (item.path(key).asText().equals(name)) {
        return item;
      }
    }
    return MissingNode.getInstance();
  }
}
