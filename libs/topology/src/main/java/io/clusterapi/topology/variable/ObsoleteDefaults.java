package io.clusterapi.topology.variable;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.ClusterTopology.VariableValue;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Removes from a Cluster the values that only a default has set, once the class no longer defines
 * their variable or property. Defaults are filled in after a write's field managers are recorded,
 * so they have no manager. A patch or an update that repeats a stored value takes no ownership
 * either. If such a client maintains the variables, the values are only ignored, and stay stored.
 */
public final class ObsoleteDefaults {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private final List<String> removed = new ArrayList<>();

  private ObsoleteDefaults() {}

  /**
   * Changes a Cluster that is to be stored, if no client can have written the values unrecorded.
   *
   * @param spec with all variables of the class, also those of its extensions
   * @return the removed variables and properties, as dotted names
   */
  public static List<String> remove(Cluster cluster, ClusterClassSpec spec) {
    return remove(cluster, spec, true);
  }

  private static List<String> remove(Cluster cluster, ClusterClassSpec spec, boolean stored) {
    ClusterTopology topology = cluster.getSpec().topology;
    if (topology.variables == null) {
      return List.of();
    }
    Map<String, JsonNode> schemas = new HashMap<>();
    Stream.ofNullable(spec.variables)
        .flatMap(List::stream)
        .forEach(variable -> schemas.put(variable.name, variable.schema.openAPIV3Schema));
    // Most Clusters have nothing undefined, and their managed fields need not be read.
    if (topology.variables.stream()
        .allMatch(one -> schemas.containsKey(one.name) && !hasUndefined(one, schemas))) {
      return List.of();
    }
    Optional<Authors> authors = Authors.ofVariables(cluster.getMetadata());
    if (authors.isEmpty() || (stored && hasUnrecordedWrites(cluster.getMetadata()))) {
      return List.of();
    }
    ObsoleteDefaults obsolete = new ObsoleteDefaults();
    List<VariableValue> kept = new ArrayList<>();
    for (VariableValue variable : topology.variables) {
      Authors own = authors.get().variable(variable.name);
      if (schemas.containsKey(variable.name) && variable.value != null) {
        variable.value = variable.value.deepCopy();
        obsolete.prune(
            variable.value, schemas.get(variable.name), own.field("value"), variable.name);
      }
      if (schemas.containsKey(variable.name) || own.exist()) {
        kept.add(variable);
      } else {
        obsolete.removed.add(variable.name);
      }
    }
    topology.variables = kept.isEmpty() ? null : kept;
    return obsolete.removed;
  }

  /**
   * Removes all such values from a copy that is checked or planned, and never stored.
   *
   * @return whether there were any
   */
  public static boolean ignore(ObjectNode tree, ClusterClassSpec spec) {
    Cluster cluster = Mapper.fromTree(tree, Cluster.class);
    if (remove(cluster, spec, false).isEmpty()) {
      return false;
    }
    List<VariableValue> kept = cluster.getSpec().topology.variables;
    if (kept == null) {
      tree.withObject("/spec/topology").remove("variables");
    } else {
      tree.withObject("/spec/topology").set("variables", Mapper.json().valueToTree(kept));
    }
    return true;
  }

  /** Whether the class or a variable is managed by a client that leaves no list of its fields. */
  private static boolean hasUnrecordedWrites(ObjectMeta metadata) {
    boolean listed =
        metadata.getAnnotations() != null && metadata.getAnnotations().containsKey(LAST_APPLIED);
    return metadata.getManagedFields().stream()
        .filter(entry -> !"Apply".equals(entry.getOperation()))
        .filter(entry -> !(listed && "kubectl-client-side-apply".equals(entry.getManager())))
        .map(entry -> Mapper.valueToTree(entry).at("/fieldsV1/f:spec/f:topology"))
        .anyMatch(topology -> topology.has("f:variables") || topology.has("f:classRef"));
  }

  private static boolean hasUndefined(VariableValue variable, Map<String, JsonNode> schemas) {
    if (variable.value == null || !variable.value.isContainerNode()) {
      return false;
    }
    ObsoleteDefaults trial = new ObsoleteDefaults();
    trial.prune(variable.value.deepCopy(), schemas.get(variable.name), Authors.NONE, "");
    return !trial.removed.isEmpty();
  }

  /** A list has one set of authors as a whole, so a written list stays as it is. */
  private void prune(JsonNode value, JsonNode schema, Authors authors, String path) {
    if (value.isArray() && !authors.exist() && schema.has("items")) {
      value.forEach(item -> prune(item, schema.get("items"), authors, path));
    }
    if (!(value instanceof ObjectNode object)) {
      return;
    }
    boolean open =
        schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()
            || schema.path("additionalProperties").asBoolean();
    for (String name : object.propertyStream().map(Map.Entry::getKey).toList()) {
      JsonNode nested =
          schema.path("properties").has(name)
              ? schema.path("properties").get(name)
              : schema.path("additionalProperties");
      if (nested.isObject()) {
        prune(object.get(name), nested, authors.field(name), path + "." + name);
      } else if (!open && !authors.field(name).exist()) {
        object.remove(name);
        removed.add(path + "." + name);
      }
    }
  }

  /**
   * The evidence that somebody has written a field.
   *
   * @param managed the field in the field set of each manager that has it
   * @param applied the field in the last client-side apply, which takes no ownership of a value
   *     that it leaves unchanged
   */
  private record Authors(List<JsonNode> managed, JsonNode applied) {
    static final Authors NONE = new Authors(List.of(), MissingNode.getInstance());

    /** Empty if the Cluster's records cannot prove that a variable has no author. */
    static Optional<Authors> ofVariables(ObjectMeta metadata) {
      JsonNode applied;
      try {
        Map<String, String> annotations = metadata.getAnnotations();
        applied =
            Mapper.json()
                .readTree(
                    annotations == null ? "{}" : annotations.getOrDefault(LAST_APPLIED, "{}"));
      } catch (JsonProcessingException _) {
        return Optional.empty();
      }
      List<JsonNode> managed =
          Stream.ofNullable(metadata.getManagedFields())
              .flatMap(List::stream)
              .<JsonNode>map(entry -> Mapper.valueToTree(entry).path("fieldsV1"))
              .toList();
      Authors topology = new Authors(managed, applied).field("spec").field("topology");
      Authors variables = topology.field("variables");
      // Every topology was written with a class. If that has no manager, the managers were reset.
      boolean complete = !topology.field("classRef").field("name").managed().isEmpty();
      boolean ownedAsWhole = variables.managed().stream().anyMatch(JsonNode::isEmpty);
      return complete && !ownedAsWhole ? Optional.of(variables) : Optional.empty();
    }

    boolean exist() {
      return !managed.isEmpty() || !applied.isMissingNode();
    }

    Authors field(String name) {
      return below(fields -> fields.path("f:" + name), applied.path(name));
    }

    Authors variable(String name) {
      String key = "k:" + Mapper.json().createObjectNode().put("name", name);
      return below(
          fields -> fields.path(key),
          applied
              .valueStream()
              .filter(entry -> entry.path("name").asText().equals(name))
              .findFirst()
              .orElse(MissingNode.getInstance()));
    }

    private Authors below(UnaryOperator<JsonNode> step, JsonNode appliedBelow) {
      return new Authors(
          managed.stream().map(step).filter(fields -> !fields.isMissingNode()).toList(),
          appliedBelow);
    }
  }
}
