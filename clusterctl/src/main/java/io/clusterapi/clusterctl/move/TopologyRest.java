package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.kind;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.ProposalRefused;
import io.clusterapi.topology.proposal.StoredObjects;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the topologies of upstream's Clusters, since a single differing default would replace all
 * machines.
 */
final class TopologyRest implements StoredObjects {
  private final MovingObjects objects;

  private TopologyRest(MovingObjects objects) {
    this.objects = objects;
  }

  static void check(MovingObjects objects) {
    TopologyRest stored = new TopologyRest(objects);
    objects.ofKind("Cluster").stream()
        .filter(cluster -> cluster.path("spec").has("topology"))
        .forEach(stored::plan);
  }

  private void plan(ObjectNode cluster) {
    try {
      PlannedCluster planned =
          new Proposal(this, List.of(), namespace(cluster))
              .plan(Mapper.fromTree(cluster, Cluster.class));
      TopologyChange.of(planned.plan(), planned.before(), planned.after(this)).stream()
          .filter(TopologyRest::concernsMachines)
          .forEach(change ->
              objects.refuse(
                  cluster,
                  ("would be changed when its ClusterClass is applied: %s.\nLet upstream"
                          + " finish reconciling it, or set these fields explicitly in the"
                          + " ClusterClass.")
                      .formatted(change.describe())));
    } catch (ProposalRefused | AdmissionRefused refused) {
      objects.refuse(
          cluster,
          "cannot be checked, because applying its ClusterClass fails: " + refused.getMessage());
    }
  }

  private static boolean concernsMachines(TopologyChange change) {
    return change.action() != TopologyChange.Action.CHANGE
        || change.replacesMachines()
        || change.fields().stream().anyMatch(field -> field.path().equals("spec.replicas"));
  }

  @Override
  public Optional<ObjectNode> find(Kind type, String namespace, String name) {
    return objects.find(type.kind(), namespace, name).map(ObjectNode::deepCopy);
  }

  @Override
  public List<ObjectNode> list(Kind type, String namespace, String selector) {
    return objects.ofKind(type.kind()).stream()
        .filter(object -> namespace.isEmpty() || MovingObjects.namespace(object).equals(namespace))
        .filter(object ->
            Stream.of(selector.split(",")).allMatch(term -> hasLabel(object, term.split("=", -1))))
        .map(ObjectNode::deepCopy)
        .toList();
  }

  private static boolean hasLabel(JsonNode object, String[] term) {
    JsonNode value = object.at("/metadata/labels").path(term[0]);
    return term[0].isEmpty()
        || (value.isTextual() && (term.length == 1 || value.asText().equals(term[1])));
  }

  /** Fields that the topology does not write stay, except in the settings of kubeadm. */
  @Override
  public ObjectNode tryApply(ObjectNode object) {
    ObjectNode old = objects.beside(object, kind(object), name(object)).orElseThrow();
    ObjectNode merged = merge(old.deepCopy(), object);
    if (object.at("/spec/kubeadmConfigSpec") instanceof ObjectNode wanted) {
      ObjectNode kubeadm = wanted.deepCopy();
      KubeadmSpelling.fillDefaults(kubeadm, old.at("/spec/kubeadmConfigSpec"));
      merged.withObject("/spec").set("kubeadmConfigSpec", kubeadm);
    }
    return Admission.admit(
            Imported.typeOf(old).orElseThrow(), merged, Optional.of(old), FieldValidation.IGNORE)
        .object();
  }

  private static ObjectNode merge(ObjectNode into, JsonNode wanted) {
    wanted
        .properties()
        .forEach(field ->
            into.set(
                field.getKey(),
                into.get(field.getKey()) instanceof ObjectNode inner && field.getValue().isObject()
                    ? merge(inner, field.getValue())
                    : field.getValue()));
    return into;
  }
}
