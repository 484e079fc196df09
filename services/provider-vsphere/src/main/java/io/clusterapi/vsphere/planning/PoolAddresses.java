package io.clusterapi.vsphere.planning;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec.NetworkDevice;
import io.clusterapi.model.ipam.IPAddressSpec;
import io.clusterapi.model.ipam.Ip;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The addresses that pools have given to a machine, by the index of the network device. */
public record PoolAddresses(Map<Integer, List<IPAddressSpec>> byDevice) {
  public static final PoolAddresses NONE = new PoolAddresses(Map.of());

  public static boolean areUsedBy(NetworkDevice device) {
    return device.addressesFromPools != null && !device.addressesFromPools.isEmpty();
  }

  /** The device as if the user had declared the addresses and their gateways. */
  NetworkDevice addTo(NetworkDevice declared, int index) {
    if (!byDevice.containsKey(index)) {
      return declared;
    }
    NetworkDevice device = Mapper.value(Mapper.valueToTree(declared), NetworkDevice.class);
    device.ipAddrs = new ArrayList<>(declared.ipAddrs == null ? List.of() : declared.ipAddrs);
    for (IPAddressSpec address : byDevice.get(index)) {
      device.ipAddrs.add(address.address + "/" + address.prefix);
      if (address.gateway != null && Ip.parse(gateway(device, address)).isEmpty()) {
        if (isIpv6(address)) {
          device.gateway6 = address.gateway;
        } else {
          device.gateway4 = address.gateway;
        }
      }
    }
    return device;
  }

  /**
   * A device has each address once, and one gateway for each family. So its pools and its own
   * fields must agree.
   */
  public Optional<String> conflict(VSphereMachineSpec spec) {
    for (Map.Entry<Integer, List<IPAddressSpec>> entry : byDevice.entrySet()) {
      NetworkDevice device = addTo(spec.network.devices.get(entry.getKey()), entry.getKey());
      for (IPAddressSpec address : entry.getValue()) {
        if (Collections.frequency(device.ipAddrs, address.address + "/" + address.prefix) > 1) {
          return Optional.of(
              ("spec.network.devices[%d] would get the address %s twice, because %s %s allocated an"
                      + " address that the device already has: make sure that the device's IP pools and ipAddrs"
                      + " do not overlap, and then delete the Machine")
                  .formatted(
                      entry.getKey(), address.address, address.poolRef.kind, address.poolRef.name));
        }
        String chosen = gateway(device, address);
        if (address.gateway != null && !Ip.parse(address.gateway).equals(Ip.parse(chosen))) {
          return Optional.of(
              ("spec.network.devices[%d] has the gateway %s, but %s %s has the gateway %s: give the"
                      + " device the same gateway as its IP pool in a new template")
                  .formatted(
                      entry.getKey(),
                      chosen,
                      address.poolRef.kind,
                      address.poolRef.name,
                      address.gateway));
        }
      }
    }
    return Optional.empty();
  }

  private static String gateway(NetworkDevice device, IPAddressSpec address) {
    return isIpv6(address) ? device.gateway6 : device.gateway4;
  }

  private static boolean isIpv6(IPAddressSpec address) {
    return address.address.contains(":");
  }
}
