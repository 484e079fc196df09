package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.TemplateMetadata;
import java.util.Map;

/** Labels and annotations. The topology overrides the class. */
final class Metadata {
  private Metadata() {}

  static Map<String, String> annotations(TemplateMetadata metadata) {
    return metadata == null || metadata.annotations == null ? Map.of() : metadata.annotations;
  }

  private static ObjectNode labels(TemplateMetadata fromTopology, TemplateMetadata fromClass) {
    ObjectNode labels = JsonNodeFactory.instance.objectNode();
    for (TemplateMetadata metadata : new TemplateMetadata[] {fromClass, fromTopology}) {
      if (metadata != null && metadata.labels != null) {
        metadata.labels.forEach(labels::put);
      }
    }
    return labels;
  }

  /** Leaves out the annotations that control the order of an upgrade. */
  private static ObjectNode annotations(TemplateMetadata fromTopology, TemplateMetadata fromClass) {
    ObjectNode annotations = JsonNodeFactory.instance.objectNode();
    annotations(fromClass).forEach(annotations::put);
    annotations(fromTopology).forEach(annotations::put);
    annotations.remove(TopologyLabels.DEFER_UPGRADE);
    annotations.remove(TopologyLabels.HOLD_UPGRADES);
    return annotations;
  }

  /**
   * Adds labels and annotations. The labels that name the Cluster and the topology stay as they
   * are.
   */
  static void add(ObjectNode object, JsonNode metadata) {
    addAll(object, metadata.path("labels"), metadata.path("annotations"));
  }

  static void add(ObjectNode object, TemplateMetadata fromTopology, TemplateMetadata fromClass) {
    addAll(object, labels(fromTopology, fromClass), annotations(fromTopology, fromClass));
  }

  private static void addAll(ObjectNode object, JsonNode labels, JsonNode annotations) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    ObjectNode present = metadata.withObjectProperty("labels");
    labels
        .properties()
        .forEach(label -> {
          if (!label.getKey().startsWith("topology.cluster.x-k8s.io/")
              && !label.getKey().equals("cluster.x-k8s.io/cluster-name")) {
            present.set(label.getKey(), label.getValue());
          }
        });
    if (!annotations.isEmpty()) {
      metadata.withObjectProperty("annotations").setAll((ObjectNode) annotations);
    }
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  static void markClonedFrom(ObjectNode object, TemplateRef template) {
    String group = template.apiVersion.substring(0, template.apiVersion.indexOf('/'));
    object
        .withObject("/metadata/annotations")
        .put(TopologyLabels.CLONED_FROM_NAME, template.name)
        .put(TopologyLabels.CLONED_FROM_KIND, template.kind + "." + group);
  }

  /** The labels and annotations of an object, as patches see them. */
  static ObjectNode labelsAndAnnotations(ObjectNode object) {
    ObjectNode holder = JsonNodeFactory.instance.objectNode();
    propagate(object, holder);
    return holder.withObjectProperty("metadata");
  }

  /** Copies the labels and annotations of an object to its template for Machines. */
  static void propagate(ObjectNode object, ObjectNode template) {
    JsonNode metadata = object.path("metadata");
    ObjectNode target = template.withObjectProperty("metadata");
    for (String field : new String[] {"labels", "annotations"}) {
      if (!metadata.path(field).isEmpty()) {
        target.withObjectProperty(field).setAll((ObjectNode) metadata.path(field));
      }
    }
    if (target.path("annotations") instanceof ObjectNode annotations) {
      annotations.remove(TopologyLabels.CLONED_FROM_NAME);
      annotations.remove(TopologyLabels.CLONED_FROM_KIND);
      if (annotations.isEmpty()) {
        target.remove("annotations");
      }
    }
  }
}
