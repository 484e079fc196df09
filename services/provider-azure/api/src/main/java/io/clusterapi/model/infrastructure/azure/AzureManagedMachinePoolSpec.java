package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;

/** Desired state of an agent pool. Its MachinePool gives size and version. */
public class AzureManagedMachinePoolSpec {
  @JsonPropertyDescription("Name of the pool in AKS. Defaults to the object's name. Immutable.")
  public String name;

  @JsonPropertyDescription(
      "Mode of the pool. System pools run AKS system Pods; a cluster needs at least one.")
  @Required
  @OneOf({"System", "User"})
  public String mode;

  @JsonPropertyDescription("Size of the virtual machines, such as Standard_D2s_v3. Immutable.")
  @Required
  public String sku;

  @JsonPropertyDescription("Operating system. Immutable.")
  @Default("Linux")
  @OneOf({"Linux", "Windows"})
  public String osType;

  @JsonPropertyDescription("Size of the OS disk; AKS chooses when absent or 0. Immutable.")
  public Integer osDiskSizeGB;

  @JsonPropertyDescription(
      "Type of the OS disk. An ephemeral disk is stored on the physical host. Immutable.")
  @Default("Managed")
  @OneOf({"Ephemeral", "Managed"})
  public String osDiskType;

  @JsonPropertyDescription("Disk for images and temporary volumes. Immutable.")
  @OneOf({"OS", "Temporary"})
  public String kubeletDiskType;

  @JsonPropertyDescription("Zones of the nodes. Immutable.")
  public List<String> availabilityZones;

  @JsonPropertyDescription(
      "An existing subnet of the cluster's network; the control plane's when absent. Immutable.")
  @Pattern("^[a-zA-Z0-9][a-zA-Z0-9._-]{0,78}[a-zA-Z0-9]$")
  public String subnetName;

  @JsonPropertyDescription("Maximum number of Pods per node. Immutable.")
  @Min(10)
  @Max(250)
  public Integer maxPods;

  @JsonPropertyDescription("Labels of the Nodes.")
  public Map<String, String> nodeLabels;

  @JsonPropertyDescription("Taints of the Nodes.")
  public List<Taint> taints;

  @JsonPropertyDescription("Tags of the pool's scale set.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Lets the AKS cluster autoscaler set the number of nodes.")
  public Scaling scaling;

  @JsonPropertyDescription("Whether a VM is deallocated or deleted on scale-down.")
  @Default("Delete")
  @OneOf({"Deallocate", "Delete"})
  public String scaleDownMode;

  @JsonPropertyDescription("Priority of the VMs. Azure may evict Spot VMs. Immutable.")
  @OneOf({"Regular", "Spot"})
  public String scaleSetPriority;

  @JsonPropertyDescription(
      "Maximum price per hour in US dollars; -1 means the on-demand price. Immutable.")
  public Quantity spotMaxPrice;

  @JsonPropertyDescription("Lets nodes attach ultra disks. Immutable.")
  public Boolean enableUltraSSD;

  @JsonPropertyDescription("Uses an image that meets FIPS 140. Immutable.")
  public Boolean enableFIPS;

  @JsonPropertyDescription("Encrypts caches and temporary disks. Immutable.")
  public Boolean enableEncryptionAtHost;

  @JsonPropertyDescription("Gives each node a public address. Immutable.")
  public Boolean enableNodePublicIP;

  @JsonPropertyDescription(
      "Resource ID of the public IP prefix for the nodes' public addresses. Immutable.")
  public String nodePublicIPPrefixID;

  @JsonPropertyDescription("Settings of the kubelet. Immutable.")
  public Kubelet kubeletConfig;

  @JsonPropertyDescription("Settings of Linux. Immutable.")
  public Linux linuxOSConfig;

  @JsonPropertyDescription("The providerIDs of the nodes. Set by the provider.")
  public List<String> providerIDList;

  @JsonPropertyDescription("Not supported: declare such fields in an AzureASOManagedMachinePool.")
  public List<String> asoManagedClustersAgentPoolPatches;

