package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** Settings of nodeadm and cloud-init for an EKS node. */
public class NodeadmConfigSpec {
  @JsonPropertyDescription("Settings of the kubelet.")
  public Kubelet kubelet;

  @JsonPropertyDescription("Settings of containerd.")
  public Containerd containerd;

  @JsonPropertyDescription("Features of nodeadm: InstanceIdNodeName, FastImagePull.")
  public Map<String, Boolean> featureGates;

  @JsonPropertyDescription("Shell commands that run before the kubelet starts.")
  @Size(max = 1000)
  public List<String> preNodeadmCommands;

  @JsonPropertyDescription("Files that cloud-init writes.")
  @Size(max = 200)
  public List<KubeadmConfigSpec.File> files;

  @JsonPropertyDescription("Users that cloud-init adds.")
  @Size(max = 100)
  public List<KubeadmConfigSpec.User> users;

  @JsonPropertyDescription("Time servers.")
  public KubeadmConfigSpec.NTP ntp;

  @JsonPropertyDescription("Partitions and file systems.")
  public KubeadmConfigSpec.DiskSetup diskSetup;

  @JsonPropertyDescription("Entries of fstab.")
  @Size(max = 100)
  public List<List<String>> mounts;

  public static class Kubelet {
    @JsonPropertyDescription(
        "Fields of a KubeletConfiguration, which nodeadm merges with its defaults.")
    public JsonNode config;

    @JsonPropertyDescription("Additional kubelet arguments.")
    public List<String> flags;
  }

  public static class Containerd {
    @JsonPropertyDescription(
        "containerd configuration in TOML, which nodeadm merges with its defaults.")
    public String config;

    @JsonPropertyDescription("The OCI runtime specification from which containers start.")
    public JsonNode baseRuntimeSpec;
  }
}
