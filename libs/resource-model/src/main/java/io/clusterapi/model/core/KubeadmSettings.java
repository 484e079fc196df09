package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The network settings that a workload cluster's ConfigMap kubeadm-config holds. */
public class KubeadmSettings {
  @JsonPropertyDescription("Host and port at which the nodes reach the API server.")
  public String controlPlaneEndpoint;

  @JsonPropertyDescription("Further names and addresses in the API server's certificate.")
  public List<String> certSANs;

  @JsonPropertyDescription("Address ranges of Pods, separated by commas.")
  public String podSubnet;

  @JsonPropertyDescription("Address ranges of Services, separated by commas.")
  public String serviceSubnet;

  @JsonPropertyDescription("DNS domain of Services.")
  public String dnsDomain;
}