  public static class Taint {
    @JsonPropertyDescription("Key of the taint.")
    @Required
    public String key;

    @JsonPropertyDescription("Value of the taint.")
    @Required
    public String value;

    @JsonPropertyDescription("Effect on Pods that do not tolerate it.")
    @Required
    @OneOf({"NoSchedule", "NoExecute", "PreferNoSchedule"})
    public String effect;
  }

  public static class Scaling {
    @JsonPropertyDescription("Minimum number of nodes.")
    @Min(0)
    public Integer minSize;

    @JsonPropertyDescription("Maximum number of nodes.")
    @Min(0)
    public Integer maxSize;
  }

  public static class Kubelet {
    @JsonPropertyDescription("Unsafe sysctls that Pods may set, such as net.*.")
    public List<String> allowedUnsafeSysctls;

    @JsonPropertyDescription("Maximum number of log files per container.")
    @Min(2)
    public Integer containerLogMaxFiles;

    @JsonPropertyDescription("Size at which a container log file is rotated.")
    public Integer containerLogMaxSizeMB;

    @JsonPropertyDescription("Enforces the CPU limits of containers.")
    public Boolean cpuCfsQuota;

    @JsonPropertyDescription("CPU CFS quota period in milliseconds, such as 100ms.")
    @Pattern("^[0-9.]+ms$")
    public String cpuCfsQuotaPeriod;

    @JsonPropertyDescription("CPU manager policy. With static, containers can get exclusive cores.")
    @OneOf({"none", "static"})
    public String cpuManagerPolicy;

    @JsonPropertyDescription("Whether the kubelet fails to start on a node with swap enabled.")
    public Boolean failSwapOn;

    @JsonPropertyDescription("Disk usage, in percent, at which image garbage collection starts.")
    @Min(0)
    @Max(100)
    public Integer imageGcHighThreshold;

    @JsonPropertyDescription("Disk usage, in percent, at which image garbage collection stops.")
    @Min(0)
    @Max(100)
    public Integer imageGcLowThreshold;

    @JsonPropertyDescription("Maximum number of processes per Pod; -1 means no limit.")
    @Min(-1)
    public Integer podMaxPids;

    @JsonPropertyDescription("Placement of containers on NUMA nodes.")
    @OneOf({"none", "best-effort", "restricted", "single-numa-node"})
    public String topologyManagerPolicy;
  }

  public static class Linux {
    @JsonPropertyDescription("Size of a swap file. Requires failSwapOn: false.")
    @Min(1)
    public Integer swapFileSizeMB;

    @JsonPropertyDescription("When transparent huge pages are enabled.")
    @OneOf({"always", "madvise", "never"})
    public String transparentHugePageEnabled;

    @JsonPropertyDescription("When the kernel defragments memory for transparent huge pages.")
    @OneOf({"always", "defer", "defer+madvise", "madvise", "never"})
    public String transparentHugePageDefrag;

    @JsonPropertyDescription("Settings of the kernel.")
    public Sysctls sysctls;
  }

  public static class Sysctls {
    @JsonPropertyDescription("The value of fs.aio-max-nr.")
    @Min(65536)
    @Max(6553500)
    public Integer fsAioMaxNr;

    @JsonPropertyDescription("The value of fs.file-max.")
    @Min(8192)
    @Max(12000500)
    public Integer fsFileMax;

    @JsonPropertyDescription("The value of fs.inotify.max_user_watches.")
    @Min(781250)
    @Max(2097152)
    public Integer fsInotifyMaxUserWatches;

    @JsonPropertyDescription("The value of fs.nr_open.")
    @Min(8192)
    @Max(20000500)
    public Integer fsNrOpen;

    @JsonPropertyDescription("The value of kernel.threads-max.")
    @Min(20)
    @Max(513785)
    public Integer kernelThreadsMax;

    @JsonPropertyDescription("The value of net.core.netdev_max_backlog.")
    @Min(1000)
    @Max(3240000)
    public Integer netCoreNetdevMaxBacklog;

