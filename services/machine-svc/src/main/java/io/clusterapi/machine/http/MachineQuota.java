package io.clusterapi.machine.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.serving.NamespaceQuota;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the quota of Machines in a namespace, if it is set. It counts declared Machines. */
final class MachineQuota {
  static final String SETTING = "capi.quota.machines-per-namespace";
  private static final List<Kind> KINDS =
      List.of(
          Kinds.of(MachineDeployment.class),
          Kinds.of(MachinePool.class),
          Kinds.of(MachineSet.class),
          Kinds.of(Machine.class));

  private static final Set<String> OWNERS_OF_MACHINES = Set.of("MachineSet", "MachinePool");

  private final Optional<NamespaceQuota> quota;

  MachineQuota(ResourceStore store, Optional<Integer> maxMachines) {
    quota =
        maxMachines.map(
            limit -> new NamespaceQuota(store, SETTING, limit, KINDS, MachineQuota::countDeclared));
  }

  boolean isSet() {
    return quota.isPresent();
  }

  Optional<NamespaceQuota> findFor(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    return quota.filter(
        _ -> KINDS.contains(kind) && existing.map(old -> mayGrow(old, object)).orElse(true));
  }

  private static boolean mayGrow(ObjectNode old, ObjectNode next) {
    return replicas(next) > replicas(old) || !controllerUid(next).equals(controllerUid(old));
  }

  /**
   * Adds up the replicas of MachineDeployments, MachinePools and MachineSets, and single Machines.
   * An object whose controller is already counted adds nothing, so the surge of a rollout is free.
   */
  static long countDeclared(List<ObjectNode> objects) {
    Map<String, String> kindsByUid = new HashMap<>();
    objects.forEach(object ->
        kindsByUid.put(object.at("/metadata/uid").asText("new"), object.path("kind").asText()));
    return objects.stream()
        .filter(object ->
            switch (object.path("kind").asText()) {
              case "Machine" ->
                  !OWNERS_OF_MACHINES.contains(kindsByUid.getOrDefault(controllerUid(object), ""));
              case "MachineSet" ->
                  !"MachineDeployment".equals(kindsByUid.get(controllerUid(object)));
              default -> true;
            })
        .mapToLong(MachineQuota::replicas)
        .sum();
  }

  private static long replicas(ObjectNode object) {
    return object.at("/spec/replicas").asLong(1);
  }

  private static String controllerUid(ObjectNode object) {
    for (JsonNode owner : object.at("/metadata/ownerReferences")) {
      if (owner.path("controller").asBoolean()) {
        return owner.path("uid").asText();
      }
    }
    return "";
  }
}
