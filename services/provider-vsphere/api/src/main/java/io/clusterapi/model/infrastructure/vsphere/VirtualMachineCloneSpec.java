package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;

/** The clone of a virtual machine and its settings. */
public class VirtualMachineCloneSpec {
  @JsonPropertyDescription("Name, inventory path or UUID of the template for the clone.")
  @Required
  @Size(min = 1, max = 2048)
  public String template;

  @JsonPropertyDescription(
      "linkedClone shares the disk of a snapshot, fullClone copies it. A template without a"
          + " snapshot is always copied. Default linkedClone.")
  @OneOf({"fullClone", "linkedClone"})
  public String cloneMode;

  @JsonPropertyDescription(
      "Snapshot on which a linked clone is based; the current one when absent.")
  @Size(min = 1, max = 1024)
  public String snapshot;

  @JsonPropertyDescription("Address of the vCenter; the cluster's when absent.")
  @Size(min = 1, max = 1024)
  public String server;

  @JsonPropertyDescription(
      "SHA-1 or SHA-256 fingerprint of the vCenter's certificate; when empty, a trusted CA must"
          + " have signed it.")
  @Size(max = 1024)
  public String thumbprint;

  @JsonPropertyDescription(
      "Name or inventory path of the datacenter; * selects the datacenter if there is only one.")
  @Size(min = 1, max = 2048)
  public String datacenter;

  @JsonPropertyDescription(
      "Name or inventory path of the folder; the datacenter's root VM folder when empty.")
  @Size(max = 2048)
  public String folder;

  @JsonPropertyDescription(
      "Name or inventory path of the datastore; the one of the template when empty.")
  @Size(max = 2048)
  public String datastore;

  @JsonPropertyDescription("Name of a storage policy; empty for none.")
  @Size(max = 1024)
  public String storagePolicyName;

  @JsonPropertyDescription(
      "Name or inventory path of the resource pool; can be empty if there is only one.")
  @Size(max = 2048)
  public String resourcePool;

  @JsonPropertyDescription("Network devices and routes.")
  @Required
  public VSphereNetworkSpec network;

  @JsonPropertyDescription("Virtual CPUs; the template's when absent.")
  @Min(2)
  public Integer numCPUs;

  @JsonPropertyDescription("Cores per socket; the template's when absent, 0 to let vSphere choose.")
  @Min(0)
  public Integer numCoresPerSocket;

  @JsonPropertyDescription("Reservations, limits and shares.")
  public Resources resources;

  @JsonPropertyDescription("Memory in MiB; the template's when absent.")
  @Min(1)
  public Long memoryMiB;

  @JsonPropertyDescription(
      "Size of the first disk in GiB; the template's when absent. Cannot be smaller than that.")
  @Min(1)
  public Integer diskGiB;

  @JsonPropertyDescription("Sizes in GiB of the template's additional disks.")
  @Size(max = 128)
  public List<Integer> additionalDisksGiB;

  @JsonPropertyDescription("Advanced options to set.")
  public Map<String, String> customVMXKeys;

  @JsonPropertyDescription("URNs of tags to attach.")
  @Size(max = 128)
  public List<@Size(min = 1, max = 1024) String> tagIDs;

  @JsonPropertyDescription("PCI devices to pass through.")
  @Size(max = 128)
  public List<PCIDevice> pciDevices;

  @JsonPropertyDescription(
      "Operating system. Windows is not supported, and any other value means Linux.")
  @Size(min = 1, max = 128)
  public String os;

  @JsonPropertyDescription("Virtual hardware version, such as vmx-19; the template's when absent.")
  @Size(min = 1, max = 128)
  public String hardwareVersion;

  @JsonPropertyDescription("Disks to add to those of the template.")
  @Size(max = 29)
  @ListMap("name")
  public List<Disk> dataDisks;

  @JsonPropertyDescription("Whether nested virtualization is enabled.")
  public Boolean nestedHV;

  @JsonPropertyDescription("Encryption mode for Fault Tolerance traffic.")
  @OneOf({"ftEncryptionDisabled", "ftEncryptionOpportunistic", "ftEncryptionRequired"})
  public String ftEncryptionMode;

  @JsonPropertyDescription("Encryption mode for vMotion migration.")
  @OneOf({"disabled", "opportunistic", "required"})
  public String migrateEncryption;

  @JsonPropertyDescription("ID of the key that encrypts the virtual machine.")
  @Size(min = 1, max = 1024)
  public String cryptoKeyID;

  @JsonPropertyDescription("Name of the key provider.")
  @Size(min = 1, max = 1024)
  public String cryptoProfile;

  /** Shares of the host. */
  @MinProperties(1)
  public static class Resources {
    @JsonPropertyDescription("Reserved amounts.")
    public Amounts requests;

    @JsonPropertyDescription("Maximum amounts.")
    public Amounts limits;

    @JsonPropertyDescription("Shares: relative priority when the ESXi host is short of a resource.")
    public Shares shares;
  }

  /** CPU and memory. */
  @MinProperties(1)
  public static class Amounts {
    @JsonPropertyDescription("CPU in Hz, rounded up to MHz.")
    public Quantity cpu;

    @JsonPropertyDescription("Memory in bytes, rounded up to MiB.")
    public Quantity memory;
  }

  /** Weights of CPU and memory. */
  @MinProperties(1)
  public static class Shares {
    @JsonPropertyDescription("CPU shares.")
    @Min(1)
    public Integer cpu;

    @JsonPropertyDescription("Memory shares.")
    @Min(1)
    public Integer memory;
  }

  /** A disk in addition to those of the template. */
  public static class Disk {
    @JsonPropertyDescription("Name of the disk in this specification.")
    @Required
    @Size(min = 1, max = 1024)
    public String name;

    @JsonPropertyDescription("Size in GiB.")
    @Required
    @Min(1)
    public Integer sizeGiB;

    @JsonPropertyDescription(
        "When the disk's space is allocated; depends on the storage policy when absent.")
    @OneOf({"Thin", "Thick", "EagerlyZeroed"})
    public String provisioningMode;
  }

  /** A PCI device or a vGPU profile. */
  public static class PCIDevice {
    @JsonPropertyDescription("Device ID.")
    public Integer deviceId;

    @JsonPropertyDescription("Vendor ID.")
    public Integer vendorId;

    @JsonPropertyDescription("vGPU profile, in place of the IDs.")
    @Size(min = 1, max = 1024)
    public String vGPUProfile;

    @JsonPropertyDescription("Hardware label.")
    @Size(min = 1, max = 1024)
    public String customLabel;
  }
}
