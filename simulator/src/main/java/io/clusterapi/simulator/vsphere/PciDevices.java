package io.clusterapi.simulator.vsphere;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.ArrayList;
import java.util.List;

/** Devices that are passed through to a virtual machine. Every host has every such device. */
final class PciDevices {
  static final String TYPE = "VirtualPCIPassthrough";
  static final String MEMORY_LOCKED = "memoryReservationLockedToMax";

  private static final String VGPU = TYPE + "VmiopBackingInfo";
  private static final String DYNAMIC = TYPE + "DynamicBackingInfo";
  private static final String LIST = "pciDevices";
  private static final int FIRST_KEY = 13000;

  private PciDevices() {}

  static Resource add(Resource vm, Element device) {
    if (vm.text("powerState").equals("poweredOn")) {
      throw VimFault.powerState("poweredOff", "poweredOn");
    }
    Element backing = device.child("backing").orElse(Element.of("backing"));
    ObjectNode added;
    if (backing.type().equals(VGPU) && !backing.at("vgpu").isEmpty()) {
      added = object("vgpu", backing.at("vgpu"));
    } else if (backing.type().equals(DYNAMIC) && backing.child("allowedDevice").isPresent()) {
      added =
          object(
              "vendorId", backing.at("allowedDevice.vendorId"),
              "deviceId", backing.at("allowedDevice.deviceId"),
              "customLabel", backing.at("customLabel"));
    } else {
      throw new VimFault("InvalidDeviceBacking", "Incompatible backing for a PCI device.");
    }
    return vm.with(shown -> shown.withArrayProperty(LIST).add(added));
  }

  static void requireReservedMemory(Resource vm) {
    if (vm.shown().has(LIST) && !vm.shown().path(MEMORY_LOCKED).asBoolean()) {
      throw new VimFault("InvalidVmConfig", "A PCI device needs all memory to be reserved.");
    }
  }

  static List<Element> describe(Resource vm) {
    List<Element> devices = new ArrayList<>();
    for (JsonNode device : vm.shown().path(LIST)) {
      Element key = Element.text("key", Integer.toString(FIRST_KEY + devices.size()));
      devices.add(Element.of("VirtualDevice", TYPE, List.of(key, backing(device))));
    }
    return devices;
  }

  private static Element backing(JsonNode device) {
    return device.has("vgpu")
        ? Element.of("backing", VGPU, List.of(field(device, "vgpu")))
        : Element.of(
            "backing",
            DYNAMIC,
            List.of(
                Element.text("deviceName", ""),
                Element.of("allowedDevice", field(device, "vendorId"), field(device, "deviceId")),
                field(device, "customLabel")));
  }

  private static Element field(JsonNode device, String name) {
    return Element.text(name, device.path(name).asText());
  }
}
