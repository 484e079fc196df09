package io.clusterapi.model.conversion;

import static io.clusterapi.model.conversion.OlderConditions.Reason.error;
import static io.clusterapi.model.conversion.OlderConditions.Reason.problem;
import static io.clusterapi.model.conversion.OlderConditions.Reason.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.conversion.OlderConditions.Reason;
import io.clusterapi.model.core.MachineSetStatus;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Fills {@code status.deprecated.v1beta1} of a stored object with the conditions and counters of
 * v1beta1. Upstream's controllers write them on every change. Here they are derived when a client
 * reads v1beta1, so that nothing more is stored.
 */
final class OlderStatus {
  private static final Map<String, BiConsumer<OlderConditions, ObjectNode>> KINDS =
      Map.ofEntries(
          Map.entry("Cluster", OlderStatus::cluster),
          Map.entry("ClusterClass", OlderStatus::clusterClass),
          Map.entry("Machine", OlderStatus::machine),
          Map.entry("MachineSet", OlderStatus::machineSet),
          Map.entry("MachineDeployment", OlderStatus::machineDeployment),
          Map.entry("MachinePool", OlderStatus::machinePool),
          Map.entry("MachineHealthCheck", OlderStatus::healthCheck),
          Map.entry("KubeadmControlPlane", OlderStatus::controlPlane),
          Map.entry("KubeadmConfig", OlderStatus::kubeadmConfig),
          Map.entry("ClusterResourceSet", OlderStatus::resourceSet));

  private static final List<String> OF_PROVIDERS =
      ProviderCatalog.implementing(ProviderConversions.class).stream()
          .flatMap(provider -> provider.kindsWithOlderConditions().stream())
          .toList();

  /** Reasons while an infrastructure or bootstrap object is missing or unfinished. */
  private static Map<String, Reason> awaited(String word) {
    return Map.of(
        "NotReady", waiting(word),
        "ObjectDoesNotExist", waiting(word),
        "WaitingForClusterInfrastructureReady", waiting("WaitingForClusterInfrastructure"),
        "WaitingForBootstrapData", waiting("WaitingForBootstrapData"),
        "ObjectDeleted", waiting("Deleted"));
  }

  /**
   * The steps of a Machine's deletion: the condition that completes each step, and its reason
   * before that.
   */
  private static final List<Map.Entry<String, String>> DELETION =
      List.of(
          Map.entry("PreDrainDeleteHookSucceeded", "WaitingForPreDrainHook"),
          Map.entry("DrainingSucceeded", "DrainingNode"),
          Map.entry("VolumeDetachSucceeded", "WaitingForVolumeDetach"),
          Map.entry("PreTerminateDeleteHookSucceeded", "WaitingForPreTerminateHook"));

  private static final Map<String, Reason> DELETION_REASONS =
      Map.of(
          "WaitingForPreDrainHook", waiting("WaitingExternalHook"),
          "DrainingNode", waiting("Draining"),
          "WaitingForVolumeDetach", waiting("WaitingForVolumeDetach"),
          "WaitingForPreTerminateHook", waiting("WaitingExternalHook"));

  private OlderStatus() {}

  /** Writes them into the stored object, and keeps conditions that others wrote there. */
  static void fill(ObjectNode stored) {
    String name = stored.path("kind").asText();
    BiConsumer<OlderConditions, ObjectNode> kind =
        OF_PROVIDERS.contains(name) ? OlderStatus::allOfThem : KINDS.get(name);
    if (kind == null || !(stored.get("status") instanceof ObjectNode status)) {
      return;
    }
    OlderCounters.fill(name, status);
    OlderConditions conditions = new OlderConditions(status.path("conditions"));
    kind.accept(conditions, stored);
    ArrayNode list = conditions.list();
    if (list.isEmpty()) {
      return;
    }
    ObjectNode older = older(status);
    for (JsonNode existing : older.path("conditions")) {
      if (!has(list, existing.path("type").asText())) {
        list.add(existing);
      }
    }
    older.set("conditions", list);
  }

  private static boolean has(ArrayNode conditions, String type) {
    for (JsonNode condition : conditions) {
      if (condition.path("type").asText().equals(type)) {
        return true;
      }
    }
    return false;
  }

  private static ObjectNode older(ObjectNode status) {
    return status.withObjectProperty("deprecated").withObjectProperty("v1beta1");
  }

