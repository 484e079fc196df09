package io.clusterapi.gateway.plan;

import static io.clusterapi.gateway.plan.Planning.kindOf;
import static io.clusterapi.gateway.plan.Planning.nameOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Machine;
import io.clusterapi.planning.MachineChange;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.plan.CurrentTopology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the Machines that changed and deleted objects would create, replace or delete. */
final class MachineEffects {
  private static final Set<String> MACHINE_OWNERS =
      Set.of("KubeadmControlPlane", "MachineDeployment", "MachineSet", "MachinePool");

  private final UserView view;
  private final String namespace;
  private final String cluster;
  private final Plan plan;

  /** By {@code KIND/NAME}. */
  private final Map<String, ObjectNode> changed = new LinkedHashMap<>();

  private final List<ObjectNode> deleted = new ArrayList<>();
  private boolean rollsOut;

  MachineEffects(UserView view, String namespace, String cluster, Plan plan) {
    this.view = view;
    this.namespace = namespace;
    this.cluster = cluster;
    this.plan = plan;
  }

  /** Records an object as it would be stored. */
  void expect(ObjectNode object) {
    if (MACHINE_OWNERS.contains(kindOf(object))) {
      changed.put(keyOf(object), object);
    }
  }

  /** Only the provider knows which of a pool's settings outdate its instances. */
  void warnOfPoolRollout(TopologyChange change, ObjectNode object) {
    JsonNode pool = findController(object);
    if (kindOf(pool).equals("MachinePool")
        && !kindOf(object).equals("Machine")
        && change.fields().stream().anyMatch(field -> field.path().startsWith("spec"))) {
      plan.markIncomplete(
          "The change of %s %s may replace all Machines of MachinePool %s."
              .formatted(kindOf(object), nameOf(object), nameOf(pool)));
    }
  }

  void expectUnlessChanged(ObjectNode object) {
    if (!changed.containsKey(keyOf(object))) {
      expect(object);
    }
  }

  void expectDeletion(ObjectNode object) {
    deleted.add(object);
  }

  void forgetAll() {
    changed.clear();
    deleted.clear();
  }

  void addToPlan() {
    deleted.forEach(object -> changed.remove(keyOf(object)));
    if (changed.isEmpty() && deleted.isEmpty()) {
      return;
    }
    // Also the check of the user's right to see the Machines that the forecasts name.
    List<ObjectNode> machines =
        view.list(Kinds.of(Machine.class), namespace, Groups.CLUSTER_NAME_LABEL + "=" + cluster);
    for (ObjectNode object : deleted) {
      machines.stream()
          .filter(machine -> !machine.path("metadata").has("deletionTimestamp"))
          .filter(machine -> goesWith(machine, object))
          .forEach(machine -> addDeletion(machine, object));
    }
    Map<Owner, List<ObjectNode>> byOwner = new TreeMap<>();
    for (ObjectNode object : changed.values()) {
      Owner owner = CurrentTopology.kind(kindOf(object)).owner();
      byOwner.computeIfAbsent(owner, _ -> new ArrayList<>()).add(object);
    }
    byOwner.forEach(this::addForecasts);
  }

  /**
   * Whether an owner would replace outdated Machines. The repair of a deleted one does not count.
   */
  boolean rollsOut() {
    return rollsOut;
  }

  private void addForecasts(Owner owner, List<ObjectNode> objects) {
    ObjectNode request =
        Mapper.json().createObjectNode().put("namespace", namespace).put("cluster", cluster);
    request.putArray("objects").addAll(objects);
    ObjectNode answer = view.forecast(owner, request);
    for (ObjectNode object : objects) {
      if (!answer.has(keyOf(object))) {
        plan.markIncomplete(
            "The plan does not show the Machines of %s %s."
                .formatted(kindOf(object), nameOf(object)));
      }
      for (JsonNode change : answer.path(keyOf(object))) {
        MachineChange found = Mapper.value(change, MachineChange.class);
        rollsOut |= found.action() == MachineChange.Action.Replace;
        plan.add(found, kindOf(object), nameOf(object));
      }
    }
  }

  private static boolean goesWith(ObjectNode machine, ObjectNode object) {
    return kindOf(object).equals("Cluster")
        || keyOf(object).equals(keyOf(machine))
        || keyOf(object).equals(keyOf(findController(machine)))
        || keyOf(object).equals(keyOf(findGroup(machine)));
  }

  /** A deleted Machine or MachineSet comes back if its controller stays. */
  private void addDeletion(ObjectNode machine, ObjectNode cause) {
    JsonNode group = findGroup(machine);
    boolean replaced =
        MACHINE_OWNERS.contains(kindOf(findController(cause)))
            && deleted.stream()
                .noneMatch(
                    other -> kindOf(other).equals("Cluster") || keyOf(other).equals(keyOf(group)));
    String reason = "%s %s is deleted".formatted(kindOf(cause), nameOf(cause));
    plan.add(
        replaced
            ? MachineChange.replacement(nameOf(machine), reason)
            : MachineChange.deletion(nameOf(machine), reason),
        kindOf(group),
        nameOf(group));
  }

  /** The Machine's MachineDeployment, else its controller; a missing node if it has neither. */
  private static JsonNode findGroup(ObjectNode machine) {
    JsonNode deployment = machine.at("/metadata/labels").path(Groups.DEPLOYMENT_NAME_LABEL);
    return deployment.isMissingNode()
        ? findController(machine)
        : refer("MachineDeployment", deployment.asText());
  }

  private static JsonNode findController(ObjectNode object) {
    for (JsonNode owner : object.at("/metadata/ownerReferences")) {
      if (owner.path("controller").asBoolean()) {
        return refer(kindOf(owner), owner.path("name").asText());
      }
    }
    return MissingNode.getInstance();
  }

  private static JsonNode refer(String kind, String name) {
    ObjectNode reference = Mapper.json().createObjectNode().put("kind", kind);
    reference.putObject("metadata").put("name", name);
    return reference;
  }

  private static String keyOf(JsonNode object) {
    return kindOf(object) + "/" + nameOf(object);
  }
}
