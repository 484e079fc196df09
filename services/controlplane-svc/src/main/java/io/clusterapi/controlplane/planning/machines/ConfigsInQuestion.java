package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;

/**
 * The two specs of a KubeadmConfig in the hook CanUpdateMachine. As upstream's, both are for a
 * join, hold no token, and differ only in what replaces Machines.
 */
public record ConfigsInQuestion(ObjectNode current, ObjectNode desired) {
  private static final String JOIN = "joinConfiguration";
  private static final String CLUSTER = "clusterConfiguration";

  public static ConfigsInQuestion of(KubeadmConfigSpec spec, KubeadmControlPlane controlPlane) {
    ObjectNode current = Mapper.valueToTree(spec == null ? new KubeadmConfigSpec() : spec);
    ObjectNode desired = Mapper.valueToTree(MachineConfigs.joinSpec(controlPlane));
    if (MachineConfigs.canInitialize(spec)) {
      JsonNode init = current.path("initConfiguration");
      current.remove("initConfiguration");
      ObjectNode join = current.putObject(JOIN);
      copy(init, join, "timeouts", "patches", "skipPhases", "nodeRegistration");
      if (join.get("skipPhases") instanceof ArrayNode phases) {
        // Only init installs add-ons, so a join cannot list their phases.
        phases.removeIf(phase -> phase.asText().matches("addon(/.*)?"));
      }
      copy(init, join.putObject("controlPlane"), "localAPIEndpoint");
      copy(desired.path(JOIN), join, "caCertPath");
    }
    copy(desired.path(CLUSTER), current.withObjectProperty(CLUSTER), "controlPlaneEndpoint", "dns");
    return new ConfigsInQuestion(normalize(current), normalize(desired));
  }

  private static ObjectNode normalize(ObjectNode spec) {
    ObjectNode join = spec.withObjectProperty(JOIN);
    join.remove("discovery");
    join.withObjectProperty("timeouts").remove("controlPlaneComponentHealthCheckSeconds");
    ObjectNode node = join.withObjectProperty("nodeRegistration");
    node.putIfAbsent("imagePullPolicy", spec.textNode("IfNotPresent"));
    spec.putIfAbsent("format", spec.textNode("cloud-config"));
    // An empty list of taints removes kubeadm's own taint.
    JsonNode whole = node.deepCopy();
    UpToDate.withoutEmpty(spec);
    copy(whole, node, "taints");
    // Even an empty controlPlane makes the node one of the control plane.
    join.withObjectProperty("controlPlane");
    return spec;
  }

  private static void copy(JsonNode from, ObjectNode to, String... fields) {
    for (String field : fields) {
      if (from.has(field)) {
        to.set(field, from.get(field).deepCopy());
      } else {
        to.remove(field);
      }
    }
  }
}
