package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** The rules for {@code spec.topology} of a Cluster that do not depend on its class. */
final class TopologyRules {
  private static final String PATH = "spec.topology";
  private static final String CONCURRENCY = "topology.cluster.x-k8s.io/upgrade-concurrency";

  private TopologyRules() {}

  static void refuseUnsupported(ObjectNode cluster, Problems problems) {
    JsonNode topology = cluster.path("spec").path("topology");
    if (!topology.path("workers").path("machinePools").isEmpty()) {
      problems.forbidden(
          PATH + ".workers.machinePools",
          "machine pools are not supported; use " + PATH + ".workers.machineDeployments");
    }
  }

  static void validate(ObjectNode cluster, Optional<ObjectNode> existing, Problems problems) {
    JsonNode topology = cluster.path("spec").path("topology");
    boolean had = existing.filter(old -> old.path("spec").has("topology")).isPresent();
    if (topology.isMissingNode()) {
      if (had) {
        problems.forbidden(PATH, "cannot be removed once set");
      }
      return;
    }
    if (existing.isPresent() && !had) {
      problems.forbidden(PATH, "cannot be set on an existing Cluster");
    }
    for (String field : new String[] {"name", "namespace"}) {
      JsonNode name = topology.path("classRef").path(field);
      if (name.isTextual()) {
        Names.dnsSubdomain(name.asText())
            .ifPresent(why -> problems.invalid(PATH + ".classRef." + field, name, why));
      }
    }
    Versions.check(cluster, PATH + ".version", problems);
    machines(topology.path("controlPlane"), PATH + ".controlPlane", true, problems);
    JsonNode storedTopology =
        existing.map(old -> old.at("/spec/topology")).orElse(MissingNode.getInstance());
    JsonNode workers = Trees.at(topology, "workers.machineDeployments");
    for (int i = 0; i < workers.size(); i++) {
      String path = PATH + ".workers.machineDeployments[" + i + "]";
      machines(workers.get(i), path, false, problems);
      String name = workers.get(i).path("name").asText();
      JsonNode stored = findWorkers(storedTopology, name);
      // The name becomes a label and a part of object names. A stored name stays, so that it can be
      // removed.
      Names.labelValue(name)
          .or(() -> stored.isMissingNode() ? Names.dnsSubdomain(name) : Optional.empty())
          .ifPresent(why -> problems.invalid(path + ".name", name, why));
      replicas(workers.get(i), stored, path, problems);
    }
    replicas(
        topology.path("controlPlane"),
        storedTopology.path("controlPlane"),
        PATH + ".controlPlane",
        problems);
    JsonNode concurrency = cluster.path("metadata").path("annotations").path(CONCURRENCY);
    if (!concurrency.isMissingNode() && !concurrency.asText().matches("[1-9][0-9]{0,8}")) {
      problems.invalid(
          "metadata.annotations[" + CONCURRENCY + "]",
          concurrency,
          "must be a whole number of at least 1");
    }
  }

  private static JsonNode findWorkers(JsonNode topology, String name) {
    for (JsonNode entry : topology.at("/workers/machineDeployments")) {
      if (entry.path("name").asText().equals(name)) {
        return entry;
      }
    }
    return MissingNode.getInstance();
  }

  private static void replicas(JsonNode machines, JsonNode stored, String path, Problems problems) {
    JsonNode replicas = machines.path("replicas");
    MachineSpecRules.checkReplicaCount(
        replicas, stored.path("replicas"), path + ".replicas", problems);
    JsonNode annotations = machines.path("metadata").path("annotations");
    for (String annotation : new String[] {MachineSpecRules.MIN_SIZE, MachineSpecRules.MAX_SIZE}) {
      if (replicas.isInt() && annotations.has(annotation)) {
        problems.forbidden(
            path + ".replicas",
            "must be left out beside the annotation " + annotation + ": the autoscaler decides");
        return;
      }
    }
  }

  /** Checks the fields for Machines that classes and topologies share. */
  static void machines(JsonNode node, String path, boolean controlPlane, Problems problems) {
    MetadataRules.template(node.path("metadata"), path + ".metadata", problems);
    TaintRules.check(node.path("taints"), path + ".taints", controlPlane, problems);
    MachineHealthCheckRules.check(node.path("healthCheck"), path + ".healthCheck", problems);
    MachineDeploymentRules.numberOrPercentage(
        Trees.at(node, "healthCheck.remediation.maxInFlight"),
        path + ".healthCheck.remediation.maxInFlight",
        problems);
    MachineDeploymentRules.strategy(
        Trees.at(node, "rollout.strategy"), path + ".rollout.strategy", problems);
  }
}
