package io.clusterapi.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.semver4j.Semver;

/** Whether a Cluster and its ClusterClass fit each other. */
public final class TopologyCheck {
  private static final String PATH = "spec.topology.";
  private static final String ANY_VERSION =
      "unsafe.topology.cluster.x-k8s.io/disable-update-version-check";

  private TopologyCheck() {}

  /**
   * Fills in the defaults of variables.
   *
   * @param cluster with the types of its schema; is changed
   * @return what does not fit the class
   */
  public static List<FieldError> complete(
      ObjectNode cluster, Optional<ObjectNode> existing, ClusterClassSpec spec) {
    ObjectNode topology = (ObjectNode) cluster.path("spec").path("topology");
    Optional<JsonNode> old = existing.map(one -> one.path("spec").path("topology"));
    List<FieldError> errors = new ArrayList<>(Variables.of(spec).complete(topology, old));
    workers(topology, spec, errors);
    autoscaled(topology, spec, errors);
    kinds(cluster, spec, errors);
    String version = topology.path("version").asText();
    if (spec.kubernetesVersions != null && !spec.kubernetesVersions.contains(version)) {
      errors.add(
          FieldError.notSupported(
              PATH + "version", topology.path("version"), spec.kubernetesVersions));
    } else if (!cluster.path("metadata").path("annotations").has(ANY_VERSION)) {
      existing.ifPresent(before -> upgrade(before, version, spec, errors));
    }
    return errors;
  }

  private static void workers(ObjectNode topology, ClusterClassSpec spec, List<FieldError> errors) {
    Set<String> classes = classes(spec);
    JsonNode workers = topology.path("workers").path("machineDeployments");
    for (int i = 0; i < workers.size(); i++) {
      if (!classes.contains(workers.get(i).path("class").asText())) {
        errors.add(
            FieldError.notSupported(
                PATH + "workers.machineDeployments[" + i + "].class",
                workers.get(i).path("class"),
                classes));
      }
    }
  }

  /** The topology would undo every decision of an autoscaler that the class asks for. */
  private static void autoscaled(
      ObjectNode topology, ClusterClassSpec spec, List<FieldError> errors) {
    JsonNode workers = topology.at("/workers/machineDeployments");
    for (int i = 0; i < workers.size(); i++) {
      String name = workers.get(i).path("class").asText();
      if (workers.get(i).has("replicas") && isAutoscaled(spec, name)) {
        errors.add(
            FieldError.forbidden(
                PATH + "workers.machineDeployments[" + i + "].replicas",
                "must be left out: the class " + name + " has the autoscaler's annotations"));
      }
    }
  }

  private static boolean isAutoscaled(ClusterClassSpec spec, String workerClass) {
    return classes(spec).contains(workerClass)
        && spec.workers.machineDeployments.stream()
            .filter(one -> one.className.equals(workerClass))
            .filter(one -> one.metadata != null && one.metadata.annotations != null)
            .flatMap(one -> one.metadata.annotations.keySet().stream())
            .anyMatch(key -> key.startsWith("cluster.x-k8s.io/cluster-api-autoscaler-node-group-"));
  }

  private static Set<String> classes(ClusterClassSpec spec) {
    Set<String> classes = new TreeSet<>();
    if (spec.workers != null && spec.workers.machineDeployments != null) {
      spec.workers.machineDeployments.forEach(one -> classes.add(one.className));
    }
    return classes;
  }

  /** A Cluster keeps its infrastructure and control plane when it goes over to another class. */
  private static void kinds(ObjectNode cluster, ClusterClassSpec spec, List<FieldError> errors) {
    kind(cluster, "infrastructureRef", spec.infrastructure.templateRef.kind, errors);
    kind(cluster, "controlPlaneRef", spec.controlPlane.templateRef.kind, errors);
  }

  private static void kind(
      ObjectNode cluster, String reference, String template, List<FieldError> errors) {
    String kind = cluster.path("spec").path(reference).path("kind").asText("");
    if (!kind.isEmpty() && !template.equals(kind + "Template")) {
      errors.add(
          FieldError.forbidden(
              PATH + "classRef",
              "the Cluster has a " + kind + ", and this class makes one from " + template));
    }
  }

  private static void upgrade(
      ObjectNode existing, String wanted, ClusterClassSpec spec, List<FieldError> errors) {
    String stored = existing.at("/spec/topology/version").asText();
    Semver from = Semver.parse(stored.replaceFirst("^v", ""));
    Semver to = Semver.parse(wanted.replaceFirst("^v", ""));
    if (stored.equals(wanted) || from == null || to == null) {
      return;
    }
    String path = PATH + "version";
    if (to.isLowerThan(from)) {
      errors.add(FieldError.invalid(path, wanted, "cannot go back from " + stored));
    } else if (spec.kubernetesVersions == null && to.getMinor() > from.getMinor() + 1) {
      errors.add(
          FieldError.invalid(
              path,
              wanted,
              "cannot go from "
                  + stored
                  + " over more than one minor version; upgrade one by one, or list the versions in"
                  + " spec.kubernetesVersions of the ClusterClass"));
    }
    for (JsonNode condition : existing.at("/status/conditions")) {
      if (condition.path("type").asText().equals("TopologyReconciled")
          && Set.of("ClusterUpgrading", "MachineDeploymentsUpgradeDeferred")
              .contains(condition.path("reason").asText())) {
        errors.add(
            FieldError.invalid(
                path, wanted, "cannot change while the upgrade to " + stored + " is under way"));
      }
    }
  }

  /** What a class no longer has and Clusters still use. */
  public static List<FieldError> missing(ClusterClassSpec spec, List<Cluster> clusters) {
    List<FieldError> errors = new ArrayList<>();
    Set<String> classes = classes(spec);
    for (Cluster cluster : clusters) {
      var topology = cluster.getSpec().topology;
      String name = cluster.getMetadata().getName();
      if (topology.workers != null && topology.workers.machineDeployments != null) {
        for (var one : topology.workers.machineDeployments) {
          if (one.replicas != null && isAutoscaled(spec, one.className)) {
            errors.add(
                FieldError.forbidden(
                    "spec.workers.machineDeployments[" + one.className + "].metadata.annotations",
                    "Cluster "
                        + name
                        + " sets replicas of "
                        + one.name
                        + "; remove them before the autoscaler takes over"));
          }
        }
        topology.workers.machineDeployments.stream()
            .map(one -> one.className)
            .filter(one -> !classes.contains(one))
            .distinct()
            .forEach(
                one ->
                    errors.add(
                        FieldError.forbidden(
                            "spec.workers.machineDeployments",
                            "Cluster " + name + " uses the class " + one)));
      }
      if (spec.kubernetesVersions != null && !spec.kubernetesVersions.contains(topology.version)) {
        errors.add(
            FieldError.forbidden(
                "spec.kubernetesVersions", "Cluster " + name + " has version " + topology.version));
      }
    }
    return errors;
  }
}