  private static void cluster(OlderConditions conditions, ObjectNode cluster) {
    conditions.same(
        "InfrastructureReady", "InfrastructureReady", awaited("WaitingForInfrastructure"));
    Reason initializing = waiting("WaitingForControlPlaneProviderInitialized").asFalse();
    conditions.same(
        "ControlPlaneInitialized",
        "ControlPlaneInitialized",
        Map.of("NotInitialized", initializing, "ObjectDoesNotExist", initializing));
    controlPlaneReady(conditions, cluster.path("status").path("controlPlane"));
    conditions.ready("ControlPlaneReady", "InfrastructureReady");
  }

  /** In v1beta1 a control plane is ready when all its Machines are ready and up to date. */
  private static void controlPlaneReady(OlderConditions conditions, JsonNode counts) {
    String type = "ControlPlaneReady";
    int wanted = counts.path("desiredReplicas").asInt();
    int present = counts.path("replicas").asInt();
    if (!conditions.isTrue("ControlPlaneAvailable")) {
      Reason missing = waiting("WaitingForControlPlane");
      conditions.same(
          type,
          "ControlPlaneAvailable",
          Map.of(
              "NotAvailable", missing,
              "ObjectDoesNotExist", missing,
              "ObjectDeleted", waiting("Deleted")));
    } else if (conditions.reason("ControlPlaneMachinesUpToDate").equals("NotUpToDate")) {
      conditions.same(
          type,
          "ControlPlaneMachinesUpToDate",
          Map.of("NotUpToDate", problem("RollingUpdateInProgress")));
    } else if (present != wanted) {
      conditions.add(
          type,
          "False",
          problem(present < wanted ? "ScalingUp" : "ScalingDown"),
          "Scaling %s control plane to %d replicas (actual %d)"
              .formatted(present < wanted ? "up" : "down", wanted, present),
          conditions.current("ControlPlaneAvailable").orElseThrow());
    } else if (conditions.current("ControlPlaneMachinesReady").isPresent()) {
      conditions.same(type, "ControlPlaneMachinesReady", Map.of());
    } else {
      conditions.same(type, "ControlPlaneAvailable", Map.of());
    }
  }

  private static void machine(OlderConditions conditions, ObjectNode machine) {
    conditions.same("BootstrapReady", "BootstrapConfigReady", awaited("WaitingForDataSecret"));
    conditions.same(
        "InfrastructureReady", "InfrastructureReady", awaited("WaitingForInfrastructure"));
    boolean hosted = machine.path("spec").path("providerID").isTextual();
    conditions.same(
        "NodeHealthy",
        "NodeHealthy",
        Map.of(
            "InspectionFailed",
            (hosted ? problem("NodeProvisioning") : waiting("WaitingForNodeRef")).asFalse(),
            "NodeDoesNotExist",
            waiting("Deleting").asFalse(),
            "NodeDeleted",
            error("NodeNotFound"),
            "NodeNotHealthy",
            problem("NodeConditionsFailed"),
            "NodeHealthyUnknown",
            problem("NodeConditionsFailed"),
            "ConnectionDown",
            problem("NodeInspectionFailed")));
    conditions.same(
        "HealthCheckSucceeded",
        "HealthCheckSucceeded",
        Map.of(
            "NodeDeleted", problem("NodeNotFound"),
            "HasRemediateAnnotation", problem("HasRemediateMachineAnnotation")));
    conditions.same("OwnerRemediated", "OwnerRemediated", Map.of());
    deletion(conditions);
    conditions.ready(
        "InfrastructureReady",
        "BootstrapReady",
        "HealthCheckSucceeded",
        "OwnerRemediated",
        "DrainingSucceeded");
  }

  private static void deletion(OlderConditions conditions) {
    if (!conditions.isTrue("Deleting")) {
      return;
    }
    String stage = conditions.reason("Deleting");
    if (stage.equals("Deleting") || stage.equals("WaitingForReplacement")) {
      // No step has begun.
      return;
    }
    JsonNode deleting = conditions.current("Deleting").orElseThrow();
    for (Map.Entry<String, String> step : DELETION) {
      boolean now = step.getValue().equals(stage);
      conditions.add(
          step.getKey(),
          now ? "False" : "True",
          DELETION_REASONS.get(step.getValue()),
          now ? deleting.path("message").asText() : "",
          deleting);
      if (now) {
        return;
      }
    }
  }

