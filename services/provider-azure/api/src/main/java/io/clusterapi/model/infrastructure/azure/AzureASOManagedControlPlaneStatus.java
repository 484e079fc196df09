package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of the control plane of an AKS cluster. */
public class AzureASOManagedControlPlaneStatus {
  @JsonPropertyDescription("The kubeconfig exists.")
  public Boolean initialized;

  @JsonPropertyDescription("The API server accepts requests.")
  public Boolean ready;

  @JsonPropertyDescription("Always true: the control plane has no Machines.")
  public Boolean externalManagedControlPlane;

  @JsonPropertyDescription("The Kubernetes version that the control plane runs.")
  public String version;

  @JsonPropertyDescription("The generation that this status describes.")
  public Long observedGeneration;

  @JsonPropertyDescription("Address of the API server.")
  public AzureClusterSpec.ControlPlaneEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription("URL of the OIDC issuer of ServiceAccount tokens, if enabled.")
  public String oidcIssuerURL;

  @JsonPropertyDescription("The state of each entry of spec.resources.")
  public List<ResourceStatus> resources;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;
}
