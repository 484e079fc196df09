package io.clusterapi.topology.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.ClassCheck;
import io.clusterapi.topology.TopologyCheck;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.health.HealthExpressionRules;
import io.clusterapi.topology.health.ObjectExpression;
import io.clusterapi.topology.plan.AddonLabels;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.GrantRestriction;
import io.clusterapi.topology.plan.SecretRestriction;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyNames;
import io.clusterapi.topology.plan.TopologyPlan;
import io.clusterapi.topology.plan.TopologyPlanner;
import io.clusterapi.topology.variable.ObsoleteDefaults;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Clusters, classes and templates of some files, laid over those that are stored. */
public final class Proposal {
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final Kind CLASS = Kinds.of(ClusterClass.class);

  private record Key(Kind kind, String namespace, String name) {
    static Key of(Kind kind, JsonNode object) {
      return new Key(
          kind, object.at("/metadata/namespace").asText(), object.at("/metadata/name").asText());
    }
  }

  private final StoredObjects stored;
  private final Map<Key, ObjectNode> proposed = new LinkedHashMap<>();

  /**
   * @param manifests those of other kinds are skipped
   * @param namespace of manifests that name none
   * @throws ProposalRefused when the API would refuse one of them
   */
  public Proposal(StoredObjects stored, List<ObjectNode> manifests, String namespace) {
    this.stored = stored;
    for (ObjectNode manifest : manifests) {
      String name = manifest.path("kind").asText();
      if (!name.equals("Cluster") && !name.equals("ClusterClass") && !name.endsWith("Template")) {
        continue;
      }
      String apiVersion = manifest.path("apiVersion").asText();
      Kind kind =
          Kinds.findByApiVersion(apiVersion, name)
              .orElseThrow(() -> refused("There is no kind " + name + " of " + apiVersion));
      try {
        propose(kind, Conversion.toStorage(manifest).deepCopy(), namespace);
      } catch (AdmissionRefused e) {
        throw refused(e.answer());
      } catch (ConversionRefused e) {
        throw refused(e.getMessage());
      }
    }
  }

  public boolean isEmpty() {
    return proposed.isEmpty();
  }

  /** The Clusters in the files, and those whose class or one of its templates is in them. */
  public List<Cluster> affected() {
    Map<Key, ObjectNode> all = new LinkedHashMap<>();
    if (proposed.keySet().stream().anyMatch(key -> !key.kind().equals(CLUSTER))) {
      stored.list(CLUSTER, "", "").forEach(one -> all.put(Key.of(CLUSTER, one), one));
    }
    all.putAll(proposed);
    List<Cluster> clusters = new ArrayList<>();
    all.forEach((key, object) -> {
      if (key.kind().equals(CLUSTER)
          && object.path("spec").has("topology")
          && !object.path("metadata").has("deletionTimestamp")) {
        Cluster cluster = Mapper.fromTree(object, Cluster.class);
        if (proposed.containsKey(key) || usesProposed(cluster)) {
          clusters.add(cluster);
        }
      }
    });
    return clusters;
  }

  /**
   * The plan of one Cluster up to the end of its upgrade.
   *
   * @throws ProposalRefused when it has none
   */
  public PlannedCluster plan(Cluster cluster) {
    ObjectNode tree = Mapper.toTree(cluster);
    ClusterClassSpec spec =
        find(classKey(cluster))
            .filter(found -> ClassInUse.refersTo(tree, found))
            .map(Proposal::spec)
            .orElseThrow(() ->
                new ProposalRefused(
                    ClassInUse.describeMissing(cluster) + ".",
                    "Apply the class, or correct spec.topology.classRef."));
    List<ClusterClassSpec.Patch> external = ClassVariables.findExternal(spec);
    if (!external.isEmpty()) {
      throw PlanUnavailable.ofExternal("patch " + external.getFirst().name);
    }
    for (TemplateKey template : TemplateKey.allWithInline(spec)) {
      if (template.isForeign()) {
        throw PlanUnavailable.ofForeignKind(template.kind());
      }
    }
    Key key = Key.of(CLUSTER, tree);
    // The stored field managers say nothing about the variables of a file.
    String variables = "/spec/topology/variables";
    if (findStored(key).filter(old -> old.at(variables).equals(tree.at(variables))).isPresent()) {
      ObsoleteDefaults.ignore(tree, spec);
    }
    List<Machine> machines =
        stored
            .list(
                Kinds.of(Machine.class),
                key.namespace(),
                CurrentTopology.controlPlaneSelector(key.name()))
            .stream()
            .map(machine -> Mapper.fromTree(machine, Machine.class))
            .toList();
    refuse(key, TopologyCheck.complete(tree, findStored(key), spec, machines));
    ObjectNode clusterClass = find(classKey(cluster)).orElseThrow();
    AddonLabels.inherit(
        cluster.getMetadata(), Mapper.value(clusterClass.path("metadata"), ObjectMeta.class));
    TopologyNames.setReferences(cluster, spec);
    Map<TemplateKey, ObjectNode> templates = new HashMap<>();
    for (TemplateKey template : TemplateKey.all(ClassInUse.of(cluster, spec))) {
      find(templateKey(cluster, template))
          .ifPresent(one -> templates.put(template, Conversion.shown(one, template.apiVersion())));
    }
    List<ObjectNode> inputs = new ArrayList<>(List.of(tree, clusterClass));
    inputs.addAll(templates.values());
    try {
      List<ObjectNode> before = objects(cluster, spec);
      TopologyPlan plan =
          TopologyPlanner.planFinalState(cluster, spec, templates, CurrentTopology.of(before));
      GrantRestriction.check(plan.apply(), inputs, before);
      return new PlannedCluster(cluster, spec, plan, before, SecretRestriction.find(inputs));
    } catch (ExternalPatches.Unanswered _) {
      throw PlanUnavailable.ofExternal("upgrade plan");
    } catch (TopologyFailure e) {
      throw refused(e.getMessage());
    }
  }

