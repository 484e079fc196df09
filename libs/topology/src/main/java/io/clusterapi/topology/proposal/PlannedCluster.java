package io.clusterapi.topology.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.SecretRestriction;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Cluster with what its class makes of it.
 *
 * @param before the objects of its topology that are stored
 * @param restriction present if a writer of the inputs may not read Secrets
 */
public record PlannedCluster(
    Cluster cluster,
    ClusterClassSpec clusterClass,
    TopologyPlan plan,
    List<ObjectNode> before,
    Optional<SecretRestriction> restriction) {

  /**
   * The objects of the plan as their owners would store them.
   *
   * @throws ProposalRefused when an owner or cluster-svc would refuse one
   */
  public List<ObjectNode> after(StoredObjects stored) {
    List<ObjectNode> after =
        plan.apply().stream()
            .map(one ->
                TopologyChange.same(before, one)
                    .map(old -> changed(stored, old, one))
                    .orElseGet(() -> created(one)))
            .toList();
    restriction.ifPresent(found -> checkSecrets(found, after));
    return after;
  }

  private void checkSecrets(SecretRestriction found, List<ObjectNode> after) {
    try {
      for (ObjectNode guarded : found.selectGuarded(plan)) {
        found.requireUnchanged(TopologyChange.same(after, guarded).orElseThrow(), before);
      }
    } catch (TopologyFailure e) {
      throw new ProposalRefused(e.getMessage() + ".", "");
    }
  }

  /** Names of the Machines that a change replaces or deletes. */
  public List<String> machines(StoredObjects stored, TopologyChange change) {
    String selector = Groups.CLUSTER_NAME_LABEL + "=" + cluster.getMetadata().getName() + ",";
    JsonNode labels = change.among(before).orElseThrow().at("/metadata/labels");
    selector +=
        Stream.of(TopologyLabels.DEPLOYMENT, TopologyLabels.POOL)
            .filter(labels::has)
            .map(label -> label + "=" + labels.path(label).asText())
            .findFirst()
            .orElse(Groups.CONTROL_PLANE_LABEL);
    return stored
        .list(Kinds.of(Machine.class), cluster.getMetadata().getNamespace(), selector)
        .stream()
        .filter(one -> !one.path("metadata").has("deletionTimestamp"))
        .map(one -> one.at("/metadata/name").asText())
        .sorted()
        .toList();
  }

  private static ObjectNode created(ObjectNode object) {
    try {
      return Admission.admit(
              CurrentTopology.kind(object.path("kind").asText()),
              object,
              Optional.empty(),
              FieldValidation.STRICT)
          .object();
    } catch (AdmissionRefused e) {
      throw new ProposalRefused(e.getMessage() + ".", "");
    }
  }

  private static ObjectNode changed(StoredObjects stored, ObjectNode old, ObjectNode object) {
    if (!CurrentTopology.isControlPlane(object)) {
      return stored.tryApply(object);
    }
    // Its owner takes one minor version at a time, and the plan may be several ahead.
    ObjectNode tried = object.deepCopy();
    tried.withObjectProperty("spec").set("version", old.at("/spec/version"));
    ObjectNode result = stored.tryApply(tried);
    result.withObjectProperty("spec").set("version", object.at("/spec/version"));
    return result;
  }
}
