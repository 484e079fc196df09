package io.clusterapi.clusterctl.progress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A control plane or a MachineDeployment, with its Machines. */
public record MachineGroup(ObjectNode object, List<ObjectNode> machines) {
  private static final String CONTROL_PLANE = "cluster.x-k8s.io/control-plane";
  private static final String DEPLOYMENT = "cluster.x-k8s.io/deployment-name";

  /** The control plane first, then the MachineDeployments by name. */
  public static List<MachineGroup> of(ClusterObjects cluster) {
    List<MachineGroup> groups = new ArrayList<>();
    cluster
        .controlPlane()
        .ifPresent(
            object -> groups.add(select(cluster, object, labels -> labels.has(CONTROL_PLANE))));
    cluster.machineDeployments().stream()
        .sorted(Comparator.comparing(MachineGroup::nameOf))
        .map(
            object ->
                select(
                    cluster,
                    object,
                    labels -> labels.path(DEPLOYMENT).asText().equals(nameOf(object))))
        .forEach(groups::add);
    return groups;
  }

  /** The group with this {@link #id}. */
  public static Optional<MachineGroup> find(ClusterObjects cluster, String id) {
    return of(cluster).stream().filter(group -> group.id().equals(id)).findFirst();
  }

  private static MachineGroup select(
      ClusterObjects cluster, ObjectNode object, Predicate<JsonNode> labels) {
    return new MachineGroup(
        object,
        cluster.machines().stream()
            .filter(machine -> labels.test(machine.at("/metadata/labels")))
            .toList());
  }

  public static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  public String name() {
    return nameOf(object);
  }

  /** Kind and name, such as {@code MachineDeployment demo-md-0}. */
  public String id() {
    return object.path("kind").asText() + " " + name();
  }

  public boolean isControlPlane() {
    return !object.path("kind").asText().equals("MachineDeployment");
  }

  /** Whether the Cluster's topology writes the object, and would undo a direct change. */
  public boolean isOfTopology() {
    return object.at("/metadata/labels").has("topology.cluster.x-k8s.io/owned");
  }

  public int replicas() {
    return object.at("/spec/replicas").asInt(1);
  }

  /** The declared Kubernetes version; empty when there is none. */
  public String version() {
    return object.at(isControlPlane() ? "/spec/version" : "/spec/template/spec/version").asText();
  }

  /** Where the spec holds what its Machines get. */
  public String machineSpecPath() {
    return isControlPlane() ? "/machineTemplate/spec" : "/template/spec";
  }

  /** The reference to its infrastructure machine template. */
  public JsonNode templateReference() {
    return object.at("/spec" + machineSpecPath() + "/infrastructureRef");
  }

  /** Its Machines that are ready and stay. */
  public List<ObjectNode> ready() {
    return machines.stream()
        .filter(
            machine ->
                StatusConditions.isTrue(machine, "Ready")
                    && !machine.path("metadata").has("deletionTimestamp"))
        .toList();
  }

  /** Whether it has the declared number of Machines, all ready. */
  public boolean isComplete() {
    return machines.size() == replicas() && ready().size() == replicas();
  }
}
