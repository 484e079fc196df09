package io.clusterapi.model.infrastructure.maas;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** Desired state of one machine of MAAS. */
public class MaasMachineSpec {
  @JsonPropertyDescription(
      "Identifier of the machine, maas:///zone/system-id; set by the provider.")
  public String providerID;

  @JsonPropertyDescription("MAAS system ID of the machine; set by the provider.")
  public String systemID;

  @JsonPropertyDescription("Virtual machine host of the machine.")
  public String parent;

  @JsonPropertyDescription("MAAS availability zone for the machine.")
  public String failureDomain;

  @JsonPropertyDescription("Resource pool for the machine; any when absent.")
  public String resourcePool;

  @JsonPropertyDescription("Minimum number of CPUs.")
  @Required
  @Min(0)
  public Integer minCPU;

  @JsonPropertyDescription("Minimum memory, in MB.")
  @Required
  @Min(0)
  public Integer minMemory;

  @JsonPropertyDescription("Minimum disk size, in GB.")
  @Min(0)
  public Integer minDiskSize;

  @JsonPropertyDescription("Tags that the machine must have.")
  public List<String> tags;

  @JsonPropertyDescription("Image to deploy: the name of a custom image, or system/series.")
  @Required
  @Size(min = 1)
  public String image;

  @JsonPropertyDescription("Whether the system runs from memory and does not use the disks.")
  @Default("false")
  public Boolean deployInMemory;

  @JsonPropertyDescription("Creates the machine as a virtual machine on a host.")
  public LXD lxd;

  @JsonPropertyDescription("Fixed address of a virtual machine.")
  public StaticIP staticIP;

  public static class LXD {
    @JsonPropertyDescription("Whether the machine is a virtual machine.")
    @Default("false")
    public Boolean enabled;

    @JsonPropertyDescription("The virtual machine.")
    public VMConfig vmConfig;
  }

  public static class VMConfig {
    @JsonPropertyDescription("Size of the disk in GB.")
    @Default("60")
    public Integer diskSize;

    @JsonPropertyDescription("Storage pool of the disk.")
    public String storagePool;

    @JsonPropertyDescription("Network of the virtual machine.")
    public String network;

    @JsonPropertyDescription("Whether the virtual machine starts with its host.")
    @Default("true")
    public Boolean autoStart;

    @JsonPropertyDescription(
        "How MAAS links each interface, by its name: auto, dhcp, static or link_up.")
    public Map<String, String> interfaceLinkModes;
  }

  public static class StaticIP {
    @JsonPropertyDescription("The address.")
    public String ip;

    @JsonPropertyDescription("Network of the address.")
    public String cidr;

    @JsonPropertyDescription("Gateway of the network.")
    public String gateway;

    @JsonPropertyDescription("DNS servers.")
    public List<String> nameservers;
  }
}
