package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.AdditionalCapabilities;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.DataDisk;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.Diagnostics;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.Image;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.NetworkInterface;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.OSDisk;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SecurityProfile;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SpotVMOptions;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SystemAssignedIdentityRole;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.UserAssignedIdentity;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import java.util.Map;

/** A virtual machine scale set with uniform instances. */
public class AzureMachinePoolSpec {
  @JsonPropertyDescription("Azure region; must match that of the AzureCluster.")
  @Required
  public String location;

  @JsonPropertyDescription("Settings of the instances. Changing them replaces the instances.")
  @Required
  public Template template;

  @JsonPropertyDescription("Tags of the scale set, in addition to those of the AzureCluster.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Identifier of the scale set. Set by the provider.")
  public String providerID;

  @JsonPropertyDescription("The providerIDs of the instances. Set by the provider.")
  public List<String> providerIDList;

  @JsonPropertyDescription("Type of managed identity of the instances.")
  @OneOf({"None", "SystemAssigned", "UserAssigned"})
  public String identity;

  @JsonPropertyDescription("The identities of the instances, if identity is UserAssigned.")
  public List<UserAssignedIdentity> userAssignedIdentities;

  @JsonPropertyDescription(
      "Role of the scale set's managed identity, if identity is SystemAssigned.")
  public SystemAssignedIdentityRole systemAssignedIdentityRole;

  @JsonPropertyDescription(
      "Deprecated: name of the role assignment; use systemAssignedIdentityRole.")
  public String roleAssignmentName;

  @JsonPropertyDescription("How outdated instances are replaced.")
  public Strategy strategy;

  @JsonPropertyDescription("How Azure manages the instances. Flexible is not supported.")
  @OneOf({"Flexible", "Uniform"})
  public String orchestrationMode;

  @JsonPropertyDescription("Number of fault domains over which the instances are spread.")
  @Min(1)
  @Max(5)
  public Integer platformFaultDomainCount;

  @JsonPropertyDescription(
      "Whether zones must stay strictly balanced, even if Azure then cannot start an instance.")
  public Boolean zoneBalance;

  public static class Template {
    @JsonPropertyDescription("Size of the instances, such as Standard_D2s_v3.")
    @Required
    public String vmSize;

    @JsonPropertyDescription(
        "VM image; the upstream reference image for the MachinePool's version when absent.")
    public Image image;

    @JsonPropertyDescription("The disk of the operating system.")
    @Required
    public OSDisk osDisk;

    @JsonPropertyDescription("Additional disks of each instance.")
    public List<DataDisk> dataDisks;

    @JsonPropertyDescription(
        "SSH public key of the user capi, in base64. When empty, nobody can log in.")
    public String sshPublicKey;

    @JsonPropertyDescription("Deprecated: use networkInterfaces.")
    public Boolean acceleratedNetworking;

    @JsonPropertyDescription("Capabilities that the instances get.")
    public AdditionalCapabilities additionalCapabilities;

    @JsonPropertyDescription("Where Azure stores the serial console log.")
    public Diagnostics diagnostics;

    @JsonPropertyDescription(
        "Minutes of advance notice that Azure gives before it terminates an instance.")
    @Min(5)
    @Max(15)
    public Integer terminateNotificationTimeout;

    @JsonPropertyDescription("Encryption and trusted launch.")
    public SecurityProfile securityProfile;

    @JsonPropertyDescription("Runs the instances as Spot VMs.")
    public SpotVMOptions spotVMOptions;

    @JsonPropertyDescription("Deprecated: use networkInterfaces.")
    public String subnetName;

    @JsonPropertyDescription(
        "Has no effect: the provider never installs the VM bootstrap extension.")
    public Boolean disableVMBootstrapExtension;

    @JsonPropertyDescription("The network interfaces of each instance, the primary one first.")
    public List<NetworkInterface> networkInterfaces;
  }

  public static class Strategy {
    @JsonPropertyDescription("The kind of strategy.")
    @OneOf({"RollingUpdate"})
    public String type;

    @JsonPropertyDescription("The limits of a rollout.")
    public RollingUpdate rollingUpdate;
  }

  public static class RollingUpdate {
    @JsonPropertyDescription(
        "Replicas that may be unavailable: a number or a percentage. Default 0.")
    public IntOrString maxUnavailable;

    @JsonPropertyDescription(
        "Extra instances that a rollout may add: a number or a percentage. Default 1.")
    public IntOrString maxSurge;

    @JsonPropertyDescription("Which instances are deleted first. Only Oldest is supported.")
    @OneOf({"Random", "Newest", "Oldest"})
    public String deletePolicy;
  }
}
