package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.azure.aks.Refusals.requireParameter;
import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.Sizes;
import io.clusterapi.simulator.cloud.Documents;
import java.util.List;
import java.util.stream.Stream;

/** Checks a pool's request, and makes the properties that AKS stores. */
final class PoolDocument {
  private static final int DISK_GB = 128;
  private static final int MOST_NODES = 1000;
  private static final String SPOT_LABEL = "kubernetes.azure.com/scalesetpriority";
  private static final String SPOT_TAINT = SPOT_LABEL + "=spot:NoSchedule";
  private static final List<String> NOT_TAKEN =
      List.of("name", "provisioningState", "currentOrchestratorVersion", "nodeImageVersion");
  private static final List<String> AUTOSCALING =
      List.of("enableAutoScaling", "minCount", "maxCount");
  private static final List<String> FIXED =
      List.of(
          "vmSize",
          "osType",
          "osDiskSizeGB",
          "osDiskType",
          "maxPods",
          "type",
          "availabilityZones",
          "vnetSubnetID",
          "podSubnetID",
          "scaleSetPriority",
          "scaleSetEvictionPolicy",
          "spotMaxPrice",
          "enableNodePublicIP",
          "nodePublicIPPrefixID",
          "enableEncryptionAtHost",
          "enableUltraSSD",
          "proximityPlacementGroupID",
          "hostGroupID",
          "gpuInstanceProfile",
          "kubeletConfig",
          "linuxOSConfig");

  private PoolDocument() {}

  static boolean isSystem(JsonNode pool) {
    return pool.path("mode").asText().equals("System");
  }

  static boolean isWindows(JsonNode pool) {
    return pool.path("osType").asText().equals("Windows");
  }

  /** A machine with another value gets a new disk. */
  static String image(JsonNode pool) {
    return pool.path("nodeImageVersion").asText() + " " + Release.ofPool(pool);
  }

  /**
   * @param before empty for a new pool
   */
  static ObjectNode of(String name, JsonNode request, JsonNode before, JsonNode cluster) {
    requireParameter(request.isObject(), "properties");
    ObjectNode sent = request.<ObjectNode>deepCopy().remove(NOT_TAKEN);
    Stream.of("osDiskSizeGB", "maxPods")
        .filter(field -> sent.path(field).asInt() == 0)
        .forEach(sent::remove);
    if (Fields.isStopped(before)) {
      sent.remove("count");
    }
    ObjectNode pool = Fields.merge(before.<ObjectNode>deepCopy().remove(AUTOSCALING), sent);
    Fields.fill(pool, "pool");
    completeDisk(pool);
    Fields.spell(pool, "mode", "System", "User");
    completeSystem(pool, cluster);
    requireParameter(
        name.matches(isWindows(pool) ? "[a-z][a-z0-9]{0,5}" : "[a-z][a-z0-9]{0,11}"),
        "agentPoolProfile.name");
    completePriority(pool);
    checkMarks(pool);
    completeCount(pool, before);
    Release plane = Release.ofCluster(cluster);
    String wanted = pool.path("orchestratorVersion").asText();
    String running = before.path("currentOrchestratorVersion").asText();
    Release release =
        Release.resolve(wanted, running.startsWith(wanted + ".") ? running : plane.toString());
    plane.checkPool(release);
    if (!before.isEmpty()) {
      Refusals.requireUnchanged(before, pool, FIXED);
      Release.ofPool(before).checkUpgrade(release, Release.ofPool(before).upgradesUpTo(plane));
    }
    return pool.put("currentOrchestratorVersion", release.toString());
  }

  /** AKS prefers a size's local disk, if that is large enough. */
  private static void completeDisk(ObjectNode pool) {
    int local = Sizes.find(pool.path("vmSize").asText()).map(Sizes.Size::localDiskGb).orElse(0);
    boolean ephemeral =
        local >= pool.path("osDiskSizeGB").asInt(DISK_GB)
            && !pool.path("osDiskType").asText().equals("Managed")
            && !pool.path("scaleDownMode").asText().equals("Deallocate");
    Fields.fill(
        pool,
        object(
            "osDiskType",
            ephemeral ? "Ephemeral" : "Managed",
            "osDiskSizeGB",
            ephemeral ? local : DISK_GB));
  }

