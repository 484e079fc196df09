package io.clusterapi.topology.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.Admission;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.topology.patch.ClassPatches;
import io.clusterapi.topology.patch.PatchFailure;
import io.clusterapi.topology.patch.PatchStep;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The templates of a class, and the copies of them that belong to one Cluster. A copy never
 * changes: another content is another copy with another name, and owners of Machines roll out the
 * new one.
 */
final class ClassTemplates {
  private static final ObjectWriter SORTED =
      Mapper.json().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

  private final Cluster cluster;
  private final ClassPatches patches;
  private final Map<TemplateKey, ObjectNode> templates;
  private final List<ObjectNode> own;
  private final List<ObjectNode> copies = new ArrayList<>();
  private final List<PatchedTemplate> sources = new ArrayList<>();

  ClassTemplates(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      List<ObjectNode> own) {
    this.cluster = cluster;
    this.patches = new ClassPatches(spec);
    this.templates = templates;
    this.own = own;
  }

  /** The template as the patches make it, in the version that is stored. */
  ObjectNode patched(TemplateRef reference, TemplateUse use, ObjectNode variables) {
    ObjectNode template = templates.get(TemplateKey.of(reference));
    if (template == null) {
      throw new TopologyFailure(
          "the ClusterClass refers to "
              + reference.kind
              + " "
              + reference.name
              + ", which does not exist");
    }
    try {
      List<PatchStep> steps = new ArrayList<>();
      ObjectNode patched =
          Conversion.toStorage(patches.apply(template, use, variables, steps::add));
      String deployment = variables.at("/builtin/machineDeployment/topologyName").asText("");
      sources.add(new PatchedTemplate(deployment, template, steps));
      dropEmptyLists(patched.path("spec"), false);
      return patched;
    } catch (PatchFailure | ConversionRefused e) {
      throw new TopologyFailure(
          "ClusterClass " + cluster.getSpec().topology.classRef.name + ", " + e.getMessage(), e);
    }
  }

  /**
   * Patches make lists for others to add to; one that stays empty says nothing. The exception is in
   * nodeRegistration: an empty list of taints removes kubeadm's default taint.
   */
  private static void dropEmptyLists(JsonNode node, boolean registration) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .removeIf(
              field ->
                  field.getValue().isArray()
                      && field.getValue().isEmpty()
                      && !(registration && field.getKey().equals("taints")));
      object
          .properties()
          .forEach(
              field -> dropEmptyLists(field.getValue(), field.getKey().equals("nodeRegistration")));
    } else {
      node.forEach(element -> dropEmptyLists(element, false));
    }
  }

  /** The templates patched so far. */
  List<PatchedTemplate> sources() {
    return List.copyOf(sources);
  }

  /**
   * Makes the Cluster's own copy of a template.
   *
   * @param current name of the copy in use; empty if there is none
   * @return its name: the current one if the content is the same
   */
  String copy(
      TemplateRef reference, ObjectNode patched, String prefix, String current, String deployment) {
    ObjectNode copy = Mapper.json().createObjectNode();
    copy.set("apiVersion", patched.get("apiVersion"));
    copy.set("kind", patched.get("kind"));
    ObjectNode metadata = copy.putObject("metadata");
    metadata.put("namespace", cluster.getMetadata().getNamespace());
    ObjectNode labels = metadata.putObject("labels");
    patched
        .path("metadata")
        .path("labels")
        .properties()
        .forEach(label -> labels.set(label.getKey(), label.getValue()));
    labels.put(Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName());
    labels.put(TopologyLabels.OWNED, "");
    if (!deployment.isEmpty()) {
      labels.put(TopologyLabels.DEPLOYMENT, deployment);
    }
    clonedFrom(metadata, reference);
    metadata
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", Groups.CLUSTER + "/" + Groups.V1BETA2)
        .put("kind", "Cluster")
        .put("name", cluster.getMetadata().getName())
        .put("uid", cluster.getMetadata().getUid());
    copy.set("spec", patched.path("spec"));
    String name = prefix + "-" + suffix(copy);
    metadata.put("name", name);
    ObjectNode complete = admitted(copy, reference);
    if (!current.isEmpty() && !current.equals(name) && isCurrent(complete, current)) {
      // Made by an older build that fills in other defaults, or from what says the same.
      metadata.put("name", current);
    }
    copies.add(copy);
    return metadata.path("name").asText();
  }

  static void clonedFrom(ObjectNode metadata, TemplateRef reference) {
    metadata
        .withObjectProperty("annotations")
        .put(TopologyLabels.CLONED_FROM_NAME, reference.name)
        .put(
            TopologyLabels.CLONED_FROM_KIND,
            reference.kind
                + "."
                + reference.apiVersion.substring(0, reference.apiVersion.indexOf('/')));
  }

  /** The copies made so far. */
  List<ObjectNode> copies() {
    return copies;
  }

  private String suffix(ObjectNode copy) {
    try {
      return ChildNames.suffix(
          8,
          cluster.getMetadata().getUid(),
          copy.path("kind").asText(),
          SORTED.writeValueAsString(copy.get("spec")));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree is always written", e);
    }
  }

  private boolean isCurrent(ObjectNode complete, String name) {
    Optional<ObjectNode> existing =
        own.stream()
            .filter(one -> one.path("kind").equals(complete.path("kind")))
            .filter(one -> one.path("metadata").path("name").asText().equals(name))
            .findFirst();
    return existing.map(one -> same(one.path("spec"), complete.path("spec"))).orElse(false);
  }

  private static boolean same(JsonNode one, JsonNode other) {
    try {
      return SORTED.writeValueAsString(one).equals(SORTED.writeValueAsString(other));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree is always written", e);
    }
  }

  /**
   * What the owner of the kind would store. Asked here, a mistake is told before half is applied.
   */
  static ObjectNode admitted(ObjectNode object, TemplateRef reference) {
    Kind kind =
        Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
            .orElseThrow(
                () -> new TopologyFailure("there is no kind " + object.path("kind").asText()));
    try {
      return Admission.admit(kind, object, Optional.empty(), FieldValidation.STRICT).object();
    } catch (AdmissionRefused e) {
      throw new TopologyFailure(
          "what the patches make of "
              + reference.kind
              + " "
              + reference.name
              + " is refused: "
              + e.getMessage(),
          e);
    }
  }
}
