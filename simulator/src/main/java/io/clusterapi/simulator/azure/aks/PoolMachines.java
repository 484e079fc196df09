package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.BalancerShapes;
import io.clusterapi.simulator.azure.NetworkShapes;
import io.clusterapi.simulator.azure.Ranges;
import io.clusterapi.simulator.azure.Records;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Brings the machines of a pool to its count and image. An upgrade adds surge machines, gives the
 * old machines new disks under their old names, and removes the surge machines.
 */
final class PoolMachines {
  /** The hidden mark of a machine that the next step removes. */
  static final String LEAVING = "leaving";

  private static final Ranges OWN_SUBNET = Ranges.parse("10.224.0.0/16");

  private final Hosting hosting;

  PoolMachines(Hosting hosting) {
    this.hosting = hosting;
  }

  static List<Resource> list(ArmCall pool) {
    return pool.children(pool.id(), AzureType.AKS_MACHINE).stream()
        .sorted(Comparator.comparingLong(Resource::sequence))
        .toList();
  }

  /** Takes one step for the pool that the call names, and tells whether it was the last. */
  boolean advance(ArmCall call) {
    JsonNode pool = Fields.of(call.find(call.id()).orElseThrow());
    list(call).stream().filter(one -> one.hidden().has(LEAVING)).forEach(one -> remove(call, one));
    List<Resource> all = list(call);
    int count = Fields.isStopped(pool) ? 0 : pool.path("count").asInt();
    List<Resource> outdated =
        all.stream()
            .limit(count)
            .filter(one -> !one.secret("image").equals(PoolDocument.image(pool)))
            .toList();
    int surge = outdated.isEmpty() ? 0 : surge(pool);
    if (all.size() < count + surge) {
      add(call, count + surge - all.size());
    } else {
      all.stream().skip((long) count + surge).forEach(one -> remove(call, one));
      outdated.stream()
          .limit(Math.max(1, surge))
          .forEach(one ->
              hosting.follow(
                  call, call.transaction().put(one.withHidden(hidden -> install(hidden, pool)))));
    }
    if (outdated.isEmpty()) {
      all.stream().limit(count).forEach(one -> hosting.follow(call, one));
    }
    return outdated.isEmpty();
  }

  /** A Spot pool has none. */
  private static int surge(JsonNode pool) {
    String text =
        pool.at("/upgradeSettings/maxSurge").asText(pool.has("scaleSetPriority") ? "0" : "1");
    int number = Integer.parseInt(text.replace("%", ""));
    int count = pool.path("count").asInt();
    return Math.min(count, text.endsWith("%") ? (count * number + 99) / 100 : number);
  }

  private static void install(ObjectNode hidden, JsonNode pool) {
    hidden
        .put("image", PoolDocument.image(pool))
        .put(Hosting.VERSION, Release.ofPool(pool).toString());
  }

  private void add(ArmCall call, int count) {
    Resource pool = call.find(call.id()).orElseThrow();
    Optional<Resource> subnet =
        Optional.ofNullable(Fields.of(pool).path("vnetSubnetID").textValue())
            .map(ArmId::parse)
            .flatMap(call::find);
    Set<String> taken =
        subnet.map(found -> BalancerShapes.addressesOfOthers(call, found)).orElseGet(HashSet::new);
    call.children(call.id().parent(), AzureType.AKS_MACHINE)
        .forEach(other -> taken.add(other.secret("privateIp")));
    int first = pool.hidden().path("nextNumber").asInt();
    for (int number = first; number < first + count; number++) {
      String address = subnet.map(NetworkShapes::range).orElse(OWN_SUBNET).free(taken);
      taken.add(address);
      create(
          call,
          pool,
          number,
          object("privateIp", address, "subnet", subnet.map(Resource::id).orElse("")));
    }
    call.transaction().put(pool.withHidden(hidden -> hidden.put("nextNumber", first + count)));
  }

  private void create(ArmCall call, Resource pool, int number, ObjectNode hidden) {
    JsonNode properties = Fields.of(pool);
    String set =
        PoolDocument.isWindows(properties)
            ? "aks" + pool.text("name")
            : "aks-%s-%08d-vmss"
                .formatted(
                    pool.text("name"),
                    Math.floorMod((pool.id() + pool.sequence()).hashCode(), 100_000_000));
    String digits = Integer.toString(number, Character.MAX_RADIX);
    ArmId id = call.id().child("machines", set + "0".repeat(6 - digits.length()) + digits);
    ArmId host =
        new ArmId(
            id.subscription(),
            Fields.of(call.parent()).path("nodeResourceGroup").asText(),
            AzureType.SCALE_SET_MACHINE.arm(),
            List.of(set, Integer.toString(number)));
    JsonNode zones = properties.path("availabilityZones");
    hidden
        .put("vmId", UUID.randomUUID().toString())
        .put("zone", zones.path(number % Math.max(1, zones.size())).asText());
    install(hidden, properties);
    ObjectNode shown =
        object(
            "id",
            id.text(),
            "name",
            id.name(),
            "type",
            id.type(),
            "location",
            pool.text("location"));
    shown
        .putObject("properties")
        .put("resourceId", host.text())
        .putObject("network")
        .set("ipAddresses", array(object("ip", hidden.get("privateIp"), "family", "IPv4")));
    hosting.follow(call, Records.create(call, id, shown, hidden));
  }

  void remove(ArmCall call, Resource machine) {
    Records.delete(call, machine);
    hosting.follow(call, machine);
  }
}
