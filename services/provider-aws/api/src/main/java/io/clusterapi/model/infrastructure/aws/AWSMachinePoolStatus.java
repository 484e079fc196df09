package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of an Auto Scaling group. */
public class AWSMachinePoolStatus {
  @JsonPropertyDescription("The Auto Scaling group exists.")
  public Boolean ready;

  @JsonPropertyDescription("Number of instances.")
  public Integer replicas;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("The instances of the Auto Scaling group.")
  public List<InstanceStatus> instances;

  @JsonPropertyDescription("ID of the launch template.")
  public String launchTemplateID;

  @JsonPropertyDescription("The version of the launch template that new instances get.")
  public String launchTemplateVersion;

  public static class InstanceStatus {
    @JsonPropertyDescription("ID of the instance.")
    public String instanceID;

    @JsonPropertyDescription("Kubernetes version with which the instance was launched.")
    public String version;
  }
}
