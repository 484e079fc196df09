package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a caller its quotas and its rights. A quota fault names a quota of vCPUs as Azure does, for
 * example {@code cores}. Only AKS heeds it.
 */
public record SubscriptionLimits(Faults faults, View view, ArmId id) {
  static final Pattern PATH =
      Pattern.compile(
          ".*/providers/Microsoft\\.(Authorization/permissions|(Compute|Network)/locations/[^/]+/usages)");

  /** The only right that counts as a data action. */
  private static final String AKS_DATA = "Microsoft.ContainerService/managedClusters/*";

  private static final String ADDRESSES = "Microsoft.Network/publicIPAddresses";

  ObjectNode list() {
    List<ObjectNode> all =
        switch (id.type()) {
          case "Microsoft.Compute/locations/usages" -> cores();
          case "Microsoft.Network/locations/usages" ->
              List.of(usage("PublicIPAddresses", ADDRESSES, inRegion(ADDRESSES).count()));
          default -> permissions();
        };
    return object("value", arrayOf(all));
  }

  private List<ObjectNode> permissions() {
    ArmId group = new ArmId(id.subscription(), id.group(), ArmId.GROUPS, List.of(id.group()));
    if (!id.group().isEmpty() && view.find(ArmCall.key(group)).isEmpty()) {
      throw new ArmError(
          404,
          "ResourceGroupNotFound",
          "Resource group '%s' could not be found.".formatted(id.group()));
    }
    List<String> actions = new ArrayList<>(faults.strictness().listRights());
    boolean administers = actions.remove(AKS_DATA) || actions.contains("*");
    return List.of(
        object(
            "actions",
            actions,
            "notActions",
            List.of(),
            "dataActions",
            administers ? List.of(AKS_DATA) : List.of()));
  }

  private List<ObjectNode> cores() {
    Map<String, Long> used = countCores();
    return used.keySet().stream().map(name -> usage(name, name, used.get(name))).toList();
  }

  /** The vCPUs in use in the region that the ID names, by their quotas. */
  public Map<String, Long> countCores() {
    List<JsonNode> machines =
        Stream.of("Microsoft.Compute/virtualMachines", AzureType.SCALE_SET_MACHINE.arm())
            .flatMap(this::inRegion)
            .map(one -> one.shown().path("properties"))
            .toList();
    Map<String, Long> used = new TreeMap<>();
    for (Sizes.Size size : Sizes.all()) {
      Map<Boolean, Long> bySpot =
          machines.stream()
              .filter(
                  one -> one.at("/hardwareProfile/vmSize").asText().equalsIgnoreCase(size.name()))
              .collect(
                  Collectors.partitioningBy(
                      one -> one.path("priority").asText().equals("Spot"),
                      Collectors.summingLong(_ -> size.cpus())));
      used.merge("lowPriorityCores", bySpot.get(true), Long::sum);
      used.merge("cores", bySpot.get(false), Long::sum);
      used.merge(size.family(), bySpot.get(false), Long::sum);
    }
    inRegion(AzureType.AKS_POOL.arm())
        .forEach(pool ->
            coresOf(pool.shown().path("properties"))
                .forEach((quota, cores) -> used.merge(quota, cores, Long::sum)));
    return used;
  }

  /** The vCPUs of an agent pool, by their quotas. */
  public static Map<String, Long> coresOf(JsonNode pool) {
    Sizes.Size size = Sizes.find(pool.path("vmSize").asText()).orElseThrow();
    long cores = pool.path("count").asLong() * size.cpus();
    return pool.path("scaleSetPriority").asText().equals("Spot")
        ? Map.of("lowPriorityCores", cores)
        : Map.of("cores", cores, size.family(), cores);
  }

  private Stream<Resource> inRegion(String type) {
    return view.list(ArmCall.scope(id.subscription()), ArmCall.typeKey(type)).stream()
        .filter(one -> one.text("location").equalsIgnoreCase(id.name()));
  }

  private ObjectNode usage(String name, String fault, long used) {
    return object("name", object("value", name), "unit", "Count")
        .put("currentValue", used)
        .put("limit", faults.quota(fault).orElse(Integer.MAX_VALUE));
  }
}
