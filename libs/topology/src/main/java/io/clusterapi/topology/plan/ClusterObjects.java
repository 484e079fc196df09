package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import java.util.Map;

/** Makes new objects with the namespace and the labels of one Cluster's topology. */
final class ClusterObjects {
  static final String CORE_VERSION = Groups.CLUSTER + "/" + Groups.V1BETA2;

  private ClusterObjects() {}

  static ObjectNode create(Cluster cluster, String apiVersion, String kind, String name) {
    ObjectNode object =
        JsonNodeFactory.instance.objectNode().put("apiVersion", apiVersion).put("kind", kind);
    object
        .putObject("metadata")
        .put("name", name)
        .put("namespace", cluster.getMetadata().getNamespace())
        .putObject("labels")
        .put(Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName())
        .put(TopologyLabels.OWNED, "");
    return object;
  }

  /** The object that a template describes, under the name by which the Cluster refers to it. */
  static ObjectNode fromTemplate(
      Cluster cluster, ObjectNode template, ContractVersionedObjectReference reference) {
    String templateKind = template.path("kind").asText();
    if (!templateKind.equals(reference.kind + "Template")) {
      throw new TopologyFailure(
          ("the Cluster uses the kind %s, but its ClusterClass uses a %s: choose a class whose"
                  + " templates match the Cluster's kinds")
              .formatted(reference.kind, templateKind));
    }
    JsonNode inner = template.at("/spec/template");
    ObjectNode object =
        create(cluster, template.path("apiVersion").asText(), reference.kind, reference.name);
    Metadata.add(object, inner.path("metadata"));
    object.set(
        "spec",
        inner.path("spec").isObject() ? inner.path("spec").deepCopy() : object.objectNode());
    dropEmptyEndpoint(object);
    return object;
  }

  /** Upstream's webhooks write these values into templates. They would undo the provider's. */
  private static void dropEmptyEndpoint(ObjectNode object) {
    if (object.at("/spec/controlPlaneEndpoint") instanceof ObjectNode endpoint) {
      endpoint.removeIf(value -> value.isNumber() ? value.asInt() == 0 : value.asText().isEmpty());
      if (endpoint.isEmpty()) {
        object.withObject("/spec").remove("controlPlaneEndpoint");
      }
    }
  }

  /**
   * @param contents the checks and the remediation
   */
  static ObjectNode healthCheck(
      Cluster cluster, String name, ObjectNode contents, Map<String, String> selector) {
    ObjectNode object = create(cluster, CORE_VERSION, "MachineHealthCheck", name);
    ObjectNode spec = object.putObject("spec");
    spec.put("clusterName", cluster.getMetadata().getName());
    spec.putObject("selector").set("matchLabels", Mapper.json().valueToTree(selector));
    spec.setAll(contents);
    return object;
  }

  /** A reference to a template. */
  static ObjectNode referenceTo(ObjectNode template) {
    String apiVersion = template.path("apiVersion").asText();
    return template
        .objectNode()
        .put("apiGroup", apiVersion.substring(0, apiVersion.indexOf('/')))
        .put("kind", template.path("kind").asText())
        .put("name", Metadata.name(template));
  }
}
