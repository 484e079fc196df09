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
  @JsonPropertyDescription("The region; it must be that of the AzureCluster.")
  @Required
  public String location;

  @JsonPropertyDescription("The settings of the instances. A change replaces them.")
  @Required
  public Template template;

  @JsonPropertyDescription("Tags of the scale set, beside those of the AzureCluster.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Identifier of the scale set. The provider writes it.")
  public String providerID;

  @JsonPropertyDescription("The providerIDs of the instances. The provider writes them.")
  public List<String> providerIDList;

  @JsonPropertyDescription("The kind of the instances' identity.")
  @OneOf({"None", "SystemAssigned", "UserAssigned"})
  public String identity;

  @JsonPropertyDescription("The identities of the instances, if identity is UserAssigned.")
  public List<UserAssignedIdentity> userAssignedIdentities;

  @JsonPropertyDescription("Role of the scale set's own identity, if identity is SystemAssigned.")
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

  @JsonPropertyDescription("Whether Azure rather starts no instance than unbalance the zones.")
  public Boolean zoneBalance;

  public static class Template {
    @JsonPropertyDescription("Size of the instances, such as Standard_D2s_v3.")
    @Required
    public String vmSize;

    @JsonPropertyDescription("The image; upstream's for the MachinePool's version when absent.")
    public Image image;

    @JsonPropertyDescription("The disk of the operating system.")
    @Required
    public OSDisk osDisk;

    @JsonPropertyDescription("Further disks of each instance.")
    public List<DataDisk> dataDisks;

    @JsonPropertyDescription(
        "SSH public key of the user capi, in base64. When empty, nobody can log in.")
    public String sshPublicKey;

    @JsonPropertyDescription("Deprecated: use networkInterfaces.")
    public Boolean acceleratedNetworking;

    @JsonPropertyDescription("Capabilities that the instances get.")
    public AdditionalCapabilities additionalCapabilities;

    @JsonPropertyDescription("Where Azure keeps the serial log.")
    public Diagnostics diagnostics;

    @JsonPropertyDescription("Minutes for which Azure announces the end of an instance.")
    @Min(5)
    @Max(15)
    public Integer terminateNotificationTimeout;

    @JsonPropertyDescription("Encryption and trusted launch.")
    public SecurityProfile securityProfile;

    @JsonPropertyDescription("Makes the instances spot instances.")
    public SpotVMOptions spotVMOptions;

    @JsonPropertyDescription("Deprecated: use networkInterfaces.")
    public String subnetName;

    @JsonPropertyDescription("Without effect: the provider never installs that extension.")
    public Boolean disableVMBootstrapExtension;

    @JsonPropertyDescription("The network interfaces of each instance, the main one first.")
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
    @JsonPropertyDescription("Replicas that may be unavailable: a number or a percentage; 0.")
    public IntOrString maxUnavailable;

    @JsonPropertyDescription("Instances that a rollout may add: a number or a percentage; 1.")
    public IntOrString maxSurge;

    @JsonPropertyDescription("Which instances go first. Only Oldest is supported.")
    @OneOf({"Random", "Newest", "Oldest"})
    public String deletePolicy;
  }
}
