package io.clusterapi.vsphere.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec;
import java.util.List;
import java.util.Map;

/** Parameters of each kind of part. The order of the components is the order of the stored JSON. */
public final class Params {
  private Params() {}

  public record VCenter() {}

  /**
   * @param sizeGiB size
   * @param provisioning Thin, Thick, EagerlyZeroed or null
   */
  public record Disk(int sizeGiB, String provisioning) {}

  public record Route(String to, String via, int metric) {}

  /**
   * @param dhcp4Overrides as netplan names them
   */
  public record Device(
      String network,
      String name,
      boolean dhcp4,
      boolean dhcp6,
      String gateway4,
      String gateway6,
      List<String> addresses,
      Long mtu,
      String mac,
      List<String> nameservers,
      List<String> searchDomains,
      List<Route> routes,
      Map<String, Object> dhcp4Overrides,
      Map<String, Object> dhcp6Overrides,
      boolean noAddressExpected) {}

  /**
   * The place of a virtual machine. Null or empty stands for the only possible one, or the
   * template's.
   *
   * @param computeCluster compute cluster of its failure domain, which contains the resource pool;
   *     null for any
   * @param vmGroup group of virtual machines that a rule binds to the hosts of its failure domain;
   *     or null
   * @param storagePolicy name of the storage policy of its disks; or null
   */
  public record Placement(
      String datacenter,
      String folder,
      String datastore,
      String resourcePool,
      @JsonInclude(JsonInclude.Include.NON_NULL) String computeCluster,
      @JsonInclude(JsonInclude.Include.NON_NULL) String vmGroup,
      @JsonInclude(JsonInclude.Include.NON_NULL) String storagePolicy) {}

  /**
   * A tag that marks a part of the inventory as a region or zone.
   *
   * @param type Datacenter, ComputeCluster or HostGroup
   */
  public record Tag(String name, String type, String category) {}

  /** Groups of a compute cluster; a rule binds the virtual machines to the hosts. */
  public record Hosts(String vmGroup, String hostGroup) {}

  /** A network of a failure domain; null keeps the template's value. */
  public record Network(
      String name,
      Boolean dhcp4,
      Boolean dhcp6,
      List<String> nameservers,
      List<String> searchDomains,
      Map<String, Object> dhcp4Overrides,
      Map<String, Object> dhcp6Overrides,
      List<VSphereNetworkSpec.IPPoolReference> pools) {}

  /**
   * A deployment zone with its failure domain.
   *
   * @param name of the VSphereDeploymentZone
   * @param failureDomain name of the VSphereFailureDomain
   * @param hosts null unless machines are bound to hosts
   */
  public record Zone(
      String name,
      String failureDomain,
      String datacenter,
      String computeCluster,
      Tag region,
      Tag zone,
      Hosts hosts,
      List<Network> networks,
      String datastore,
      String resourcePool,
      String folder) {}

  /**
   * @param template name or inventory path
   * @param full whether to copy the disks instead of sharing the template's
   * @param snapshot null for the current one
   */
  public record Source(String template, boolean full, String snapshot) {}

  /** The size of a virtual machine; null keeps the template's value. */
  public record Hardware(
      Integer cpus,
      Integer coresPerSocket,
      Long memoryMiB,
      Integer diskGiB,
      List<Integer> additionalDisksGiB,
      List<Disk> dataDisks,
      String version,
      Boolean nestedVirtualization,
      String ftEncryption,
      String migrateEncryption,
      @JsonInclude(JsonInclude.Include.NON_NULL) Allocation cpuAllocation,
      @JsonInclude(JsonInclude.Include.NON_NULL) Allocation memoryAllocation,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<PciDevice> pciDevices) {}

  /**
   * A vGPU, or any device of a host that has these IDs.
   *
   * @param label the hardware label that the device must have; null for any
   */
  public record PciDevice(String vgpuProfile, Integer vendorId, Integer deviceId, String label) {}

  /**
   * A machine's share of a host's resource; null keeps the template's value.
   *
   * @param reservation guaranteed MHz or MiB
   * @param limit maximum MHz or MiB
   * @param shares weight when the host is short of the resource
   */
  public record Allocation(Long reservation, Long limit, Integer shares) {}

  /** The Secret with the bootstrap data. */
  public record Bootstrap(String namespace, String secret) {}

  /**
   * @param mode hard, soft or trySoft
   * @param softTimeoutSeconds how long trySoft waits
   */
  public record PowerOff(String mode, int softTimeoutSeconds) {}

  /** The vCenter of a machine's zone, with the name that the cluster gives it. */
  public record ZoneServer(String zone, String server, String instanceUuid) {}

  /**
   * @param options further advanced options
   * @param marks options that name the owner
   * @param tags URNs of tags
   * @param zoneServer null unless the driver must compare it with the machine's own server
   */
  public record Machine(
      String name,
      String instanceUuid,
      Source source,
      Placement placement,
      Hardware hardware,
      List<Device> devices,
      List<Route> routes,
      Bootstrap bootstrap,
      PowerOff powerOff,
      Map<String, String> options,
      Map<String, String> marks,
      List<String> tags,
      @JsonInclude(JsonInclude.Include.NON_NULL) ZoneServer zoneServer) {}

  /** The virtual machine whose bootstrap data is removed. */
  public record DataRemoval(String instanceUuid) {}
}