  private static void machineSet(OlderConditions conditions, ObjectNode set) {
    machinesOf(conditions);
    for (JsonNode stored : set.at("/status/deprecated/v1beta1/conditions")) {
      if (stored.path("reason").asText().equals(MachineSetStatus.PREFLIGHT_CHECK_FAILED)) {
        conditions.replace((ObjectNode) stored);
      }
    }
    conditions.ready("MachinesCreated", "Resized", "MachinesReady");
  }

  private static void machinesOf(OlderConditions conditions) {
    conditions
        .current("MachinesReady")
        .ifPresent(found -> conditions.add("MachinesCreated", "True", null, "", found));
    conditions.unless(
        "Resized",
        Map.of("ScalingUp", problem("ScalingUp"), "ScalingDown", problem("ScalingDown")));
    conditions.same("MachinesReady", "MachinesReady", Map.of());
  }

  private static void machineDeployment(OlderConditions conditions, ObjectNode deployment) {
    conditions.same(
        "Available", "Available", Map.of("NotAvailable", problem("WaitingForAvailableMachines")));
    conditions.same("MachineSetReady", "MachinesReady", Map.of());
    conditions.ready("Available");
  }

  private static void machinePool(OlderConditions conditions, ObjectNode pool) {
    conditions.same("BootstrapReady", "BootstrapConfigReady", awaited("WaitingForDataSecret"));
    conditions.same(
        "InfrastructureReady", "InfrastructureReady", awaited("WaitingForInfrastructure"));
    conditions.same(
        "ReplicasReady", "Available", Map.of("NotAvailable", waiting("WaitingForReplicasReady")));
    conditions.ready("BootstrapReady", "InfrastructureReady", "ReplicasReady");
  }

  private static void clusterClass(OlderConditions conditions, ObjectNode clusterClass) {
    conditions.same("VariablesReconciled", "VariablesReady", Map.of());
  }

  private static void healthCheck(OlderConditions conditions, ObjectNode check) {
    conditions.same("RemediationAllowed", "RemediationAllowed", Map.of());
  }

  private static void controlPlane(OlderConditions conditions, ObjectNode controlPlane) {
    machinesOf(conditions);
    conditions.unless(
        "MachinesSpecUpToDate", Map.of("RollingOut", problem("RollingUpdateInProgress")));
    conditions.same(
        "Available", "Initialized", Map.of("NotInitialized", waiting("WaitingForKubeadmInit")));
    conditions.same(
        "CertificatesAvailable",
        "CertificatesAvailable",
        Map.of("NotAvailable", problem("CertificatesGenerationFailed")));
    health(conditions, "ControlPlaneComponentsHealthy", "ControlPlaneComponents");
    health(conditions, "EtcdClusterHealthy", "EtcdCluster");
    conditions.ready(
        "MachinesCreated",
        "MachinesSpecUpToDate",
        "Resized",
        "MachinesReady",
        "Available",
        "CertificatesAvailable");
  }

  private static void health(OlderConditions conditions, String type, String subject) {
    conditions.same(
        type,
        type,
        Map.of(
            "NotHealthy", error(subject + "Unhealthy"),
            "HealthUnknown", problem(subject + "Unknown"),
            "InspectionFailed", problem(subject + "InspectionFailed"),
            "ConnectionDown", problem(subject + "InspectionFailed")));
  }

  private static void kubeadmConfig(OlderConditions conditions, ObjectNode config) {
    conditions.same(
        "DataSecretAvailable",
        "DataSecretAvailable",
        Map.of("NotAvailable", waiting("WaitingForControlPlaneAvailable")));
    conditions.same(
        "CertificatesAvailable",
        "CertificatesAvailable",
        Map.of("InternalError", error("CertificatesCorrupted").asFalse()));
    conditions.ready("DataSecretAvailable", "CertificatesAvailable");
  }

  private static void resourceSet(OlderConditions conditions, ObjectNode set) {
    conditions.same(
        "ResourcesApplied",
        "ResourcesApplied",
        Map.of(
            "NotApplied", problem("ApplyFailed"),
            "InternalError", problem("RetrievingResourceFailed")));
  }

  /** Kinds with the same conditions in v1beta1, where they have a severity. */
  private static void allOfThem(OlderConditions conditions, ObjectNode object) {
    for (JsonNode condition : object.path("status").path("conditions")) {
      String type = condition.path("type").asText();
      if (!type.equals("Paused")) {
        conditions.same(type, type, Map.of());
      }
    }
  }
}
