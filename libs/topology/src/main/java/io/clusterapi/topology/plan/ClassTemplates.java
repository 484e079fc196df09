package io.clusterapi.topology.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.model.schema.EmptyField;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import io.clusterapi.topology.patch.ClassPatches;
import io.clusterapi.topology.patch.PatchFailure;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The templates of a class, and one Cluster's copies of them. The spec of a copy never changes. New
 * content makes a copy with a new name, and the owners of Machines roll it out.
 */
final class ClassTemplates {
  private static final ObjectWriter SORTED =
      Mapper.json().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

  private final Cluster cluster;
  private final ClassPatches patches;
  private final Map<TemplateKey, ObjectNode> templates;
  private final List<ObjectNode> storedCopies;
  private final ObjectNode global;
  private final TemplateKey controlPlaneTemplate;
  private final Budget budget = new Budget();

  ClassTemplates(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      List<ObjectNode> storedCopies,
      ExternalPatches external) {
    this.global = Builtins.ofCluster(cluster);
    this.cluster = cluster;
    this.patches = new ClassPatches(spec, budget, external);
    this.templates = templates;
    this.storedCopies = storedCopies;
    this.controlPlaneTemplate = TemplateKey.of(spec.controlPlane.source());
  }

  /** Whether the class has a foreign control plane of the contract v1beta1. */
  boolean hasOlderControlPlane() {
    ObjectNode template = templates.get(controlPlaneTemplate);
    return controlPlaneTemplate.isForeign()
        && template != null
        && template
            .at("/metadata/annotations")
            .path(ForeignKinds.CONTRACT_ANNOTATION)
            .asText()
            .equals(Groups.V1BETA1);
  }

  /** Applies the patches of the class to a template. All calls share one budget. */
  PatchedTemplate patch(TemplateRef reference, TemplateUse use, ObjectNode variables) {
    TemplateKey key = TemplateKey.of(reference);
    ObjectNode template = key.isInline() ? emptyTemplate(key) : templates.get(key);
    if (template == null) {
      throw TopologyFailure.ofMissingTemplate(reference.kind, reference.name);
    }
    String source = "ClusterClass " + cluster.getSpec().topology.classRef.name + ", ";
    try {
      budget.spendOnResult(template.path("spec"));
      ObjectNode start = withPlannedMetadata(template, reference, use, variables);
      ClassPatches.Result patched =
          patches.apply(
              new ExternalPatches.Item(
                  findHolder(reference, use, variables), start, global, variables),
              use);
      keepOwnAnnotations(template, patched.template());
      ObjectNode result = normalize(patched.template());
      if (key.isInline()) {
        dropEmptyParents(result);
      }
      return new PatchedTemplate(
          Builtins.workersKey(variables),
          template,
          start,
          patched.steps(),
          result,
          patched.warnings().stream().map(warning -> source + warning).toList());
    } catch (PatchFailure e) {
      throw new TopologyFailure(source + e.getMessage(), e);
    } catch (ConversionRefused e) {
      throw new TopologyFailure(source + e.withoutInput());
    } catch (LimitExceeded e) {
      throw new TopologyFailure(source + key.title() + ": " + e.getMessage(), e);
    }
  }

  /** It has the parents of all fields, so that a patch may add a single field or the whole spec. */
  private static ObjectNode emptyTemplate(TemplateKey key) {
    ObjectNode template = Mapper.json().createObjectNode();
    template.put("apiVersion", key.apiVersion()).put("kind", key.kind()).putObject("metadata");
    template.withObject("/spec/template/spec");
    return template;
  }

  /** Some kinds require these objects, and others reject them if no patch has filled them. */
  private static void dropEmptyParents(ObjectNode template) {
    Kinds.findByApiVersion(template.path("apiVersion").asText(), template.path("kind").asText())
        .ifPresent(kind ->
            Schemas.of(kind)
                .removeEmpty(
                    template,
                    MissingNode.getInstance(),
                    field -> field.verdict() == EmptyField.Verdict.TOO_SMALL));
    if (template.path("spec").size() == 1
        && template.at("/spec/template") instanceof ObjectNode inner
        && inner.isEmpty()) {
      template.remove("spec");
    }
  }

  /**
   * Patches see the labels and annotations that the Cluster's object would get without them. Those
   * of a copy are the template's own. Those of any other object are below {@code spec.template}.
   */
  private ObjectNode withPlannedMetadata(
      ObjectNode template, TemplateRef reference, TemplateUse use, ObjectNode variables) {
    boolean controlPlane = TemplateKey.of(reference).equals(controlPlaneTemplate);
    boolean copied =
        use.role() == TemplateUse.Role.WORKERS
            || (use.role() == TemplateUse.Role.CONTROL_PLANE && !controlPlane);
    ObjectNode start = template.deepCopy();
    ObjectNode holder = copied ? start : start.withObject("/spec/template");
    if (controlPlane) {
      Metadata.add(holder, variables.at("/builtin/controlPlane/metadata"));
    }
    ObjectNode labels = holder.withObject("/metadata/labels");
    labels.put(Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName());
    labels.put(TopologyLabels.OWNED, "");
    for (WorkerKind workers : WorkerKind.values()) {
      JsonNode entry = variables.path("builtin").path(workers.field()).path("topologyName");
      if (entry.isTextual()) {
        labels.set(workers.label(), entry);
      }
    }
    Metadata.markClonedFrom(holder, reference);
    return start;
  }

