package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Map;

/** Observed state of an EKS cluster. */
public class AWSManagedControlPlaneStatus {
  @JsonPropertyDescription("The cluster is ready for nodes.")
  @Required
  @Default("false")
  public Boolean ready;

  @JsonPropertyDescription("The kubeconfig exists.")
  public Boolean initialized;

  @JsonPropertyDescription("Always true: the control plane has no Machines.")
  @Default("true")
  public Boolean externalManagedControlPlane;

  @JsonPropertyDescription("The running Kubernetes version, with the prefix v and a patch number.")
  public String version;

  @JsonPropertyDescription("The generation that this status describes.")
  public Long observedGeneration;

  @JsonPropertyDescription("Network resources that exist.")
  public AWSClusterStatus.NetworkStatus networkStatus;

  @JsonPropertyDescription("Availability zones for Machines, by name.")
  public Map<String, AWSClusterStatus.FailureDomainSpec> failureDomains;

  @JsonPropertyDescription("The bastion instance.")
  public Instance bastion;

  @JsonPropertyDescription("The OIDC provider in IAM.")
  public OIDCProvider oidcProvider;

  @JsonPropertyDescription("The installed add-ons.")
  public List<AddonState> addons;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  public static class OIDCProvider {
    @JsonPropertyDescription("ARN of the OIDC provider.")
    public String arn;

    @JsonPropertyDescription("Template of a trust policy for the IAM roles of ServiceAccounts.")
    public String trustPolicy;
  }

  public static class AddonState {
    @JsonPropertyDescription("Name of the add-on.")
    public String name;

    @JsonPropertyDescription("The installed version.")
    public String version;

    @JsonPropertyDescription("ARN of the add-on.")
    public String arn;

    @JsonPropertyDescription("IAM role of the add-on's service account.")
    public String serviceAccountRoleARN;

    @JsonPropertyDescription("State of the add-on, as reported by EKS.")
    public String status;

    @JsonPropertyDescription("Problems that EKS reports.")
    public List<AddonIssue> issues;
  }

  public static class AddonIssue {
    @JsonPropertyDescription("Description of the problem.")
    public String message;
  }
}