  private void propose(Kind kind, ObjectNode object, String namespace) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    metadata.put("namespace", metadata.path("namespace").asText(namespace));
    Key key = Key.of(kind, object);
    Optional<ObjectNode> existing = key.name().isEmpty() ? Optional.empty() : findStored(key);
    existing.ifPresentOrElse(old -> keep(old, object), () -> metadata.put("uid", "planned"));
    ObjectNode admitted = Admission.admit(kind, object, existing, FieldValidation.STRICT).object();
    refuse(
        key, HealthExpressionRules.problems(HealthExpressionRules.findAdded(admitted, existing)));
    refuse(key, ObjectExpression.problems(admitted));
    if (kind.equals(CLASS)) {
      refuse(key, ClassCheck.problems(spec(admitted)));
    }
    proposed.put(key, admitted);
  }

  /** Copies what the services have written, since an apply leaves that alone. */
  private static void keep(ObjectNode old, ObjectNode object) {
    for (String pointer : List.of("/metadata/labels", "/metadata/annotations", "/metadata")) {
      if (object.at(pointer) instanceof ObjectNode holder) {
        old.at(pointer)
            .properties()
            .forEach(one -> holder.putIfAbsent(one.getKey(), one.getValue()));
      }
    }
    for (String pointer :
        List.of(
            "/spec/infrastructureRef",
            "/spec/controlPlaneRef",
            "/spec/controlPlaneEndpoint",
            "/spec/topology/variables")) {
      int last = pointer.lastIndexOf('/');
      if (!old.at(pointer).isMissingNode()
          && object.at(pointer.substring(0, last)) instanceof ObjectNode holder) {
        holder.putIfAbsent(pointer.substring(last + 1), old.at(pointer));
      }
    }
  }

  private boolean usesProposed(Cluster cluster) {
    return proposed.containsKey(classKey(cluster))
        || find(classKey(cluster)).stream()
            .flatMap(found -> TemplateKey.all(spec(found)).stream())
            .filter(template -> !template.isForeign())
            .anyMatch(template -> proposed.containsKey(templateKey(cluster, template)));
  }

  private List<ObjectNode> objects(Cluster cluster, ClusterClassSpec spec) {
    String namespace = cluster.getMetadata().getNamespace();
    List<ObjectNode> objects = new ArrayList<>();
    for (var reference :
        List.of(cluster.getSpec().infrastructureRef, cluster.getSpec().controlPlaneRef)) {
      stored
          .find(CurrentTopology.kind(reference.kind), namespace, reference.name)
          .ifPresent(objects::add);
    }
    CurrentTopology.queries(cluster, spec)
        .forEach((kind, selector) -> objects.addAll(stored.list(kind, namespace, selector)));
    return objects;
  }

  private Optional<ObjectNode> find(Key key) {
    return Optional.ofNullable(proposed.get(key)).or(() -> findStored(key));
  }

  private Optional<ObjectNode> findStored(Key key) {
    return stored.find(key.kind(), key.namespace(), key.name());
  }

  private static Key classKey(Cluster cluster) {
    return new Key(CLASS, ClassInUse.namespace(cluster), cluster.getSpec().topology.classRef.name);
  }

  private static Key templateKey(Cluster cluster, TemplateKey template) {
    return new Key(
        CurrentTopology.kind(template.kind()), ClassInUse.namespace(cluster), template.name());
  }

  private static ClusterClassSpec spec(ObjectNode clusterClass) {
    return Mapper.value(clusterClass.path("spec"), ClusterClassSpec.class);
  }

  private static void refuse(Key key, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw refused(
          new AdmissionRefused(key.kind(), key.name(), AdmissionRefused.Reason.INVALID, errors)
              .answer());
    }
  }

  private static ProposalRefused refused(String why) {
    return new ProposalRefused(why + ".", "Correct the manifest and run the command again.");
  }
}
