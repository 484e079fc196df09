package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.vsphere.cloud.client.ApiVersion;
import io.clusterapi.vsphere.cloud.client.VSphereFailures;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.cloud.inventory.Placement;
import io.clusterapi.vsphere.planning.Params;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Writes the arguments of CloneVM_Task. */
public final class CloneSpec {
  private static final long KIB_PER_GIB = 1024L * 1024;

  /** A SCSI controller has this unit itself. */
  private static final int CONTROLLER_UNIT = 7;

  private CloneSpec() {}

  /**
   * @param newest the newest version that vCenter supports
   */
  static Xml of(
      Params.Machine machine,
      Placement placement,
      Map<String, String> bootstrap,
      ApiVersion newest) {
    Xml xml =
        new Xml()
            .reference("folder", placement.folder())
            .text("name", machine.name())
            .open("spec")
            .open("location");
    placement.datastore().ifPresent(datastore -> xml.reference("datastore", datastore));
    xml.text(
        "diskMoveType",
        placement.snapshot().isPresent()
            ? "createNewChildDiskBacking"
            : "moveAllDiskBackingsAndConsolidate");
    xml.reference("pool", placement.pool());
    placement
        .storagePolicy()
        .ifPresent(policy ->
            xml.open("profile", "VirtualMachineDefinedProfileSpec")
                .text("profileId", policy)
                .close("profile"));
    xml.close("location").text("template", false).open("config");
    config(xml, machine, placement, bootstrap);
    ftEncryption(xml, machine.hardware().ftEncryption(), newest);
    xml.close("config");
    // It is switched on after its metadata is written, which needs the MAC addresses from vCenter.
    xml.text("powerOn", false);
    placement.snapshot().ifPresent(snapshot -> xml.reference("snapshot", snapshot));
    return xml.close("spec");
  }

  private static void config(
      Xml xml, Params.Machine machine, Placement placement, Map<String, String> bootstrap) {
    Params.Hardware hardware = machine.hardware();
    xml.text("instanceUuid", machine.instanceUuid())
        .open("flags")
        .text("diskUuidEnabled", true)
        .close("flags")
        .text("numCPUs", hardware.cpus())
        .text("numCoresPerSocket", hardware.coresPerSocket())
        .text("memoryMB", hardware.memoryMiB());
    disks(xml, hardware, placement);
    // A template has a card on the network it was imported to. A clone with that card would get its
    // address there instead of on the declared network.
    placement.cards().forEach(card -> DeviceEdits.remove(xml, card));
    for (int i = 0; i < machine.devices().size(); i++) {
      card(xml, -10 - i, machine.devices().get(i), placement.networks().get(i));
    }
    allocation(xml, "cpuAllocation", hardware.cpuAllocation());
    allocation(xml, "memoryAllocation", hardware.memoryAllocation());
    Map<String, String> options = new TreeMap<>(machine.options());
    options.putAll(machine.marks());
    options.putAll(bootstrap);
    option(xml, options);
    // Otherwise cloud-init prefers the template's OVF settings and ignores the options above.
    xml.text("vAppConfigRemoved", true)
        .text("nestedHVEnabled", hardware.nestedVirtualization())
        .text("migrateEncryption", hardware.migrateEncryption());
  }

  private static void ftEncryption(Xml xml, String mode, ApiVersion newest) {
    if (mode == null) {
      return;
    }
    if (newest.compareTo(ApiVersion.FT_ENCRYPTION) >= 0) {
      xml.text("ftEncryptionMode", mode).since(ApiVersion.FT_ENCRYPTION);
    } else if (mode.equals("ftEncryptionRequired")) {
      throw VSphereFailures.exception(
          Category.INVALID,
          ("spec.ftEncryptionMode: vCenter %s does not support Fault Tolerance encryption, which"
                  + " requires 7.0.2 or later: leave the field out in a new template, or upgrade"
                  + " vCenter")
              .formatted(newest.text()));
    }
  }

  public static void option(Xml xml, Map<String, String> options) {
    options.forEach((key, value) ->
        xml.open("extraConfig").text("key", key).string("value", value).close("extraConfig"));
  }

