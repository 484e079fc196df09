package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** A Fargate profile. Only its tags can change. */
public class AWSFargateProfileSpec {
  @JsonPropertyDescription("Name of the Cluster.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Name in EKS. Default: the namespace and the name, joined by _.")
  @Size(max = 100)
  public String profileName;

  @JsonPropertyDescription(
      "Private subnets for the Pods. Default: all private subnets of the cluster.")
  @Size(max = 100)
  public List<String> subnetIDs;

  @JsonPropertyDescription("Tags of the profile, in addition to those of the control plane.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription(
      "Name of the existing IAM Pod execution role. Default:"
          + " eks-fargate.cluster-api-provider-aws.sigs.k8s.io.")
  public String roleName;

  @JsonPropertyDescription("A Pod that matches any of these selectors runs on Fargate.")
  @Size(max = 5)
  public List<Selector> selectors;

  public static class Selector {
    @JsonPropertyDescription("Labels that the Pod must have.")
    public Map<String, String> labels;

    @JsonPropertyDescription("Namespace of the Pod; may contain * and ?.")
    public String namespace;
  }
}
