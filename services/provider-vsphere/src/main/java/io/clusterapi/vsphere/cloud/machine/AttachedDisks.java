package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What becomes of a virtual machine's disks when vCenter destroys it. */
final class AttachedDisks {
  private AttachedDisks() {}

  /**
   * vCenter deletes every ordinary disk, also one that somebody has attached later. The volumes of
   * the CSI driver are first class disks, which have an identifier and a setting of their own.
   */
  static Collateral of(List<XmlNode> disks) {
    Map<Boolean, List<CloudResource>> byVolume =
        disks.stream()
            .collect(
                Collectors.partitioningBy(
                    disk -> disk.child("vDiskId").isPresent(),
                    Collectors.mapping(AttachedDisks::describe, Collectors.toList())));
    return Collateral.of(byVolume.get(false), byVolume.get(true))
        .withGap(
            "Volumes of the vSphere CSI driver that are not attached to any machine remain on their"
                + " datastores, and are not listed.");
  }

  private static CloudResource describe(XmlNode disk) {
    return new CloudResource(
        "vsphere/disk",
        disk.at("backing.fileName"),
        disk.child("vDiskId").isPresent()
            ? "a persistent volume; vCenter deletes it with the virtual machine unless the volume has"
                + " the flag keepAfterDeleteVm"
            : "");
  }
}
