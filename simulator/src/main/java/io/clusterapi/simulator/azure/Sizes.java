package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Sizes of virtual machines: what each can do, and where a subscription may have it. */
public final class Sizes {
  private static final List<String> CAPABILITIES =
      List.of(
          "AcceleratedNetworkingEnabled", "EphemeralOSDiskSupported", "EncryptionAtHostSupported");
  private static final String ULTRA = "UltraSSD_LRS";

  /** Where a region has zones, not all of them have ultra disks. */
  private static final Set<String> ULTRA_ZONES = Set.of("1", "2");

  private static final Map<String, Size> ALL = new LinkedHashMap<>();

  static {
    add("Standard_B1s", 1, 1);
    add("Standard_B2s", 2, 4);
    add("Standard_B2s_v2", 2, 8);
    for (String suffix : List.of("s_v3", "s_v4", "s_v5", "as_v5", "ds_v5")) {
      for (int cpus : new int[] {2, 4, 8, 16}) {
        add("Standard_D" + cpus + suffix, cpus, cpus * 4);
        add("Standard_E" + cpus + suffix, cpus, cpus * 8);
      }
    }
    add("Standard_D2s_v6", 2, 8);
    add("Standard_A2_v2", 2, 4);
    add("Standard_A4_v2", 4, 8);
    add("Standard_DS2_v2", 2, 7);
    add("Standard_DS3_v2", 4, 14);
    add("Standard_F2s_v2", 2, 4);
    add("Standard_F4s_v2", 4, 8);
    add("Standard_NV12s_v3", 12, 112);
  }

  /** A size of virtual machines. */
  public record Size(String name, int cpus, int memoryGb) {
    /** {@code standardDSv3Family} for {@code Standard_D2s_v3}. */
    public String family() {
      return "standard"
          + name.replaceFirst("Standard_(\\D+)\\d+", "$1")
              .toUpperCase(Locale.ROOT)
              .replace("_V", "v")
          + "Family";
    }

    /** Whether it has the {@link #CAPABILITIES}; the small ones with shared processors do not. */
    public boolean able() {
      return !name.startsWith("Standard_A") && !name.startsWith("Standard_B");
    }

    /** The temporary disk of the newer sizes; 0 for all others. */
    public int localDiskGb() {
      return name.endsWith("ds_v5") ? cpus * 75 / 2 : 0;
    }

    String generations() {
      return name.endsWith("_v6") ? "V2" : "V1,V2";
    }

    boolean ultraDisks(String zone) {
      return (name.startsWith("Standard_D") || name.startsWith("Standard_E"))
          && ULTRA_ZONES.contains(zone);
    }

    /** Zones in which the subscription may not have it; "" for all of a region. */
    public Set<String> keptFrom(String subscription) {
      if (!subscription.equals(AzureInventory.NEW_SUBSCRIPTION)) {
        return Set.of();
      }
      return name.startsWith("Standard_E") ? Set.of("", "1", "2", "3") : Set.of("3");
    }
  }

  private Sizes() {}

  private static void add(String name, int cpus, int memoryGb) {
    ALL.put(name.toLowerCase(Locale.ROOT), new Size(name, cpus, memoryGb));
  }

  public static Optional<Size> find(String name) {
    return Optional.ofNullable(ALL.get(name.toLowerCase(Locale.ROOT)));
  }

  static Collection<Size> all() {
    return ALL.values();
  }

  /** The sizes of a region, as the SKU API shows them to a subscription. */
  static ArrayNode list(String subscription, String region) {
    ArrayNode all = array();
    ALL.values().forEach(size -> all.add(shown(size, subscription, region)));
    all.add(
        object(
            "resourceType",
            "availabilitySets",
            "name",
            "Aligned",
            "locations",
            array(region),
            "capabilities",
            array(
                object(
                    "name",
                    "MaximumPlatformFaultDomainCount",
                    "value",
                    Integer.toString(ComputeShapes.FAULT_DOMAINS)))));
    return all;
  }

  private static ObjectNode shown(Size size, String subscription, String region) {
    List<String> zones = AzureInventory.zones(region);
    ArrayNode details = array();
    List<String> ultra = zones.stream().filter(size::ultraDisks).toList();
    if (!ultra.isEmpty()) {
      // Azure's own model spells it "name".
      details.add(
          object(
              "Name",
              ultra,
              "capabilities",
              array(object("name", "UltraSSDAvailable", "value", "True"))));
    }
    ArrayNode capabilities =
        array(
            object("name", "vCPUs", "value", Integer.toString(size.cpus())),
            object("name", "MemoryGB", "value", Integer.toString(size.memoryGb())),
            object("name", "HyperVGenerations", "value", size.generations()),
            object("name", "CpuArchitectureType", "value", "x64"));
    CAPABILITIES.forEach(
        one -> capabilities.add(object("name", one, "value", size.able() ? "True" : "False")));
    return object(
        "resourceType",
        "virtualMachines",
        "name",
        size.name(),
        "family",
        size.family(),
        "locations",
        array(region),
        "locationInfo",
        array(object("location", region, "zones", zones, "zoneDetails", details)),
        "capabilities",
        capabilities,
        "restrictions",
        restrictions(size.keptFrom(subscription), region, zones));
  }

