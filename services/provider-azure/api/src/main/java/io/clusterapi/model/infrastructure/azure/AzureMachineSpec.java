package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;

/** Desired state of a virtual machine. */
public class AzureMachineSpec {
  @JsonPropertyDescription(
      "Identifier of the virtual machine, as in the Node's providerID; set by the provider.")
  public String providerID;

  @JsonPropertyDescription("Size of the virtual machine, such as Standard_D2s_v3.")
  @Required
  public String vmSize;

  @JsonPropertyDescription("Availability zone for the virtual machine.")
  public String failureDomain;

  @JsonPropertyDescription(
      "Machine image; the default image of the Kubernetes version when absent.")
  public Image image;

  @JsonPropertyDescription("Type of managed identity of the machine. Default None.")
  @OneOf({"None", "SystemAssigned", "UserAssigned"})
  public String identity;

  @JsonPropertyDescription("Managed identities of the machine.")
  public List<UserAssignedIdentity> userAssignedIdentities;

  @JsonPropertyDescription("Role of the machine's system-assigned identity.")
  public SystemAssignedIdentityRole systemAssignedIdentityRole;

  @JsonPropertyDescription(
      "Deprecated: name of the role assignment; use systemAssignedIdentityRole.")
  public String roleAssignmentName;

  @JsonPropertyDescription("Disk of the operating system.")
  @Required
  public OSDisk osDisk;

  @JsonPropertyDescription("Additional disks.")
  @ListMap("nameSuffix")
  public List<DataDisk> dataDisks;

  @JsonPropertyDescription(
      "SSH public key of the user capi, in base64. When empty, the provider sets a random key that"
          + " nobody can use.")
  public String sshPublicKey;

  @JsonPropertyDescription("Additional tags for the machine's resources.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Optional capabilities of the virtual machine.")
  public AdditionalCapabilities additionalCapabilities;

  @JsonPropertyDescription("Whether the machine gets a public address.")
  public Boolean allocatePublicIP;

  @JsonPropertyDescription("Whether the machine may forward traffic.")
  public Boolean enableIPForwarding;

  @JsonPropertyDescription("Deprecated: use networkInterfaces.")
  public Boolean acceleratedNetworking;

  @JsonPropertyDescription("Boot diagnostics of the machine.")
  public Diagnostics diagnostics;

  @JsonPropertyDescription("Run as a spot instance, which Azure may evict.")
  public SpotVMOptions spotVMOptions;

  @JsonPropertyDescription("Encryption at the host and trusted launch.")
  public SecurityProfile securityProfile;

  @JsonPropertyDescription("Deprecated: use networkInterfaces.")
  public String subnetName;

  @JsonPropertyDescription("DNS servers of the machine.")
  public List<String> dnsServers;

  @JsonPropertyDescription("Whether extensions are disabled. Default false.")
  public Boolean disableExtensionOperations;

  @JsonPropertyDescription(
      "Whether to omit the VM extension that reports the bootstrap result. Default false.")
  public Boolean disableVMBootstrapExtension;

  @JsonPropertyDescription("Extensions to install.")
  public List<VMExtension> vmExtensions;

  @JsonPropertyDescription("Network interfaces; the first is the primary one.")
  public List<NetworkInterface> networkInterfaces;

  @JsonPropertyDescription("Capacity reservation group of the machine.")
  public String capacityReservationGroupID;

  @JsonPropertyDescription("Scale set of the machine.")
  public String virtualMachineScaleSetID;

  /** An existing identity. */
  public static class UserAssignedIdentity {
    @JsonPropertyDescription("Azure resource ID of the identity, with the prefix azure://.")
    @Required
    public String providerID;
  }

  /** A role of the machine's own identity. */
  public static class SystemAssignedIdentityRole {
    @JsonPropertyDescription("Name of the assignment, a UUID.")
    public String name;

    @JsonPropertyDescription("Scope of the role assignment. Defaults to the subscription.")
    public String scope;

    @JsonPropertyDescription("The role. Default Contributor.")
    public String definitionID;
  }

  /** The disk of the operating system. */
  public static class OSDisk {
    @JsonPropertyDescription("Linux or Windows.")
    @Required
    @Default("Linux")
    public String osType;

    @JsonPropertyDescription("Size in GB; that of the image when absent.")
    public Integer diskSizeGB;

