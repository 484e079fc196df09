package io.clusterapi.vsphere.cloud.inventory;

import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import java.util.List;
import java.util.Optional;

/**
 * The resolved references of a new virtual machine.
 *
 * @param snapshot the template's snapshot for a linked clone; empty for a full one
 * @param datastore empty for the template's
 * @param storagePolicy identifier of the policy for its disks; empty for the datastore's
 * @param networks one for each device
 * @param devices all devices of the template
 */
public record Placement(
    ManagedObject template,
    Optional<ManagedObject> snapshot,
    ManagedObject folder,
    ManagedObject pool,
    Optional<ManagedObject> datastore,
    Optional<String> storagePolicy,
    List<Network> networks,
    List<XmlNode> devices) {

  /** A network, as a card refers to it. */
  public sealed interface Network {}

  /** A port group of a standard switch. */
  public record PortGroup(String name, ManagedObject object) implements Network {}

  /** A port group of a distributed switch. */
  public record Port(String switchUuid, String portgroupKey) implements Network {}

  /** A network that NSX manages; vCenter calls it opaque. */
  public record Segment(String id, String type) implements Network {}

  /** The template's disks, in order. */
  public List<XmlNode> disks() {
    return devices.stream().filter(device -> device.type().equals("VirtualDisk")).toList();
  }

  /** The template's own network cards. */
  public List<XmlNode> cards() {
    return devices.stream().filter(device -> device.child("macAddress").isPresent()).toList();
  }

  /** The same placement with this datastore and storage policy. */
  public Placement stored(ManagedObject on, String policy) {
    return new Placement(
        template, snapshot, folder, pool, Optional.of(on), Optional.of(policy), networks, devices);
  }
}
