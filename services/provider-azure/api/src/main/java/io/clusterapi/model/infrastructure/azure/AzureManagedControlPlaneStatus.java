package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of an AKS cluster. */
public class AzureManagedControlPlaneStatus {
  @JsonPropertyDescription("The API server accepts requests.")
  public Boolean ready;

  @JsonPropertyDescription("The API server has been ready at least once.")
  public Boolean initialized;

  @JsonPropertyDescription("Kubernetes version that the control plane runs.")
  public String version;

  @JsonPropertyDescription("Kubernetes version that the upgrade channel has reached.")
  public String autoUpgradeVersion;

  @JsonPropertyDescription("The OIDC issuer of ServiceAccount tokens.")
  public Issuer oidcIssuerProfile;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("Unused: only the upstream Azure provider sets this list.")
  public List<LongRunningOperation> longRunningOperationStates;

  public static class Issuer {
    @JsonPropertyDescription("Address of the issuer.")
    public String issuerURL;
  }
}
