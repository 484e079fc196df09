package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What becomes of a virtual machine's disks when vCenter destroys it. */
final class AttachedDisks {
  private AttachedDisks() {}

  /**
   * vCenter deletes every ordinary disk, also one that somebody has attached later. The volumes of
   * the CSI driver remain, because the provider detaches them first.
   */
  static Collateral of(List<XmlNode> disks) {
    Map<Boolean, List<CloudResource>> byVolume =
        disks.stream()
            .collect(
                Collectors.partitioningBy(
                    AttachedDisks::isVolume,
                    Collectors.mapping(AttachedDisks::describe, Collectors.toList())));
    return Collateral.of(byVolume.get(false), byVolume.get(true))
        .withGap(
            "Volumes of the vSphere CSI driver that are not attached to any machine remain on their"
                + " datastores, and are not listed.");
  }

  /**
   * The change that detaches the volumes; empty if there are none. vCenter would delete those that
   * lack the flag keepAfterDeleteVm. A removal without a file operation keeps the disk's files.
   */
  static Optional<Xml> detachVolumes(List<XmlNode> disks) {
    List<XmlNode> volumes = disks.stream().filter(AttachedDisks::isVolume).toList();
    if (volumes.isEmpty()) {
      return Optional.empty();
    }
    Xml spec = new Xml().open("spec");
    volumes.forEach(volume -> DeviceEdits.remove(spec, volume));
    return Optional.of(spec.close("spec"));
  }

  /** The volumes of the CSI driver are first class disks, which have an identifier of their own. */
  private static boolean isVolume(XmlNode disk) {
    return disk.child("vDiskId").isPresent();
  }

  private static CloudResource describe(XmlNode disk) {
    return new CloudResource(
        "vsphere/disk",
        disk.at("backing.fileName"),
        isVolume(disk) ? "a persistent volume, which is detached from its virtual machine" : "");
  }
}