  private static ArrayNode restrictions(Set<String> kept, String region, List<String> zones) {
    ArrayNode all = array();
    if (kept.contains("")) {
      all.add(restriction("Location", object("locations", array(region)), region));
    }
    List<String> some = zones.stream().filter(kept::contains).toList();
    if (!some.isEmpty()) {
      all.add(restriction("Zone", object("locations", array(region), "zones", some), region));
    }
    return all;
  }

  private static ObjectNode restriction(String type, ObjectNode info, String region) {
    return object(
        "type",
        type,
        "values",
        array(region),
        "restrictionInfo",
        info,
        "reasonCode",
        "NotAvailableForSubscription");
  }

  /** Refuses a machine whose size is not there, or cannot do what the document wants of it. */
  static void check(ArmCall call, ObjectNode document, JsonNode properties) {
    ComputeShapes.checkSettings(properties);
    JsonNode zones = document.path("zones");
    for (int i = 0; i < Math.max(1, zones.size()); i++) {
      check(call, document, properties, zones.path(i).asText(""));
    }
  }

  private static void check(ArmCall call, ObjectNode document, JsonNode properties, String zone) {
    String name = properties.at("/hardwareProfile/vmSize").asText();
    Size size =
        find(name)
            .orElseThrow(
                () -> invalid("The value %s provided for the VM size is not valid.", name));
    String region = document.path("location").asText();
    if (!zone.isEmpty() && !AzureInventory.zones(region).contains(zone)) {
      throw ArmError.invalid(
          "ZoneNotSupportedForRegion",
          "The zone(s) '%s' for resource is not supported.".formatted(zone));
    }
    Set<String> kept = size.keptFrom(call.id().subscription());
    if (kept.contains("") || (!zone.isEmpty() && kept.contains(zone))) {
      throw new ArmError(
          409,
          "SkuNotAvailable",
          "The requested size for resource '%s' is currently not available in location '%s' zones '%s' for subscription '%s'."
              .formatted(call.id().text(), region, zone, call.id().subscription()));
    }
    if (properties.at("/storageProfile/osDisk").has("diffDiskSettings") && !size.able()) {
      throw invalid("OS disk of Ephemeral VM with size %s is not supported.", name);
    }
    if (properties.at("/securityProfile/encryptionAtHost").asBoolean() && !size.able()) {
      throw invalid("The VM size %s does not support 'securityProfile.encryptionAtHost'.", name);
    }
    if (!size.generations()
        .contains(Images.generation(properties.at("/storageProfile/imageReference").toString()))) {
      throw ArmError.invalid(
          "BadRequest",
          "The selected VM size '%s' cannot boot Hypervisor Generation '1'.".formatted(name));
    }
    ultraDisks(properties, size, zone);
    interfaces(call, properties, size);
  }

  private static void ultraDisks(JsonNode properties, Size size, String zone) {
    for (JsonNode disk : properties.at("/storageProfile/dataDisks")) {
      if (!disk.at("/managedDisk/storageAccountType").asText().equals(ULTRA)) {
        continue;
      }
      if (!properties.at("/additionalCapabilities/ultraSSDEnabled").asBoolean()) {
        throw invalid(
            "StorageAccountType %s can be used only when additionalCapabilities.ultraSSDEnabled is"
                + " set.",
            ULTRA);
      }
      if (!disk.path("caching").asText("None").equals("None")) {
        throw invalid("Disks of type %s must have caching None.", ULTRA);
      }
    }
    if (properties.at("/additionalCapabilities/ultraSSDEnabled").asBoolean()
        && !size.ultraDisks(zone)) {
      throw invalid("The size %s does not support ultra disks in this zone.", size.name());
    }
  }

  private static void interfaces(ArmCall call, JsonNode properties, Size size) {
    for (JsonNode one : properties.at("/networkProfile/networkInterfaces")) {
      boolean accelerated =
          Stream.of(ArmId.parse(one.path("id").asText()))
              .flatMap(id -> call.find(id).stream())
              .anyMatch(
                  nic -> nic.shown().at("/properties/enableAcceleratedNetworking").asBoolean());
      if (accelerated && !size.able()) {
        throw ArmError.invalid(
            "VMSizeIsNotPermittedToEnableAcceleratedNetworking",
            "The VM size %s is not permitted to enable accelerated networking."
                .formatted(size.name()));
      }
    }
  }

  private static ArmError invalid(String message, String value) {
    return ArmError.invalid("InvalidParameter", message.formatted(value));
  }
}