    @JsonPropertyDescription("The value of net.core.optmem_max.")
    @Min(20480)
    @Max(4194304)
    public Integer netCoreOptmemMax;

    @JsonPropertyDescription("The value of net.core.rmem_default.")
    @Min(212992)
    @Max(134217728)
    public Integer netCoreRmemDefault;

    @JsonPropertyDescription("The value of net.core.rmem_max.")
    @Min(212992)
    @Max(134217728)
    public Integer netCoreRmemMax;

    @JsonPropertyDescription("The value of net.core.somaxconn.")
    @Min(4096)
    @Max(3240000)
    public Integer netCoreSomaxconn;

    @JsonPropertyDescription("The value of net.core.wmem_default.")
    @Min(212992)
    @Max(134217728)
    public Integer netCoreWmemDefault;

    @JsonPropertyDescription("The value of net.core.wmem_max.")
    @Min(212992)
    @Max(134217728)
    public Integer netCoreWmemMax;

    @JsonPropertyDescription("The value of net.ipv4.ip_local_port_range.")
    public String netIpv4IPLocalPortRange;

    @JsonPropertyDescription("The value of net.ipv4.neigh.default.gc_thresh1.")
    @Min(128)
    @Max(80000)
    public Integer netIpv4NeighDefaultGcThresh1;

    @JsonPropertyDescription("The value of net.ipv4.neigh.default.gc_thresh2.")
    @Min(512)
    @Max(90000)
    public Integer netIpv4NeighDefaultGcThresh2;

    @JsonPropertyDescription("The value of net.ipv4.neigh.default.gc_thresh3.")
    @Min(1024)
    @Max(100000)
    public Integer netIpv4NeighDefaultGcThresh3;

    @JsonPropertyDescription("The value of net.ipv4.tcp_fin_timeout.")
    @Min(5)
    @Max(120)
    public Integer netIpv4TCPFinTimeout;

    @JsonPropertyDescription("The value of net.ipv4.tcp_keepalive_probes.")
    @Min(1)
    @Max(15)
    public Integer netIpv4TCPKeepaliveProbes;

    @JsonPropertyDescription("The value of net.ipv4.tcp_keepalive_time.")
    @Min(30)
    @Max(432000)
    public Integer netIpv4TCPKeepaliveTime;

    @JsonPropertyDescription("The value of net.ipv4.tcp_max_syn_backlog.")
    @Min(128)
    @Max(3240000)
    public Integer netIpv4TCPMaxSynBacklog;

    @JsonPropertyDescription("The value of net.ipv4.tcp_max_tw_buckets.")
    @Min(8000)
    @Max(1440000)
    public Integer netIpv4TCPMaxTwBuckets;

    @JsonPropertyDescription("The value of net.ipv4.tcp_tw_reuse.")
    public Boolean netIpv4TCPTwReuse;

    @JsonPropertyDescription("The value of net.ipv4.tcp_keepalive_intvl.")
    @Min(1)
    @Max(75)
    public Integer netIpv4TCPkeepaliveIntvl;

    @JsonPropertyDescription("The value of net.netfilter.nf_conntrack_buckets.")
    @Min(65536)
    @Max(147456)
    public Integer netNetfilterNfConntrackBuckets;

    @JsonPropertyDescription("The value of net.netfilter.nf_conntrack_max.")
    @Min(131072)
    @Max(1048576)
    public Integer netNetfilterNfConntrackMax;

    @JsonPropertyDescription("The value of vm.max_map_count.")
    @Min(65530)
    @Max(262144)
    public Integer vmMaxMapCount;

    @JsonPropertyDescription("The value of vm.swappiness.")
    @Min(0)
    @Max(100)
    public Integer vmSwappiness;

    @JsonPropertyDescription("The value of vm.vfs_cache_pressure.")
    @Min(1)
    @Max(500)
    public Integer vmVfsCachePressure;
  }
}
