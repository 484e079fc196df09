package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.azure.ComputeShapes.require;
import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Uniform scale sets with the upgrade policy Manual: an instance keeps the model that it started
 * with. A lower capacity ends the newest instances, and the deletion of an instance lowers the
 * capacity. A new instance gets the lowest free number, since Azure may use a number again.
 */
final class ScaleSets {
  private static final String PROFILE = "/properties/virtualMachineProfile";
  private static final String INTERFACES = "/networkProfile/networkInterfaceConfigurations";
  private static final int MOST_INSTANCES = 1000;
  private static final int LONGEST_PREFIX = 58;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSxxx").withZone(ZoneOffset.UTC);

  private static final List<String> FIXED =
      List.of(
          "/properties/orchestrationMode",
          "/properties/platformFaultDomainCount",
          "/properties/zoneBalance",
          PROFILE + "/priority",
          PROFILE + "/evictionPolicy",
          PROFILE + "/osProfile/computerNamePrefix",
          PROFILE + "/osProfile/adminUsername",
          PROFILE + "/storageProfile/osDisk/osType",
          PROFILE + "/storageProfile/osDisk/managedDisk",
          PROFILE + "/storageProfile/osDisk/diffDiskSettings",
          "/zones");

  private final Operations operations;
  private final Faults faults;

  ScaleSets(Operations operations, Faults faults) {
    this.operations = operations;
    this.faults = faults;
  }

  /** A change without custom data or password keeps the earlier value. */
  ObjectNode scaleSet(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    existing.ifPresent(old -> checkFixed(document, old));
    checkShape(document);
    checkQuota(call, document);
    ObjectNode machine = asMachine(document);
    ObjectNode os = machine.withObjectProperty("osProfile");
    os.put("computerName", os.path("computerNamePrefix").asText() + "000000");
    for (String secret : ComputeShapes.SECRETS) {
      if (!os.has(secret)) {
        existing.ifPresent(old -> os.put(secret, old.secret(secret)));
      }
    }
    Sizes.check(call, document, machine);
    ComputeShapes.identities(document);
    ObjectNode image = ComputeShapes.image(call, document, machine);
    ObjectNode hidden = ComputeShapes.os(machine).setAll(image);
    document.withObject(PROFILE + "/osProfile").remove(ComputeShapes.SECRETS);
    document.put("etag", etag());
    return hidden;
  }

  static ObjectNode refuseChange(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    throw ArmError.invalid("InvalidParameter", "A simulated instance cannot be changed.");
  }

  private static String etag() {
    return "\"" + UUID.randomUUID() + "\"";
  }

  /** The model as the properties of one virtual machine. */
  private static ObjectNode asMachine(ObjectNode document) {
    ObjectNode machine = document.at(PROFILE).deepCopy();
    machine.set("hardwareProfile", object("vmSize", document.at("/sku/name").asText()));
    if (document.at("/properties/additionalCapabilities") instanceof ObjectNode more) {
      machine.set("additionalCapabilities", more);
    }
    return machine;
  }

  private static void checkFixed(ObjectNode document, Resource old) {
    for (String path : FIXED) {
      if (!document.at(path).equals(old.shown().at(path))) {
        throw new ArmError(
            409,
            "PropertyChangeNotAllowed",
            "Changing property '%s' is not allowed.".formatted(path.replaceFirst(".*/", "")));
      }
    }
  }

  private static void checkShape(ObjectNode document) {
    JsonNode properties = document.path("properties");
    require(
        properties.path("orchestrationMode").asText("Uniform").equals("Uniform")
            && properties.at("/upgradePolicy/mode").asText().equals("Manual")
            && !properties.path("overprovision").asBoolean(true),
        "Only uniform scale sets with manual upgrades and without overprovisioning are simulated.");
    int capacity = document.at("/sku/capacity").asInt(-1);
    require(capacity >= 0 && capacity <= MOST_INSTANCES, "sku.capacity must be from 0 to 1000.");
    require(
        !properties.has("zoneBalance") || document.path("zones").size() > 1,
        "zoneBalance can only be set if the scale set has more than one zone.");
    JsonNode profile = document.at(PROFILE);
    String prefix = profile.at("/osProfile/computerNamePrefix").asText();
    require(
        prefix.matches("[A-Za-z0-9-]+") && prefix.length() <= LONGEST_PREFIX,
        "Linux host name prefix cannot exceed 58 characters or contain special characters.");
    require(
        !profile.has("hardwareProfile") && !profile.path("osProfile").has("computerName"),
        "Could not find member 'computerName' or 'hardwareProfile' in a scale set's profile.");
    JsonNode storage = profile.path("storageProfile");
    require(
        Stream.concat(Stream.of(storage.path("osDisk")), Documents.items(storage.path("dataDisks")))
            .noneMatch(disk -> disk.has("name") || disk.has("deleteOption")),
        "The disks of a uniform scale set have neither a name nor a deleteOption.");
    require(
        profile.at(INTERFACES + "/0/properties/ipConfigurations/0/properties/subnet").has("id"),
        "Required parameter 'networkInterfaceConfigurations' is missing (null).");
  }

  private void checkQuota(ArmCall call, ObjectNode document) {
    String type = AzureType.SCALE_SET_MACHINE.arm();
    int more = document.at("/sku/capacity").asInt() - staying(call, call.id()).size();
    if (more > 0 && call.list(type).size() + more > faults.quota(type).orElse(Integer.MAX_VALUE)) {
      throw new ArmError(
          409,
          "OperationNotAllowed",
          "Operation could not be completed as it results in exceeding approved Cores quota.");
    }
  }