  private static void completeSystem(ObjectNode pool, JsonNode cluster) {
    Fields.spell(pool, "osType", "Linux", "Windows");
    JsonNode network = cluster.path("networkProfile");
    boolean kubenet = NetworkProfile.plugin(network).equals("kubenet");
    int pods = NetworkProfile.isFlat(network) && !pool.has("podSubnetID") ? 30 : 250;
    Fields.fill(
        pool,
        object(
            "osSKU",
            isWindows(pool) ? "Windows2022" : "Ubuntu",
            "maxPods",
            kubenet ? 110 : pods,
            "orchestratorVersion",
            cluster.get("kubernetesVersion")));
    String sku = pool.path("osSKU").asText();
    requireParameter(sku.startsWith("Windows") == isWindows(pool), "agentPoolProfile.osSKU");
    requireParameter(
        pool.path("maxPods").asInt() >= 10 && pool.path("maxPods").asInt() <= 250,
        "agentPoolProfile.maxPods");
    requireParameter(!(isWindows(pool) && isSystem(pool)), "agentPoolProfile.osType");
    require(
        !(isWindows(pool) && kubenet),
        "AzureCNIOnlyForWindows",
        "Windows pools do not work with kubenet.");
    pool.put(
        "nodeImageVersion",
        "AKS%s-gen2%scontainerd-202511.07.0"
            .formatted(sku, pool.path("enableFIPS").asBoolean() ? "fips" : ""));
  }

  private static void completePriority(ObjectNode pool) {
    Fields.spell(pool, "scaleSetPriority", "Regular", "Spot");
    if (!pool.path("scaleSetPriority").asText().equals("Spot")) {
      pool.remove(List.of("scaleSetPriority", "scaleSetEvictionPolicy", "spotMaxPrice"));
      return;
    }
    requireParameter(!isSystem(pool), "agentPoolProfile.scaleSetPriority");
    Fields.fill(pool, "spotPool");
    if (items(pool.path("nodeTaints")).noneMatch(taint -> taint.asText().equals(SPOT_TAINT))) {
      Documents.list(pool, "nodeTaints").add(SPOT_TAINT);
    }
  }

  private static void checkMarks(JsonNode pool) {
    for (JsonNode taint : pool.path("nodeTaints")) {
      requireParameter(
          taint.asText().matches("[-\\w./]+(=[-\\w.]*)?:(NoSchedule|PreferNoSchedule|NoExecute)"),
          "agentPoolProfile.nodeTaints");
      require(
          !isSystem(pool) || taint.asText().matches("CriticalAddonsOnly[=:].*|.*:PreferNoSchedule"),
          "SystemPoolHasRestrictedTaint",
          "A system pool takes no such taint: " + taint.asText());
    }
    pool.path("nodeLabels")
        .fieldNames()
        .forEachRemaining(key ->
            require(
                key.equals(SPOT_LABEL)
                    || !key.matches("agentpool|kubernetes\\.(azure\\.com|io)/.*"),
                "InvalidNodeLabelKey",
                "AKS reserves the label " + key + "."));
  }

  /** A sent count takes effect with autoscaling too, and so undoes the autoscaler's work. */
  private static void completeCount(ObjectNode pool, JsonNode before) {
    require(
        pool.has("count"),
        "InvalidParameter",
        "Required parameter properties.count is missing (null).");
    require(
        !(isSystem(pool) && Fields.isStopped(pool)),
        Refusals.NOT_ALLOWED,
        "A system pool cannot be stopped.");
    int count = pool.path("count").asInt(-1);
    int least = isSystem(pool) ? 1 : 0;
    requireParameter(count >= least && count <= MOST_NODES, "agentPoolProfile.count");
    if (!pool.path("enableAutoScaling").asBoolean()) {
      require(
          !pool.has("minCount") && !pool.has("maxCount"),
          "InvalidParameter",
          "minCount and maxCount need enableAutoScaling.");
      return;
    }
    int min = pool.path("minCount").asInt(-1);
    int max = pool.path("maxCount").asInt(-1);
    requireParameter(min >= least, "agentPoolProfile.minCount");
    requireParameter(max >= min && max <= MOST_NODES, "agentPoolProfile.maxCount");
    requireParameter(
        (count >= min && count <= max) || count == before.path("count").asInt(-1),
        "agentPoolProfile.count");
  }
}