    @JsonPropertyDescription("Storage of the disk.")
    public ManagedDisk managedDisk;

    @JsonPropertyDescription(
        "If set, the OS disk is ephemeral and is stored on the VM's physical host.")
    public DiffDiskSettings diffDiskSettings;

    @JsonPropertyDescription("Caching. Default None.")
    @OneOf({"None", "ReadOnly", "ReadWrite"})
    public String cachingType;
  }

  /** A further disk. */
  public static class DataDisk {
    @JsonPropertyDescription(
        "Suffix that is appended to the machine's name to form the disk's name.")
    @Required
    public String nameSuffix;

    @JsonPropertyDescription("Size in GB.")
    @Required
    public Integer diskSizeGB;

    @JsonPropertyDescription("Storage of the disk.")
    public ManagedDisk managedDisk;

    @JsonPropertyDescription("Logical unit number, 0 to 63. Assigned when absent.")
    public Integer lun;

    @JsonPropertyDescription("Caching. Default ReadWrite.")
    @OneOf({"None", "ReadOnly", "ReadWrite"})
    public String cachingType;
  }

  /** Storage of a disk. */
  public static class ManagedDisk {
    @JsonPropertyDescription("Type of storage, such as Premium_LRS.")
    public String storageAccountType;

    @JsonPropertyDescription("Disk encryption set.")
    public DiskEncryptionSet diskEncryptionSet;

    @JsonPropertyDescription("Encryption of a confidential machine's disk.")
    public VMDiskSecurityProfile securityProfile;
  }

  /** Keys of a disk. */
  public static class DiskEncryptionSet {
    @JsonPropertyDescription("Azure's identifier.")
    public String id;
  }

  /** Encryption of a confidential disk. */
  public static class VMDiskSecurityProfile {
    @JsonPropertyDescription("Disk encryption set.")
    public DiskEncryptionSet diskEncryptionSet;

    @JsonPropertyDescription("Which data is encrypted.")
    @OneOf({"VMGuestStateOnly", "DiskWithVMGuestState"})
    public String securityEncryptionType;
  }

  /** An ephemeral disk. */
  public static class DiffDiskSettings {
    @JsonPropertyDescription("Only Local.")
    @Required
    @OneOf({"Local"})
    public String option;

    @JsonPropertyDescription("Placement of the ephemeral disk on the physical host.")
    @OneOf({"CacheDisk", "NvmeDisk", "ResourceDisk"})
    public String placement;
  }

  /** Optional capabilities of the virtual machine. */
  public static class AdditionalCapabilities {
    @JsonPropertyDescription("Whether ultra disks may be attached.")
    public Boolean ultraSSDEnabled;
  }

  /** Diagnostics. */
  public static class Diagnostics {
    @JsonPropertyDescription("Boot diagnostics.")
    public BootDiagnostics boot;
  }

  /** Boot diagnostics. */
  public static class BootDiagnostics {
    @JsonPropertyDescription("Where the diagnostics are stored.")
    @Required
    @OneOf({"Managed", "UserManaged", "Disabled"})
    public String storageAccountType;

    @JsonPropertyDescription("Your own storage account.")
    public UserManagedBootDiagnostics userManaged;
  }

  /** The user's own storage account. */
  public static class UserManagedBootDiagnostics {
    @JsonPropertyDescription("URI of the storage account.")
    @Required
    @Size(max = 1024)
    @Pattern("^https://")
    public String storageAccountURI;
  }

  /** Limits for a spot instance. */
  public static class SpotVMOptions {
    @JsonPropertyDescription(
        "Maximum price per hour in US dollars; the on-demand price when absent.")
    public Quantity maxPrice;

    @JsonPropertyDescription("What happens to an evicted machine.")
    @OneOf({"Deallocate", "Delete"})
    public String evictionPolicy;
  }

  /** Encryption and trusted launch. */
  public static class SecurityProfile {
    @JsonPropertyDescription("Whether encryption at host is enabled.")
    public Boolean encryptionAtHost;

    @JsonPropertyDescription("Security type of the machine, such as TrustedLaunch.")
    @OneOf({"ConfidentialVM", "TrustedLaunch"})
    public String securityType;

    @JsonPropertyDescription("UEFI settings: secure boot and virtual TPM.")
    public UefiSettings uefiSettings;
  }

