package io.clusterapi.cluster.planning.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.workload.survey.Survey;
import java.util.stream.Stream;

/**
 * A KubeadmControlPlane, MachineDeployment or MachinePool, before and after a step.
 *
 * @param stored a missing node for a group that the step adds
 */
public record PlannedGroup(JsonNode stored, ObjectNode planned) {
  /** A MachineSet's name begins with at least so much of its MachineDeployment's. */
  private static final int KEPT_PREFIX = 50;

  /**
   * @param version null to keep the declared one
   */
  static PlannedGroup at(ObjectNode stored, String version) {
    ObjectNode planned = stored.deepCopy();
    ObjectNode spec =
        planned.withObject(
            CurrentTopology.isControlPlane(stored) ? "/spec" : "/spec/template/spec");
    if (version != null && Versions.isOlder(spec.path("version").asText(), version)) {
      spec.put("version", version);
    }
    return new PlannedGroup(stored, planned);
  }

  public MachineGroup machines() {
    return MachineGroup.of(planned).orElseThrow();
  }

  String title() {
    return machines().kind() + " " + machines().name();
  }

  boolean isOfTopology() {
    return planned.at("/metadata/labels").has(TopologyLabels.OWNED);
  }

  boolean owns(Survey.Kubelet kubelet) {
    String name = planned.at("/metadata/name").asText();
    return (kubelet.owner() + "-")
        .startsWith(name.length() > KEPT_PREFIX ? name.substring(0, KEPT_PREFIX) : name + "-");
  }

  /** Whether the step changes its Machines, or some wait for an earlier change. */
  boolean rolls() {
    int existing = stored.at("/status/replicas").asInt();
    return stored.at("/status/upToDateReplicas").asInt(existing) < existing
        || Stream.of(
                "/spec/version",
                "/spec/kubeadmConfigSpec",
                "/spec/machineTemplate/spec",
                "/spec/template/spec")
            .anyMatch(path -> !stored.at(path).equals(planned.at(path)));
  }

  /** How many Machines it has at the peak of a rollout, beyond those that exist. */
  int surge() {
    int replicas = planned.at("/spec/replicas").asInt(1);
    JsonNode strategy = planned.at("/spec/rollout/strategy");
    String limit = strategy.at("/rollingUpdate/maxSurge").asText("1");
    double number = Double.parseDouble(limit.replace("%", ""));
    int extra =
        (int) Math.min(replicas, limit.endsWith("%") ? Math.ceil(number * replicas / 100) : number);
    boolean surges = !stored.isMissingNode() && !strategy.path("type").asText().equals("OnDelete");
    return Math.max(0, replicas - stored.at("/status/replicas").asInt() + (surges ? extra : 0));
  }
}