  /** No patch changes the annotations of the services: one holds fields that v1beta1 lacks. */
  private static void keepOwnAnnotations(ObjectNode original, ObjectNode patched) {
    ObjectNode annotations = patched.objectNode();
    patched.at("/metadata/annotations").forEachEntry(annotations::set);
    annotations.properties().removeIf(entry -> !TopologyLabels.reachesCopies(entry.getKey()));
    original
        .at("/metadata/annotations")
        .propertyStream()
        .filter(entry -> !TopologyLabels.reachesCopies(entry.getKey()))
        .forEach(entry -> annotations.set(entry.getKey(), entry.getValue()));
    patched.withObjectProperty("metadata").set("annotations", annotations);
  }

  /** A foreign template keeps its version, and its empty lists, whose meaning is unknown. */
  private static ObjectNode normalize(ObjectNode template) {
    if (ForeignKinds.isForeign(template)) {
      return template.deepCopy();
    }
    ObjectNode stored = Conversion.toStorage(template);
    dropEmptyLists(stored.path("spec"), false);
    return stored;
  }

  /** The object and the field that will refer to what is made from a template. */
  private ObjectNode findHolder(TemplateRef reference, TemplateUse use, ObjectNode variables) {
    ObjectNode holder =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", ClusterObjects.CORE_VERSION)
            .put("kind", "Cluster");
    holder
        .put("namespace", cluster.getMetadata().getNamespace())
        .put("name", cluster.getMetadata().getName());
    boolean infrastructure =
        (reference.apiVersion.startsWith(Groups.INFRASTRUCTURE + "/")
                && ManagedService.of(reference.kind).isEmpty())
            || reference.kind.endsWith("MachineTemplate");
    ContractVersionedObjectReference controlPlane = cluster.getSpec().controlPlaneRef;
    WorkerKind workers =
        use.role() == TemplateUse.Role.POOL ? WorkerKind.POOL : WorkerKind.DEPLOYMENT;
    return switch (use.role()) {
      case INFRASTRUCTURE -> holder.put("fieldPath", "spec.infrastructureRef");
      case CONTROL_PLANE ->
          infrastructure
              ? holder
                  .put(
                      "apiVersion",
                      CurrentTopology.kind(controlPlaneTemplate.apiVersion(), controlPlane.kind)
                          .apiVersion())
                  .put("kind", controlPlane.kind)
                  .put("name", controlPlane.name)
                  .put(
                      "fieldPath",
                      hasOlderControlPlane()
                          ? "spec.machineTemplate.infrastructureRef"
                          : "spec.machineTemplate.spec.infrastructureRef")
              : holder.put("fieldPath", "spec.controlPlaneRef");
      case WORKERS, POOL ->
          holder
              .put("kind", workers.kind())
              .put("name", variables.path("builtin").path(workers.field()).path("name").asText())
              .put(
                  "fieldPath",
                  "spec.template.spec."
                      + (infrastructure ? "infrastructureRef" : "bootstrap.configRef"));
    };
  }

  /**
   * A patch adds an empty list so that later patches can append to it. A list that stays empty
   * means nothing, except in nodeRegistration: empty taints remove kubeadm's default taint.
   */
  private static void dropEmptyLists(JsonNode node, boolean registration) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .removeIf(field ->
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

  /**
   * Makes the Cluster's own copy of a patched template.
   *
   * @param currentName of the copy in use; the new copy keeps it if the content is the same
   */
  ObjectNode copy(
      TemplateRef reference,
      PatchedTemplate template,
      String prefix,
      Optional<String> currentName) {
    ObjectNode patched = template.result();
    String deployment = template.workers();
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
    ObjectNode annotations = metadata.putObject("annotations");
    patched
        .at("/metadata/annotations")
        .propertyStream()
        .filter(annotation -> TopologyLabels.reachesCopies(annotation.getKey()))
        .forEach(annotation -> annotations.set(annotation.getKey(), annotation.getValue()));
    Metadata.markClonedFrom(copy, reference);
    metadata
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", ClusterObjects.CORE_VERSION)
        .put("kind", "Cluster")
        .put("name", cluster.getMetadata().getName())
        .put("uid", cluster.getMetadata().getUid());
    if (patched.has("spec")) {
      copy.set("spec", patched.get("spec"));
    }
    metadata.put("name", prefix + "-" + hashSuffix(copy));
    ObjectNode defaulted = admit(copy, reference);
    // The stored copy may have another hash: an older build filled in other defaults, or its source
    // spelled the same content differently.
    currentName
        .filter(name -> isStored(defaulted, name))
        .ifPresent(name -> metadata.put("name", name));
    return copy;
  }

  private String hashSuffix(ObjectNode copy) {
    return ChildNames.suffix(
        8,
        cluster.getMetadata().getUid(),
        copy.path("kind").asText(),
        toSortedJson(copy.get("spec")));
  }

  private boolean isStored(ObjectNode template, String name) {
    return storedCopies.stream()
        .filter(stored ->
            stored.path("kind").equals(template.path("kind")) && Metadata.name(stored).equals(name))
        .anyMatch(stored ->
            toSortedJson(stored.path("spec")).equals(toSortedJson(template.path("spec"))));
  }

  private static String toSortedJson(JsonNode tree) {
    try {
      return SORTED.writeValueAsString(tree);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write a JSON tree", e);
    }
  }

  /**
   * Returns the object as its owner would store it. The planner checks each object, so that a
   * mistake is reported before any object is applied. Only the host can check a foreign object.
   */
  static ObjectNode admit(ObjectNode object, TemplateRef reference) {
    if (ForeignKinds.isForeign(object)) {
      return object;
    }
    Kind kind =
        Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
            .orElseThrow(
                () -> new TopologyFailure("there is no kind " + object.path("kind").asText()));
    try {
      return Admission.admit(kind, object, Optional.empty(), FieldValidation.STRICT).object();
    } catch (AdmissionRefused e) {
      throw new TopologyFailure(
          "the patched " + TemplateKey.of(reference).title() + " is invalid: " + e.getMessage(), e);
    }
  }
}
