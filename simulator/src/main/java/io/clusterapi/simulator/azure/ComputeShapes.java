package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.PublishedImage;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Virtual machines, their disks, and availability sets. */
public final class ComputeShapes {
  static final int FAULT_DOMAINS = 3;

  private static final int MOST_CUSTOM_DATA = 64 * 1024;

  /** The fields of an osProfile that no answer shows. */
  static final List<String> SECRETS = List.of("customData", "adminPassword");

  /** What a machine is made with and keeps. */
  private static final List<String> FIXED =
      List.of(
          "/properties/osProfile/computerName",
          "/properties/osProfile/adminUsername",
          "/properties/storageProfile/imageReference",
          "/properties/availabilitySet",
          "/zones",
          "/location");

  private ComputeShapes() {}

  static ObjectNode availabilitySet(
      ArmCall call, ObjectNode document, Optional<Resource> existing) {
    if (!document.path("sku").path("name").asText().equals("Aligned")) {
      throw ArmError.invalid(
          "InvalidParameter", "An availability set of managed machines has the sku Aligned.");
    }
    int domains = document.at("/properties/platformFaultDomainCount").asInt(1);
    if (domains < 1 || domains > FAULT_DOMAINS) {
      throw ArmError.invalid(
          "InvalidParameter", "The fault domain count must be 1 to %d.".formatted(FAULT_DOMAINS));
    }
    NetworkShapes.properties(document).remove("virtualMachines");
    return null;
  }

  /** Refuses the settings that no size of machine can have. */
  static void checkSettings(JsonNode properties) {
    for (String type : properties.path("storageProfile").findValuesAsText("storageAccountType")) {
      if (!type.matches("(?i)(StandardSSD|Premium)_[LZ]RS|(Standard|UltraSSD|PremiumV2)_LRS")) {
        throw ArmError.invalid(
            "InvalidParameter", "There is no storageAccountType %s.".formatted(type));
      }
    }
    String system = properties.at("/storageProfile/osDisk/managedDisk/storageAccountType").asText();
    if (system.matches("(?i)(UltraSSD|PremiumV2)_LRS")) {
      throw ArmError.invalid("InvalidParameter", system + " can be used only with data disks.");
    }
    JsonNode security = properties.path("securityProfile");
    if (!security.has("securityType")
        && security.path("uefiSettings").valueStream().anyMatch(JsonNode::asBoolean)) {
      throw ArmError.invalid("InvalidParameter", "uefiSettings needs a securityType.");
    }
  }

  /** The machines of an availability set. */
  static ArrayNode members(ArmCall call, Resource set) {
    return Documents.arrayOf(
        call.list(AzureType.MACHINE.arm()).stream()
            .filter(one ->
                one.shown()
                    .at("/properties/availabilitySet/id")
                    .asText()
                    .equalsIgnoreCase(set.id()))
            .map(one -> object("id", one.text("id")))
            .toList());
  }

  static ObjectNode disk(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    if (existing.isPresent()
        || !document.at("/properties/creationData/createOption").asText().equals("Empty")) {
      throw ArmError.invalid(
          "InvalidParameter", "Only the creation of an empty disk is simulated.");
    }
    return null;
  }

  static ObjectNode machine(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    ObjectNode properties = NetworkShapes.properties(document);
    if (existing.isPresent()) {
      return changed(document, properties, existing.get());
    }
    Sizes.check(call, document, properties);
    ObjectNode image = image(call, document, properties);
    ObjectNode hidden = os(properties).setAll(image);
    hidden.put("power", "on");
    placement(document, properties);
    identities(document);
    String vmId = UUID.randomUUID().toString();
    properties.put("vmId", vmId);
    interfaces(call, properties);
    disks(call, document, properties);
    return hidden;
  }

  private static ObjectNode changed(ObjectNode document, ObjectNode properties, Resource old) {
    for (String path : FIXED) {
      JsonNode after = document.at(path);
      if (!after.isMissingNode() && !after.equals(old.shown().at(path))) {
        throw new ArmError(
            409,
            "PropertyChangeNotAllowed",
            "Changing property '%s' is not allowed.".formatted(path.replaceFirst(".*/", "")));
      }
    }
    for (String secret : SECRETS) {
      if (properties.path("osProfile").has(secret)) {
        throw new ArmError(
            409,
            "PropertyChangeNotAllowed",
            "Changing property '%s' is not allowed.".formatted(secret));
      }
    }
    ObjectNode kept = ((ObjectNode) old.shown().get("properties")).deepCopy();
    document.set("properties", kept);
    return null;
  }