  /** Checks of the firmware. */
  public static class UefiSettings {
    @JsonPropertyDescription("Whether secure boot is enabled.")
    public Boolean secureBootEnabled;

    @JsonPropertyDescription("Whether the machine has a virtual TPM.")
    public Boolean vTpmEnabled;
  }

  /** An extension of the machine. */
  public static class VMExtension {
    @JsonPropertyDescription("Name.")
    @Required
    public String name;

    @JsonPropertyDescription("Publisher of the extension.")
    @Required
    public String publisher;

    @JsonPropertyDescription("Version of the extension.")
    @Required
    public String version;

    @JsonPropertyDescription("Settings of the extension.")
    public Map<String, String> settings;

    @JsonPropertyDescription("Secret settings of the extension.")
    public Map<String, String> protectedSettings;
  }

  /** A network interface. */
  public static class NetworkInterface {
    @JsonPropertyDescription("Name of the subnet.")
    public String subnetName;

    @JsonPropertyDescription("Number of private addresses. Default 1.")
    public Integer privateIPConfigs;

    @JsonPropertyDescription(
        "Whether accelerated networking is enabled; depends on the size when absent.")
    public Boolean acceleratedNetworking;
  }

  /** A machine image. Exactly one field is set. */
  public static class Image {
    @JsonPropertyDescription("Azure resource ID of a managed image.")
    public String id;

    @JsonPropertyDescription("Deprecated: an image of a shared gallery.")
    public SharedGallery sharedGallery;

    @JsonPropertyDescription("An image of the marketplace.")
    public Marketplace marketplace;

    @JsonPropertyDescription("An image of a compute gallery.")
    public ComputeGallery computeGallery;
  }

  /** An image of a shared gallery. */
  public static class SharedGallery {
    @JsonPropertyDescription("Subscription of the gallery.")
    @Required
    @Size(min = 1)
    public String subscriptionID;

    @JsonPropertyDescription("Resource group of the gallery.")
    @Required
    @Size(min = 1)
    public String resourceGroup;

    @JsonPropertyDescription("Name of the gallery.")
    @Required
    @Size(min = 1)
    public String gallery;

    @JsonPropertyDescription("Name of the image.")
    @Required
    @Size(min = 1)
    public String name;

    @JsonPropertyDescription("Version of the image.")
    @Required
    @Size(min = 1)
    public String version;

    @JsonPropertyDescription("Publisher of the plan.")
    public String publisher;

    @JsonPropertyDescription("Offer of the plan.")
    public String offer;

    @JsonPropertyDescription("Plan.")
    public String sku;
  }

  /** An image of the marketplace. */
  public static class Marketplace {
    @JsonPropertyDescription("Publisher of the image.")
    @Required
    @Size(min = 1)
    public String publisher;

    @JsonPropertyDescription("Offer that contains the image.")
    @Required
    @Size(min = 1)
    public String offer;

    @JsonPropertyDescription("SKU of the offer.")
    @Required
    @Size(min = 1)
    public String sku;

    @JsonPropertyDescription("Version of the image.")
    @Required
    @Size(min = 1)
    public String version;

    @JsonPropertyDescription("Whether the image needs a purchase plan of its publisher.")
    @Default("false")
    public Boolean thirdPartyImage;
  }

  /** An image of a compute gallery. */
  public static class ComputeGallery {
    @JsonPropertyDescription("Name of the gallery.")
    @Required
    @Size(min = 1)
    public String gallery;

    @JsonPropertyDescription("Name of the image.")
    @Required
    @Size(min = 1)
    public String name;

    @JsonPropertyDescription("Version of the image.")
    @Required
    @Size(min = 1)
    public String version;

    @JsonPropertyDescription("Subscription of the gallery; a community gallery when absent.")
    public String subscriptionID;

    @JsonPropertyDescription("Resource group of the gallery; a community gallery when absent.")
    public String resourceGroup;

    @JsonPropertyDescription("Purchase plan of the image.")
    public ImagePlan plan;
  }

  /** The plan of an image. */
  public static class ImagePlan {
    @JsonPropertyDescription("Publisher of the image.")
    @Required
    @Size(min = 1)
    public String publisher;

    @JsonPropertyDescription("Offer that contains the image.")
    @Required
    @Size(min = 1)
    public String offer;

    @JsonPropertyDescription("SKU of the offer.")
    @Required
    @Size(min = 1)
    public String sku;
  }
}
