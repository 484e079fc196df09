package io.clusterapi.vsphere.cloud.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.model.ipam.IpRange;
import io.clusterapi.vsphere.planning.Params;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds what a guest reads about itself: cloud-init's metadata, with the network by MAC address.
 */
final class GuestMetadata {
  private static final ObjectMapper JSON = new ObjectMapper();

  private GuestMetadata() {}

  /**
   * @param biosUuid lets the kubelet set the providerID without a cloud controller manager
   * @param macs MAC addresses of the devices, in order
   * @return base64 text
   */
  static String of(Params.Machine machine, String biosUuid, List<String> macs) {
    Map<String, Object> ethernets = new LinkedHashMap<>();
    for (int i = 0; i < machine.devices().size() && i < macs.size(); i++) {
      ethernets.put(
          "id" + i,
          ethernet(machine.devices().get(i), "eth" + i, macs.get(i), routesOf(machine, i)));
    }
    Map<String, Object> network = new LinkedHashMap<>();
    network.put("version", 2);
    network.put("ethernets", ethernets);
    Map<String, Object> metadata = new LinkedHashMap<>();
    metadata.put("instance-id", machine.name());
    metadata.put("hostname", machine.name());
    metadata.put("local-hostname", machine.name());
    metadata.put("bios-uuid", biosUuid);
    metadata.put(
        "wait-on-network",
        Map.of(
            "ipv4", machine.devices().stream().anyMatch(Params.Device::dhcp4),
            "ipv6", machine.devices().stream().anyMatch(Params.Device::dhcp6)));
    metadata.put("network", network);
    return Base64.getEncoder().encodeToString(lines(metadata).getBytes(StandardCharsets.UTF_8));
  }

  /** YAML with one key in each line: Flatcar's units find the host name with grep and awk. */
  private static String lines(Map<String, Object> metadata) {
    try {
      StringBuilder text = new StringBuilder();
      for (Map.Entry<String, Object> entry : metadata.entrySet()) {
        text.append(entry.getKey() + ": " + JSON.writeValueAsString(entry.getValue()) + "\n");
      }
      return text.toString();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("metadata could not be written", e);
    }
  }

  /** netplan has routes only on devices, so each route of the machine goes to one of them. */
  private static List<Params.Route> routesOf(Params.Machine machine, int device) {
    return Stream.concat(
            machine.devices().get(device).routes().stream(),
            machine.routes().stream()
                .filter(route -> deviceFor(route.via(), machine.devices()) == device))
        .toList();
  }

  /** The device in the gateway's subnet, else the first with DHCP of its family, else the first. */
  private static int deviceFor(String gateway, List<Params.Device> devices) {
    return devices.stream()
        .filter(device -> isInSubnet(gateway, device))
        .findFirst()
        .or(() ->
            devices.stream()
                .filter(device -> gateway.contains(":") ? device.dhcp6() : device.dhcp4())
                .findFirst())
        .map(devices::indexOf)
        .orElse(0);
  }

  private static boolean isInSubnet(String address, Params.Device device) {
    return device.addresses().stream()
        .flatMap(cidr -> IpRange.parse(cidr).stream())
        .anyMatch(subnet -> IpRange.parse(address).filter(subnet::contains).isPresent());
  }

  /**
   * @param usual the default name: manifests for upstream expect eth0
   */
  private static Map<String, Object> ethernet(
      Params.Device device, String usual, String mac, List<Params.Route> routes) {
    Map<String, Object> ethernet = new LinkedHashMap<>();
    ethernet.put("match", Map.of("macaddress", mac));
    ethernet.put("set-name", device.name() == null ? usual : device.name());
    ethernet.put("wakeonlan", true);
    ethernet.put("dhcp4", device.dhcp4());
    ethernet.put("dhcp6", device.dhcp6());
    ethernet.put("accept-ra", device.dhcp6());
    if (!device.dhcp4Overrides().isEmpty()) {
      ethernet.put("dhcp4-overrides", device.dhcp4Overrides());
    }
    if (!device.dhcp6Overrides().isEmpty()) {
      ethernet.put("dhcp6-overrides", device.dhcp6Overrides());
    }
    if (!device.addresses().isEmpty()) {
      ethernet.put("addresses", device.addresses());
    }
    if (device.gateway4() != null) {
      ethernet.put("gateway4", device.gateway4());
    }
    if (device.gateway6() != null) {
      ethernet.put("gateway6", device.gateway6());
    }
    if (device.mtu() != null) {
      ethernet.put("mtu", device.mtu());
    }
    if (!routes.isEmpty()) {
      ethernet.put("routes", routes(routes));
    }
    Map<String, Object> names = new LinkedHashMap<>();
    if (!device.nameservers().isEmpty()) {
      names.put("addresses", device.nameservers());
    }
    if (!device.searchDomains().isEmpty()) {
      names.put("search", device.searchDomains());
    }
    if (!names.isEmpty()) {
      ethernet.put("nameservers", names);
    }
    return ethernet;
  }

  private static List<Object> routes(List<Params.Route> routes) {
    return new ArrayList<>(
        routes.stream()
            .map(route -> {
              Map<String, Object> one = new LinkedHashMap<>();
              one.put("to", route.to());
              one.put("via", route.via());
              one.put("metric", route.metric());
              return one;
            })
            .toList());
  }
}