  /** Chooses the image's exact version, and returns the hidden fields that follow from it. */
  static ObjectNode image(ArmCall call, JsonNode document, ObjectNode properties) {
    JsonNode image = properties.at("/storageProfile/imageReference");
    PublishedVersions published = new PublishedVersions(call.view());
    Optional<ObjectNode> found =
        published.covers(image)
            ? published
                .resolve(image, document.path("location").asText())
                .map(version -> boot(version, (ObjectNode) image))
            : Images.kubernetesVersion(image, properties.at("/osProfile/customData").asText())
                .map(version -> object("kubernetesVersion", version));
    return found.orElseThrow(() ->
        new ArmError(
            404,
            "GalleryImageNotFound",
            "The gallery image %s is not available."
                .formatted(image.path("communityGalleryImageId").asText(image.toString()))));
  }

  private static ObjectNode boot(PublishedImage version, ObjectNode reference) {
    reference.put("exactVersion", PublishedVersions.version(version));
    return object(
        "kubernetesVersion",
        version.kubernetesVersion(),
        PublishedImage.CRASHES,
        version.crashes());
  }

  static ObjectNode os(ObjectNode properties) {
    if (!(properties.get("osProfile") instanceof ObjectNode os)
        || os.path("computerName").asText().isEmpty()
        || os.path("adminUsername").asText().isEmpty()) {
      throw ArmError.invalid(
          "InvalidParameter", "Required parameter 'osProfile' is missing (null).");
    }
    checkSystem(properties.path("storageProfile"), os);
    JsonNode linux = os.path("linuxConfiguration");
    boolean keys = false;
    for (JsonNode key : linux.at("/ssh/publicKeys")) {
      keys |= key.path("keyData").asText().matches("ssh-(rsa|ed25519) \\S+.*\\s*");
    }
    if (linux.path("disablePasswordAuthentication").asBoolean() && !keys) {
      throw ArmError.invalid(
          "InvalidParameter",
          "Authentication using either SSH or by user name and password must be enabled in"
              + " Linux profile.");
    }
    String data = os.path("customData").asText();
    try {
      if (Base64.getDecoder().decode(data).length > MOST_CUSTOM_DATA) {
        throw ArmError.invalid(
            "InvalidParameter", "Custom data in OSProfile must be at most 64 KB.");
      }
    } catch (IllegalArgumentException _) {
      throw ArmError.invalid(
          "InvalidParameter", "Custom data in OSProfile must be in Base64 encoding.");
    }
    ObjectNode hidden = os.deepCopy().retain(SECRETS).put("customData", data);
    os.remove(SECRETS);
    return hidden;
  }

  /** The image decides which operating system the other fields must describe. */
  private static void checkSystem(JsonNode storage, JsonNode os) {
    boolean windows = Images.windowsServer(storage.path("imageReference")).isPresent();
    String system = windows ? "Windows" : "Linux";
    require(
        storage.at("/osDisk/osType").asText(system).equals(system),
        "The osType of the disk differs from that of the image.");
    String other = windows ? "linuxConfiguration" : "windowsConfiguration";
    require(!os.has(other), "The value of parameter %s is invalid.".formatted(other));
    if (!windows) {
      return;
    }
    require(
        os.path("computerName").asText().matches("(?!\\d+$)[A-Za-z0-9-]{1,15}"),
        "A Windows computer name has at most 15 letters, digits and hyphens, and not only digits.");
    require(
        !os.path("windowsConfiguration").has("ssh"),
        "Could not find member 'ssh' on object of type 'WindowsConfiguration'.");
    String password = os.path("adminPassword").asText();
    long classes =
        Stream.of("[a-z]", "[A-Z]", "\\d", "[\\W_]")
            .filter(one -> password.matches(".*" + one + ".*"))
            .count();
    require(
        password.matches("\\P{Cntrl}{8,123}") && classes >= 3,
        "The adminPassword must have 8 to 123 characters of at least 3 classes.");
  }

  static void require(boolean holds, String message) {
    if (!holds) {
      throw ArmError.invalid("InvalidParameter", message);
    }
  }

  private static void placement(ObjectNode document, ObjectNode properties) {
    if (properties.has("availabilitySet") && !document.path("zones").isEmpty()) {
      throw ArmError.invalid(
          "InvalidParameter", "A virtual machine has zones or an availability set, and not both.");
    }
  }

