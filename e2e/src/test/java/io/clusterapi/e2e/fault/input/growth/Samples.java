package io.clusterapi.e2e.fault.input.growth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.util.List;
import java.util.Map;

/** The smallest objects and values that the schemas accept. */
final class Samples {
  static final String NAMESPACE = "growth";
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String INFRASTRUCTURE =
      "{apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: a}";
  private static final String MACHINE =
      "{clusterName: a, bootstrap: {dataSecretName: a}, infrastructureRef: %s}"
          .formatted(INFRASTRUCTURE);

  /** For common kinds whose rules need more than their schemas. */
  private static final Map<String, String> SPECS =
      Map.of(
          "Cluster",
          "{infrastructureRef: %s}".formatted(INFRASTRUCTURE.replace("MachineTemplate", "Cluster")),
          "ClusterClass",
          """
          infrastructure:
            templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: a}
          controlPlane:
            templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: a}
            machineInfrastructure:
              templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: a}
          """,
          "Machine",
          MACHINE.replace("Template", ""),
          "MachineDeployment",
          "{clusterName: a, replicas: 0, template: {spec: %s}}".formatted(MACHINE),
          "KubeadmControlPlane",
          "{version: v1.35.0, machineTemplate: {spec: {infrastructureRef: %s}}}"
              .formatted(INFRASTRUCTURE),
          "KubeadmConfigTemplate",
          "{template: {spec: {format: cloud-config}}}",
          "AWSMachineTemplate",
          "{template: {spec: {instanceType: t3.large}}}");

  private Samples() {}

  static ObjectNode of(Kind kind, String name) {
    ObjectNode object = (ObjectNode) value(Schemas.of(kind).document(), "a");
    object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    ObjectNode metadata = object.putObject("metadata").put("name", name);
    if (kind.namespaced()) {
      metadata.put("namespace", NAMESPACE);
    }
    if (SPECS.containsKey(kind.kind())) {
      object.set("spec", Manifests.value(SPECS.get(kind.kind()), Limits.DEFAULT));
    }
    return object;
  }

  /** An object with the value in the field, and with the required fields on the way there. */
  static ObjectNode with(SchemaField field, String name, JsonNode value) {
    Kind kind = field.kind();
    return (ObjectNode) set(of(kind, name), Schemas.of(kind).document(), field.path(), value);
  }

  private static JsonNode set(JsonNode known, JsonNode schema, List<String> path, JsonNode value) {
    if (path.isEmpty()) {
      return value;
    }
    String step = path.getFirst();
    List<String> rest = path.subList(1, path.size());
    if (step.equals(SchemaField.ITEM)) {
      return JSON.arrayNode().add(set(null, schema.path("items"), rest, value));
    }
    if (step.equals(SchemaField.ENTRY)) {
      return JSON.objectNode().set("a", set(null, schema.get("additionalProperties"), rest, value));
    }
    ObjectNode object = known instanceof ObjectNode given ? given : required(schema, "a");
    return object.set(step, set(object.get(step), schema.at("/properties/" + step), rest, value));
  }

  /** An item of a list or map. It has at least one field, which has the text if it is a string. */
  static JsonNode item(JsonNode schema, String text) {
    JsonNode item = value(schema, text);
    return item instanceof ObjectNode object ? withAnyField(object, schema, text) : item;
  }

  private static JsonNode value(JsonNode schema, String text) {
    if (schema.has("enum")) {
      return schema.get("enum").get(0);
    }
    return switch (schema.path("type").asText()) {
      case "object" ->
          schema.has("minProperties")
              ? withAnyField(required(schema, text), schema, text)
              : required(schema, text);
      case "array" -> JSON.arrayNode().add(item(schema.path("items"), text));
      case "integer", "number" -> JSON.numberNode(schema.path("minimum").asInt(1));
      case "boolean" -> JSON.booleanNode(false);
      default ->
          TextNode.valueOf(
              switch (schema.path("format").asText()) {
                case "date-time" -> "2026-01-31T12:00:00Z";
                case "duration" -> "5m";
                case "byte" -> "dGVzdA==";
                default -> text;
              });
    };
  }

  private static ObjectNode required(JsonNode schema, String text) {
    ObjectNode object = JSON.objectNode();
    for (JsonNode name : schema.path("required")) {
      object.set(name.asText(), value(schema.path("properties").path(name.asText()), text));
    }
    return object;
  }

  private static ObjectNode withAnyField(ObjectNode object, JsonNode schema, String text) {
    JsonNode fields = schema.path("properties");
    if (object.isEmpty() && !fields.isEmpty()) {
      String name = fields.has("name") ? "name" : fields.fieldNames().next();
      object.set(name, value(fields.get(name), text));
    }
    return object;
  }
}
