package io.clusterapi.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.VersionCorrection;
import io.clusterapi.topology.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.semver4j.Semver;

/** Checks that a Cluster and its ClusterClass fit each other. */
public final class TopologyCheck {
  private static final String PATH = "spec.topology.";

  private TopologyCheck() {}

  /**
   * Whether {@link #complete} needs the control plane's Machines: the edit lowers the version, or
   * changes it during an upgrade.
   */
  public static boolean mayCorrectVersion(ObjectNode cluster, Optional<ObjectNode> existing) {
    String stored = existing.map(TopologyCheck::version).orElse("");
    Semver from = parse(stored);
    Semver to = parse(version(cluster));
    return from != null
        && to != null
        && !stored.equals(version(cluster))
        && (to.isLowerThan(from) || isUpgrading(existing.get()));
  }

  /**
   * Fills in the defaults of variables and checks the Cluster against its class.
   *
   * @param cluster has passed the admission of its kind; is changed
   * @param controlPlaneMachines may be empty unless {@link #mayCorrectVersion} is true
   */
  public static List<FieldError> complete(
      ObjectNode cluster,
      Optional<ObjectNode> existing,
      ClusterClassSpec spec,
      List<Machine> controlPlaneMachines) {
    ObjectNode topology = (ObjectNode) cluster.path("spec").path("topology");
    Optional<JsonNode> old = existing.map(stored -> stored.path("spec").path("topology"));
    List<FieldError> errors =
        new ArrayList<>(Variables.complete(spec, topology, old, new Budget()));
    checkWorkerClasses(topology, spec, errors);
    checkAutoscaledReplicas(topology, spec, errors);
    checkKinds(cluster, spec, errors);
    String version = topology.path("version").asText();
    if (spec.kubernetesVersions != null && !spec.kubernetesVersions.contains(version)) {
      errors.add(
          FieldError.notSupported(
              PATH + "version", topology.path("version"), spec.kubernetesVersions));
    } else if (!cluster
        .path("metadata")
        .path("annotations")
        .has(TopologyLabels.SKIP_VERSION_CHECK)) {
      Optional<String> problem =
          mayCorrectVersion(cluster, existing)
              ? checkCorrection(existing.orElseThrow(), version, controlPlaneMachines)
              : existing.flatMap(stored -> checkUpgrade(version(stored), version, spec));
      problem.ifPresent(text -> errors.add(FieldError.invalid(PATH + "version", version, text)));
    }
    return errors;
  }

  private static void checkWorkerClasses(
      ObjectNode topology, ClusterClassSpec spec, List<FieldError> errors) {
    Set<String> classes = workerClasses(spec);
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
  private static void checkAutoscaledReplicas(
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
    return workerClasses(spec).contains(workerClass)
        && spec.workers.machineDeployments.stream()
            .filter(definition -> definition.className.equals(workerClass))
            .filter(
                definition ->
                    definition.metadata != null && definition.metadata.annotations != null)
            .flatMap(definition -> definition.metadata.annotations.keySet().stream())
            .anyMatch(key -> key.startsWith("cluster.x-k8s.io/cluster-api-autoscaler-node-group-"));
  }

  private static Set<String> workerClasses(ClusterClassSpec spec) {
    Set<String> classes = new TreeSet<>();
    if (spec.workers != null && spec.workers.machineDeployments != null) {
      spec.workers.machineDeployments.forEach(definition -> classes.add(definition.className));
    }
    return classes;
  }

  /** A Cluster keeps its infrastructure and control plane when it moves to another class. */
  private static void checkKinds(
      ObjectNode cluster, ClusterClassSpec spec, List<FieldError> errors) {
    checkKind(cluster, "infrastructureRef", spec.infrastructure.templateRef.kind, errors);
    checkKind(cluster, "controlPlaneRef", spec.controlPlane.templateRef.kind, errors);
  }

  private static void checkKind(
      ObjectNode cluster, String reference, String template, List<FieldError> errors) {
    String kind = cluster.path("spec").path(reference).path("kind").asText("");
    if (!kind.isEmpty() && !template.equals(kind + "Template")) {
      errors.add(
          FieldError.forbidden(
              PATH + "classRef",
              "the Cluster has a " + kind + ", but this class has a " + template));
    }
  }

  private static Optional<String> checkUpgrade(
      String stored, String wanted, ClusterClassSpec spec) {
    Semver from = parse(stored);
    Semver to = parse(wanted);
    if (from == null
        || to == null
        || spec.kubernetesVersions != null
        || to.getMinor() <= from.getMinor() + 1) {
      return Optional.empty();
    }
    return Optional.of(
        "cannot go from %s over more than one minor version; upgrade one minor version at a time, or list the versions in spec.kubernetesVersions of the ClusterClass"
            .formatted(stored));
  }

  private static Optional<String> checkCorrection(
      ObjectNode existing, String wanted, List<Machine> machines) {
    String stored = version(existing);
    if (VersionCorrection.isAllowed(stored, wanted, machines)) {
      return Optional.empty();
    }
    if (parse(wanted).isLowerThan(parse(stored))) {
      return VersionCorrection.findDowngrade(wanted, machines)
          .or(() -> Optional.of("cannot go back from " + stored));
    }
    return Optional.of(
        "cannot change while the upgrade to " + stored + " is under way; wait until it ends");
  }

  private static boolean isUpgrading(ObjectNode cluster) {
    for (JsonNode condition : cluster.at("/status/conditions")) {
      if (condition.path("type").asText().equals("TopologyReconciled")) {
        return Set.of("ClusterUpgrading", "MachineDeploymentsUpgradeDeferred")
            .contains(condition.path("reason").asText());
      }
    }
    return false;
  }

  private static String version(ObjectNode cluster) {
    return cluster.at("/spec/topology/version").asText();
  }

  private static Semver parse(String version) {
    return Semver.parse(version.replaceFirst("^v", ""));
  }

  /** Checks that a changed class still has everything that its Clusters use. */
  public static List<FieldError> checkUsers(ClusterClassSpec spec, List<Cluster> clusters) {
    List<FieldError> errors = new ArrayList<>();
    Set<String> classes = workerClasses(spec);
    for (Cluster cluster : clusters) {
      var topology = cluster.getSpec().topology;
      String name = cluster.getMetadata().getName();
      if (topology.workers != null && topology.workers.machineDeployments != null) {
        for (var entry : topology.workers.machineDeployments) {
          if (entry.replicas != null && isAutoscaled(spec, entry.className)) {
            errors.add(
                FieldError.forbidden(
                    "spec.workers.machineDeployments[" + entry.className + "].metadata.annotations",
                    "Cluster "
                        + name
                        + " sets replicas of "
                        + entry.name
                        + "; remove them before the autoscaler takes over"));
          }
        }
        topology.workers.machineDeployments.stream()
            .map(entry -> entry.className)
            .filter(className -> !classes.contains(className))
            .distinct()
            .forEach(
                className ->
                    errors.add(
                        FieldError.forbidden(
                            "spec.workers.machineDeployments",
                            "Cluster " + name + " uses the class " + className)));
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
