package io.clusterapi.e2e.inline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.WorkerKind;
import java.util.List;

/** Rewrites a manifest as a user would: a first patch of the class replaces its templates. */
final class InlineClass {
  private final List<ObjectNode> manifest;
  private final ObjectNode patch = Mapper.json().createObjectNode().put("name", "content");

  private InlineClass(List<ObjectNode> manifest) {
    this.manifest = manifest;
  }

  /** A copy of the manifest without template objects. */
  static List<ObjectNode> of(List<ObjectNode> original) {
    List<ObjectNode> manifest = original.stream().map(ObjectNode::deepCopy).toList();
    new InlineClass(manifest).rewrite(find(manifest, "ClusterClass").withObject("/spec"));
    return manifest.stream().filter(object -> !kind(object).endsWith("Template")).toList();
  }

  static ObjectNode find(List<ObjectNode> manifest, String kind) {
    return manifest.stream().filter(object -> kind(object).equals(kind)).findFirst().orElseThrow();
  }

  private void rewrite(ObjectNode spec) {
    inline(spec.path("infrastructure"), match().put("infrastructureCluster", true));
    inline(spec.path("controlPlane"), match().put("controlPlane", true));
    inline(spec.at("/controlPlane/machineInfrastructure"), match().put("controlPlane", true));
    for (WorkerKind workers : WorkerKind.values()) {
      for (JsonNode worker : workers.entries(spec)) {
        ObjectNode match = match();
        match.withArray("/" + workers.field() + "Class/names").add(worker.path("class"));
        inline(worker.path("bootstrap"), match);
        inline(worker.path("infrastructure"), match);
      }
    }
    spec.withArray("patches").insert(0, patch);
  }

  private void inline(JsonNode place, ObjectNode match) {
    if (!(place instanceof ObjectNode holder)) {
      return;
    }
    ObjectNode reference = (ObjectNode) holder.remove("templateRef");
    JsonNode name = reference.remove("name");
    holder.set("template", reference);
    for (ObjectNode template : manifest) {
      if (kind(template).equals(kind(reference)) && template.at("/metadata/name").equals(name)) {
        ObjectNode definition = patch.withArray("definitions").addObject();
        definition.set("selector", reference.deepCopy().set("matchResources", match));
        definition
            .putArray("jsonPatches")
            .addObject()
            .put("op", "add")
            .put("path", "/spec")
            .set("value", template.path("spec").deepCopy());
      }
    }
  }

  private static ObjectNode match() {
    return Mapper.json().createObjectNode();
  }

  private static String kind(JsonNode object) {
    return object.path("kind").asText();
  }
}
