package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.MetadataRules;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.TaintRules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.core.WorkerKind;
import java.util.List;
import java.util.Optional;

/** The rules for {@code spec.topology} of a Cluster that do not depend on its class. */
final class TopologyRules {
  private static final String PATH = "spec.topology";
  private static final String CONCURRENCY = "topology.cluster.x-k8s.io/upgrade-concurrency";

  private static final List<String> AUTOSCALED =
      List.of(
          MachineSpecRules.MIN_SIZE,
          MachineSpecRules.MAX_SIZE,
          Groups.REPLICAS_MANAGED_BY_ANNOTATION);

  private TopologyRules() {}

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
      problems.forbidden(PATH, "cannot be added to a Cluster that was created without a topology");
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
    for (WorkerKind kind : WorkerKind.values()) {
      workers(kind, kind.entries(topology), kind.entries(storedTopology), problems);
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

  private static void workers(
      WorkerKind kind, JsonNode workers, JsonNode storedWorkers, Problems problems) {
    for (int i = 0; i < workers.size(); i++) {
      String path = PATH + "." + kind.path() + "[" + i + "]";
      machines(workers.get(i), path, false, problems);
      if (workers.get(i).has("version")) {
        // Upstream 1.15 rejects it too, unless an alpha feature gate is on.
        problems.forbidden(
            path + ".version",
            "not supported: remove it. To keep these workers at their version during an upgrade,"
                + " give them the annotation topology.cluster.x-k8s.io/defer-upgrade");
      }
      String name = workers.get(i).path("name").asText();
      JsonNode stored = findWorkers(storedWorkers, name);
      // The name becomes a label and a part of object names. A stored name stays, so that it can be
      // removed.
      Names.labelValue(name)
          .or(() -> stored.isMissingNode() ? Names.dnsSubdomain(name) : Optional.empty())
          .ifPresent(why -> problems.invalid(path + ".name", name, why));
      JsonNode replicas = workers.get(i).path("replicas");
      if (kind == WorkerKind.POOL && replicas.asInt() > MachinePoolSpec.MAX_REPLICAS) {
        problems.invalid(
            path + ".replicas",
            replicas,
            "must be at most " + MachinePoolSpec.MAX_REPLICAS + "; add another pool");
      } else {
        replicas(workers.get(i), stored, path, problems);
      }
    }
  }

  private static JsonNode findWorkers(JsonNode workers, String name) {
    for (JsonNode entry : workers) {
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
    for (String annotation : AUTOSCALED) {
      if (replicas.isInt() && !annotations.path(annotation).asText("false").equals("false")) {
        problems.forbidden(
            path + ".replicas",
            "cannot be set together with the annotation "
                + annotation
                + ": the autoscaler manages the replicas");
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
