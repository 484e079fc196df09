package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.model.ipam.IpRange;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.planning.Params;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A virtual machine with the properties that vCenter returned. */
public final class VirtualMachine {
  static final List<String> PATHS =
      List.of(
          "name",
          "config.instanceUuid",
          "config.uuid",
          "config.version",
          "config.hardware.device",
          "config.extraConfig",
          "runtime.powerState",
          "runtime.host",
          "guest.net",
          "guest.toolsRunningStatus");

  /**
   * The properties for repeated observation, without those that matter only during the creation.
   */
  public static final List<String> OBSERVED =
      List.of(
          "name",
          "config.instanceUuid",
          "config.uuid",
          "config.hardware.device",
          "runtime.powerState",
          "runtime.host",
          "guest.net",
          "guest.toolsRunningStatus");

  /**
   * Unspecified, loopback, link-local and multicast addresses. Pools on the local stack use the
   * rest of 127.0.0.0/8.
   */
  private static final List<IpRange> UNREACHABLE =
      Stream.of(
              "0.0.0.0",
              "127.0.0.0/16",
              "169.254.0.0/16",
              "224.0.0.0/4",
              "::/127",
              "fe80::/10",
              "ff00::/8")
          .map(range -> IpRange.parse(range).orElseThrow())
          .toList();

  private final Properties properties;

  public VirtualMachine(Properties properties) {
    this.properties = properties;
  }

  public ManagedObject object() {
    return properties.object();
  }

  public String instanceUuid() {
    return properties.text("config.instanceUuid");
  }

  String biosUuid() {
    return properties.text("config.uuid");
  }

  String hardwareVersion() {
    return properties.text("config.version");
  }

  /** Reference of the ESXi host it runs on. */
  String host() {
    return properties.text("runtime.host");
  }

  boolean poweredOn() {
    return properties.text("runtime.powerState").equals("poweredOn");
  }

  boolean toolsRunning() {
    return properties.text("guest.toolsRunningStatus").equals("guestToolsRunning");
  }

  public String option(String key) {
    return properties.list("config.extraConfig").stream()
        .filter(option -> option.at("key").equals(key))
        .map(option -> option.at("value"))
        .findFirst()
        .orElse("");
  }

  List<XmlNode> disks() {
    return properties.list("config.hardware.device").stream()
        .filter(device -> device.type().equals("VirtualDisk"))
        .toList();
  }

  List<XmlNode> pciDevices() {
    return properties.list("config.hardware.device").stream()
        .filter(device -> device.type().equals("VirtualPCIPassthrough"))
        .toList();
  }

  private List<XmlNode> cards() {
    return properties.list("config.hardware.device").stream()
        .filter(device -> device.child("macAddress").isPresent())
        .toList();
  }

  /** MAC addresses of its network devices, in order. */
  List<String> macs() {
    return cards().stream().map(card -> card.at("macAddress")).toList();
  }

  /** The guest's report on the device with this MAC address. */
  private Optional<XmlNode> guest(String mac) {
    return properties.list("guest.net").stream()
        .filter(nic -> nic.at("macAddress").equalsIgnoreCase(mac))
        .findFirst();
  }

  private List<String> addresses(String mac) {
    return guest(mac)
        .map(nic -> nic.all("ipAddress").stream().map(XmlNode::text))
        .map(all -> all.filter(address -> !isUnreachable(address)).toList())
        .orElse(List.of());
  }

  private static boolean isUnreachable(String address) {
    return IpRange.parse(address.replaceFirst("%.*", ""))
        .filter(ip -> UNREACHABLE.stream().anyMatch(range -> range.contains(ip)))
        .isPresent();
  }

  /** Explains why the machine is not ready yet; empty when it is. */
  String waitingFor(List<Params.Device> devices) {
    if (!poweredOn()) {
      return "it is powered off";
    }
    if (!toolsRunning()) {
      return "it is powered on; VMware Tools has not reported yet";
    }
    List<String> macs = macs();
    for (int i = 0; i < devices.size(); i++) {
      Params.Device device = devices.get(i);
      String mac = i < macs.size() ? macs.get(i) : "";
      if (!device.noAddressExpected() && addresses(mac).isEmpty()) {
        return "it is powered on and VMware Tools is running; device %d on %s (%s) has no address yet"
            .formatted(i, device.network(), mac);
      }
    }
    return "";
  }

  Sighting sighting(List<Params.Device> devices) {
    String waiting = waitingFor(devices);
    Map<String, String> attributes = attributes(waiting);
    return Sighting.of(
        instanceUuid(), waiting.isEmpty() ? Presence.READY : Presence.PENDING, attributes);
  }

  public Map<String, String> attributes(String waiting) {
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("name", properties.text("name"));
    attributes.put("object", object().id());
    attributes.put("biosUuid", properties.text("config.uuid"));
    attributes.put("powerState", properties.text("runtime.powerState"));
    attributes.put("host", host());
    attributes.put("waiting", waiting);
    List<String> networks = new ArrayList<>();
    for (XmlNode card : cards()) {
      String mac = card.at("macAddress");
      networks.add(
          String.join(
              "|",
              mac,
              guest(mac).map(nic -> nic.at("network")).orElse(card.at("backing.deviceName")),
              guest(mac).map(nic -> nic.at("connected")).orElse("false"),
              String.join(",", addresses(mac))));
    }
    attributes.put("networks", String.join("\n", networks));
    return attributes;
  }
}