  /**
   * Sets the sizes of the disks. Those of a linked clone stay, since they belong to the template.
   */
  private static void disks(Xml xml, Params.Hardware hardware, Placement placement) {
    boolean linked = placement.snapshot().isPresent();
    List<XmlNode> disks = placement.disks();
    if (disks.isEmpty()) {
      throw VSphereFailures.exception(
          Category.INVALID,
          "spec.template: the source virtual machine has no disk: set this field to a node image"
              + " in a new template");
    }
    for (int i = 0; i < disks.size() && !linked; i++) {
      Integer wanted = size(hardware, i);
      long present = Long.parseLong(disks.get(i).at("capacityInKB"));
      if (wanted == null || wanted == 0 || wanted * KIB_PER_GIB == present) {
        continue;
      }
      if (wanted * KIB_PER_GIB < present) {
        throw VSphereFailures.exception(
            Category.INVALID,
            "%s is %d, but a clone's disk cannot be smaller than its source: set at least %d in a new VSphereMachineTemplate"
                .formatted(
                    i == 0 ? "spec.diskGiB" : "spec.additionalDisksGiB[%d]".formatted(i - 1),
                    wanted,
                    (present + KIB_PER_GIB - 1) / KIB_PER_GIB));
      }
      DeviceEdits.resize(xml, disks.get(i), wanted * KIB_PER_GIB);
    }
    added(xml, hardware.dataDisks(), placement);
  }

  private static Integer size(Params.Hardware hardware, int disk) {
    if (disk == 0) {
      return hardware.diskGiB();
    }
    return disk - 1 < hardware.additionalDisksGiB().size()
        ? hardware.additionalDisksGiB().get(disk - 1)
        : null;
  }

  /** Adds the data disks at the free units of the first disk's controller. */
  private static void added(Xml xml, List<Params.Disk> added, Placement placement) {
    String controller = placement.disks().getFirst().at("controllerKey");
    List<String> taken =
        placement.devices().stream()
            .filter(device -> device.at("controllerKey").equals(controller))
            .map(device -> device.at("unitNumber"))
            .toList();
    PrimitiveIterator.OfInt free =
        IntStream.iterate(0, unit -> unit + 1)
            .filter(unit -> unit != CONTROLLER_UNIT && !taken.contains(Integer.toString(unit)))
            .iterator();
    int key = -100;
    for (Params.Disk disk : added) {
      xml.open("deviceChange")
          .text("operation", "add")
          .text("fileOperation", "create")
          .open("device", "VirtualDisk")
          .text("key", key--)
          .open("backing", "VirtualDiskFlatVer2BackingInfo")
          .text("fileName", "")
          .text("diskMode", "persistent")
          .text(
              "thinProvisioned",
              disk.provisioning() == null ? null : disk.provisioning().equals("Thin"))
          .text("eagerlyScrub", "EagerlyZeroed".equals(disk.provisioning()) ? true : null)
          .close("backing")
          .text("controllerKey", controller)
          .text("unitNumber", free.nextInt())
          .text("capacityInKB", disk.sizeGiB() * KIB_PER_GIB)
          .close("device")
          .close("deviceChange");
    }
  }

  private static void card(Xml xml, int key, Params.Device device, Placement.Network network) {
    xml.open("deviceChange")
        .text("operation", "add")
        .open("device", "VirtualVmxnet3")
        .text("key", key);
    switch (network) {
      case Placement.Port port ->
          xml.open("backing", "VirtualEthernetCardDistributedVirtualPortBackingInfo")
              .open("port")
              .text("switchUuid", port.switchUuid())
              .text("portgroupKey", port.portgroupKey())
              .close("port");
      case Placement.Segment segment ->
          xml.open("backing", "VirtualEthernetCardOpaqueNetworkBackingInfo")
              .text("opaqueNetworkId", segment.id())
              .text("opaqueNetworkType", segment.type());
      case Placement.PortGroup group ->
          xml.open("backing", "VirtualEthernetCardNetworkBackingInfo")
              .text("deviceName", group.name())
              .reference("network", group.object());
    }
    xml.close("backing")
        .text("addressType", device.mac() == null ? null : "manual")
        .text("macAddress", device.mac())
        .close("device")
        .close("deviceChange");
  }

  private static void allocation(Xml xml, String name, Params.Allocation wanted) {
    if (wanted == null) {
      return;
    }
    xml.open(name).text("reservation", wanted.reservation()).text("limit", wanted.limit());
    if (wanted.shares() != null) {
      xml.open("shares").text("shares", wanted.shares()).text("level", "custom").close("shares");
    }
    xml.close(name);
  }
}
