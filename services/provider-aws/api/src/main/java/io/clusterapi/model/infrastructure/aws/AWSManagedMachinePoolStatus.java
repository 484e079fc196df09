package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of an EKS node group. */
public class AWSManagedMachinePoolStatus {
  @JsonPropertyDescription("EKS has created the node group.")
  public Boolean ready;

  @JsonPropertyDescription("Number of instances.")
  public Integer replicas;

  @JsonPropertyDescription("ID of the launch template.")
  public String launchTemplateID;

  @JsonPropertyDescription("The latest version of the launch template.")
  public String launchTemplateVersion;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;
}