  private static List<Resource> staying(ArmCall call, ArmId set) {
    return call.children(set, AzureType.SCALE_SET_MACHINE).stream()
        .filter(instance -> !Operations.state(instance).equals(Operations.DELETING))
        .sorted(Comparator.comparingLong(Resource::sequence))
        .toList();
  }

  /** Starts and ends instances until the scale set has its capacity. */
  void scale(ArmCall call, Resource set) {
    List<Resource> staying = staying(call, call.id());
    int capacity = set.shown().at("/sku/capacity").asInt();
    staying.stream().skip(capacity).forEach(instance -> operations.beginDeletion(call, instance));
    String time = TIME.format(nextTime(call));
    int number = 0;
    for (int count = staying.size(); count < capacity; count++) {
      while (call.find(instance(call, number)).isPresent()) {
        number++;
      }
      start(call, set, number, time);
    }
  }

  private static ArmId instance(ArmCall call, int number) {
    return call.id().child("virtualMachines", Integer.toString(number));
  }

  private void start(ArmCall call, Resource set, int number, String time) {
    ArmId id = instance(call, number);
    ObjectNode properties = asMachine(set.shown());
    JsonNode subnet = properties.at(INTERFACES + "/0/properties/ipConfigurations/0/properties");
    properties.remove("networkProfile");
    ObjectNode os = properties.withObjectProperty("osProfile");
    String digits = Integer.toString(number, Character.MAX_RADIX).toUpperCase(Locale.ROOT);
    os.put(
        "computerName",
        os.remove("computerNamePrefix").asText() + "0".repeat(6 - digits.length()) + digits);
    properties
        .put("vmId", UUID.randomUUID().toString())
        .put("timeCreated", time)
        .put("provisioningState", "Creating");
    ObjectNode shown =
        object(
            "id", id.text(),
            "name", set.text("name") + "_" + number,
            "type", id.type(),
            "instanceId", id.name(),
            "location", set.text("location"),
            "properties", properties);
    shown.set("tags", set.shown().get("tags"));
    JsonNode zones = set.shown().path("zones");
    if (!zones.isEmpty()) {
      shown.set("zones", array(zones.get(number % zones.size()).asText()));
    }
    ObjectNode hidden = set.hidden().deepCopy().put("power", "on");
    if (new PublishedVersions(call.view())
        .covers(properties.at("/storageProfile/imageReference"))) {
      hidden.setAll(ComputeShapes.image(call, set.shown(), properties));
    }
    Resource place = call.find(ArmId.parse(subnet.at("/subnet/id").asText())).orElseThrow();
    Set<String> taken = BalancerShapes.addressesOfOthers(call, place);
    hidden
        .put("subnet", place.id())
        .put("privateIp", NetworkShapes.range(place, false).free(taken));
    Records.create(
        call, id, shown, hidden.put("operation", operations.begin(call, ArmCall.key(id))));
  }

  /** The instances of one change share their time. Real changes lie minutes apart. */
  private Instant nextTime(ArmCall call) {
    return Stream.concat(
            Stream.of(operations.now()),
            call.children(call.id(), AzureType.SCALE_SET_MACHINE).stream()
                .map(other -> Instant.parse(other.shown().at("/properties/timeCreated").asText()))
                .map(time -> time.plusMillis(1)))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Lowers the capacity for the instance whose deletion the call begins. */
  static void shrink(ArmCall call) {
    call.transaction()
        .put(
            call.parent()
                .with(shown -> {
                  ObjectNode sku = shown.put("etag", etag()).withObjectProperty("sku");
                  sku.put("capacity", sku.path("capacity").asInt() - 1);
                }));
  }

  /** The addresses that instances have in a subnet. */
  static List<String> addresses(ArmCall call, Resource subnet) {
    return Stream.of(AzureType.SCALE_SET_MACHINE, AzureType.AKS_MACHINE)
        .flatMap(type -> call.list(type.arm()).stream())
        .filter(instance -> instance.secret("subnet").equals(subnet.id()))
        .map(instance -> instance.secret("privateIp"))
        .toList();
  }

  /** Lists the instances of a scale set. Their power shows only in the instance view. */
  static ArmAnswer list(ArmCall call, boolean instanceView) {
    ArmId id = call.id();
    ArmId set = new ArmId(id.subscription(), id.group(), AzureType.SCALE_SET.arm(), id.names());
    if (call.find(set).isEmpty()) {
      throw ArmError.notFound(set);
    }
    List<ObjectNode> all = new ArrayList<>();
    for (Resource instance : call.children(set, AzureType.SCALE_SET_MACHINE)) {
      ObjectNode shown = instance.shown().deepCopy();
      String state = Operations.state(instance).toLowerCase(Locale.ROOT);
      String power = instance.secret("power").equals("on") ? "running" : "stopped";
      if (instanceView) {
        shown
            .withObject("/properties/instanceView")
            .set(
                "statuses",
                array(
                    object("code", "ProvisioningState/" + state),
                    object(
                        "code", "PowerState/" + (state.equals("creating") ? "starting" : power))));
      }
      all.add(shown);
    }
    return ArmAnswer.ok(object("value", Documents.arrayOf(all)));
  }
}