  public static void identities(ObjectNode document) {
    document
        .at("/identity/userAssignedIdentities")
        .fieldNames()
        .forEachRemaining(id -> {
          if (!AzureInventory.isIdentity(id)) {
            throw ArmError.invalid(
                "FailedIdentityOperation",
                "The user-assigned identity %s was not found.".formatted(id));
          }
        });
  }

  private static void interfaces(ArmCall call, ObjectNode properties) {
    JsonNode interfaces = properties.at("/networkProfile/networkInterfaces");
    if (interfaces.isEmpty()) {
      throw ArmError.invalid(
          "InvalidParameter", "Required parameter 'networkProfile' is missing (null).");
    }
    for (JsonNode one : interfaces) {
      ArmId id = ArmId.parse(one.path("id").asText());
      Resource nic = call.find(id).orElseThrow(() -> ArmError.notFound(id));
      JsonNode user = nic.shown().at("/properties/virtualMachine/id");
      if (user.isTextual() && !user.asText().equalsIgnoreCase(call.id().text())) {
        throw ArmError.invalid(
            "NicInUse",
            "Network Interface %s is used by existing resource %s."
                .formatted(id.text(), user.asText()));
      }
      // A pointer back, which Azure shows and does not count as a use of the machine.
      call.transaction()
          .put(
              nic.with(shown ->
                  ((ObjectNode) shown.get("properties"))
                      .putObject("virtualMachine")
                      .put("id", call.id().text())));
    }
  }

  private static void disks(ArmCall call, ObjectNode document, ObjectNode properties) {
    if (!(properties.get("storageProfile") instanceof ObjectNode storage)
        || !(storage.get("osDisk") instanceof ObjectNode os)) {
      throw ArmError.invalid("InvalidParameter", "storageProfile.osDisk is missing.");
    }
    disk(call, document, os);
    ArrayNode data = Documents.list(storage, "dataDisks");
    java.util.Set<Integer> luns = new java.util.HashSet<>();
    for (JsonNode one : data) {
      if (!luns.add(one.path("lun").asInt(-1))) {
        throw ArmError.invalid("InvalidParameter", "Two data disks have the same lun.");
      }
      disk(call, document, (ObjectNode) one);
    }
  }

  private static void disk(ArmCall call, ObjectNode document, ObjectNode wanted) {
    String name = wanted.path("name").asText();
    ArmId id = call.id().sibling(AzureType.DISK.arm(), name);
    if (name.isEmpty() || call.find(id).isPresent()) {
      throw new ArmError(
          409,
          "ConflictingUserInput",
          "Disk '%s' already exists in resource group %s."
              .formatted(name, call.id().group().toUpperCase(java.util.Locale.ROOT)));
    }
    ObjectNode shown =
        object(
            "id",
            id.text(),
            "name",
            name,
            "type",
            AzureType.DISK.arm(),
            "location",
            document.path("location").asText(),
            "managedBy",
            call.id().text());
    if (document.has("tags")) {
      shown.set("tags", document.get("tags").deepCopy());
    }
    shown.set(
        "properties",
        object(
            "diskSizeGB",
            wanted.path("diskSizeGB").asInt(30),
            "diskState",
            "Attached",
            "provisioningState",
            "Succeeded"));
    Records.create(call, id, shown, object());
    ObjectNode managed =
        wanted.get("managedDisk") instanceof ObjectNode given
            ? given
            : wanted.putObject("managedDisk");
    managed.put("id", id.text());
  }

  /** The disks and interfaces that go with a machine, and the pointers back that end. */
  static void removed(ArmCall call, Resource machine) {
    JsonNode storage = machine.shown().at("/properties/storageProfile");
    removeDisk(call, storage.path("osDisk"));
    storage.path("dataDisks").forEach(one -> removeDisk(call, one));
    for (JsonNode one : machine.shown().at("/properties/networkProfile/networkInterfaces")) {
      call.find(ArmId.parse(one.path("id").asText()))
          .ifPresent(nic ->
              call.transaction()
                  .put(
                      nic.with(shown ->
                          ((ObjectNode) shown.get("properties")).remove("virtualMachine"))));
    }
  }

  private static void removeDisk(ArmCall call, JsonNode disk) {
    call.find(ArmId.parse(disk.at("/managedDisk/id").asText()))
        .ifPresent(found -> {
          if (disk.path("deleteOption").asText().equals("Delete")) {
            Records.delete(call, found);
          } else {
            call.transaction().put(found.with(shown -> shown.remove("managedBy")));
          }
        });
  }
}
