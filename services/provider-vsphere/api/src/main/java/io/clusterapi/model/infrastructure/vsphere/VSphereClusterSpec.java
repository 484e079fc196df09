package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.APIEndpoint;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** Address and account for a cluster's calls to vSphere. */
public class VSphereClusterSpec {
  @JsonPropertyDescription("Address of the vCenter.")
  @Required
  @Size(min = 1, max = 1024)
  public String server;

  @JsonPropertyDescription(
      "SHA-1 or SHA-256 fingerprint of the vCenter's certificate; when empty, a trusted CA must"
          + " have signed it.")
  @Size(max = 1024)
  public String thumbprint;

  @JsonPropertyDescription(
      "Address of the API server. Required, because the provider does not create a load balancer.")
  public APIEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription(
      "Identity used to authenticate to vCenter; the provider's default credentials when absent.")
  public VSphereIdentityReference identityRef;

  @JsonPropertyDescription(
      "Cluster modules that keep machines on different ESXi hosts; set by the provider.")
  @Size(max = 512)
  public List<ClusterModule> clusterModules;

  @JsonPropertyDescription("Whether to disable the creation of cluster modules.")
  public Boolean disableClusterModule;

  @JsonPropertyDescription("Selects deployment zones by label; none when absent, all when empty.")
  public LabelSelector failureDomainSelector;

  /** Separates the machines of one owner onto different hosts. */
  public static class ClusterModule {
    @JsonPropertyDescription("Whether the owner is a control plane.")
    @Required
    public Boolean controlPlane;

    @JsonPropertyDescription("Name of the owner.")
    @Required
    @Size(min = 1, max = 253)
    public String targetObjectName;

    @JsonPropertyDescription("ID of the module.")
    @Required
    @Size(min = 1, max = 2048)
    public String moduleUUID;
  }
}
