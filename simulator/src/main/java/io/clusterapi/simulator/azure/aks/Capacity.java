package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.azure.aks.Refusals.requireParameter;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.AzureInventory;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.NetworkShapes;
import io.clusterapi.simulator.azure.Ranges;
import io.clusterapi.simulator.azure.Sizes;
import io.clusterapi.simulator.azure.SubscriptionLimits;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Checks that the region, the subscription and the subnet have room for a pool. */
record Capacity(Faults faults, ArmCall call, Resource cluster) {
  private static final int RESERVED_ADDRESSES = 5;

  /**
   * @param before empty for a new pool
   */
  void check(JsonNode pool, JsonNode before) {
    checkSize(pool);
    checkQuota(pool, before);
    for (String field : List.of("vnetSubnetID", "podSubnetID")) {
      if (pool.has(field)) {
        checkSubnet(pool, field);
      }
    }
  }

  private void checkSize(JsonNode pool) {
    String name = pool.path("vmSize").asText();
    String region = cluster.text("location");
    String subscription = call.id().subscription();
    Sizes.Size size =
        Sizes.find(name)
            .filter(found -> !found.keptFrom(subscription).contains(""))
            .orElseThrow(() ->
                ArmError.flat(
                    400,
                    "BadRequest",
                    "The VM size of %s is not allowed in your subscription in location '%s'."
                        .formatted(name, region)));
    require(
        !PoolDocument.isSystem(pool) || (size.cpus() >= 2 && size.memoryGb() >= 4),
        "SystemPoolSkuTooLow",
        "A system pool needs a size with 2 cores and 4 GB of memory.");
    require(
        size.able() || !pool.path("osDiskType").asText().equals("Ephemeral"),
        "VMSizeDoesNotSupportEphemeralOS",
        "The size " + name + " has no ephemeral OS disk.");
    for (JsonNode zone : pool.path("availabilityZones")) {
      require(
          AzureInventory.zones(region).contains(zone.asText())
              && !size.keptFrom(subscription).contains(zone.asText()),
          "AvailabilityZoneNotSupported",
          "The zone '%s' is not supported in location '%s'.".formatted(zone.asText(), region));
    }
  }

  private void checkQuota(JsonNode pool, JsonNode before) {
    ArmId usages =
        new ArmId(
            call.id().subscription(),
            "",
            "Microsoft.Compute/locations/usages",
            List.of(cluster.text("location")));
    Map<String, Long> had = before.isEmpty() ? Map.of() : SubscriptionLimits.coresOf(before);
    SubscriptionLimits.coresOf(pool)
        .forEach((quota, cores) -> {
          long more = cores - had.getOrDefault(quota, 0L);
          OptionalInt limit = faults.quota(quota);
          if (more > 0 && limit.isPresent()) {
            long left =
                limit.getAsInt()
                    - new SubscriptionLimits(faults, call.view(), usages).countCores().get(quota);
            require(
                more <= left,
                "ErrCode_InsufficientVCPUQuota",
                "Insufficient vcpu quota requested %d, remaining %d for %s for region %s."
                    .formatted(more, left, quota, usages.name()));
          }
        });
  }

  private void checkSubnet(JsonNode pool, String field) {
    String id = pool.path(field).asText();
    requireParameter(
        id.matches("(?i)/subscriptions/.+/virtualNetworks/[^/]+/subnets/[^/]+"), field);
    Ranges range =
        call.find(ArmId.parse(id))
            .map(NetworkShapes::range)
            .orElseThrow(
                () -> ArmError.flat(400, "SubnetNotFound", "The subnet " + id + " was not found."));
    JsonNode network = Fields.of(cluster).path("networkProfile");
    require(
        !range.overlaps(Ranges.parse(network.path("serviceCidr").asText())),
        "ServiceCidrOverlapExistingSubnetsCidr",
        "The service CIDR overlaps the subnet " + id + ".");
    long needed =
        Stream.concat(
                Stream.of(pool),
                call.children(call.id().parent(), AzureType.AKS_POOL).stream()
                    .filter(other -> !other.id().equals(call.id().key()))
                    .map(Fields::of))
            .filter(one -> one.path(field).asText().equalsIgnoreCase(id))
            .mapToLong(one ->
                one.path("count").asLong()
                    * (NetworkProfile.isFlat(network) && !one.has("podSubnetID")
                        ? one.path("maxPods").asInt()
                        : 1))
            .sum();
    long available = (1L << (range.bits() - range.length())) - RESERVED_ADDRESSES;
    require(
        needed <= available,
        "InsufficientSubnetSize",
        "The pools need %d addresses, but the subnet has %d.".formatted(needed, available));
  }
}
