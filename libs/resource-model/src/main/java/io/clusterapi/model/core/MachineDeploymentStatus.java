package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a MachineDeployment. */
@MinProperties(1)
public class MachineDeploymentStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription("The selector as a string, for the scale subresource.")
  @Size(min = 1, max = 4096)
  public String selector;

  @JsonPropertyDescription("Number of Machines.")
  public Integer replicas;

  @JsonPropertyDescription("Number of Machines with condition Ready.")
  public Integer readyReplicas;

  @JsonPropertyDescription("Number of Machines with condition Available.")
  public Integer availableReplicas;

  @JsonPropertyDescription("Number of Machines with condition UpToDate.")
  public Integer upToDateReplicas;

  @JsonPropertyDescription("Kubernetes versions in use, with the number of Machines for each.")
  @Size(min = 1, max = 100)
  @ListMap("version")
  public List<StatusVersion> versions;

  @JsonPropertyDescription(
      "Phase of the MachineDeployment, for display. Programs should read the conditions.")
  @OneOf({"ScalingUp", "ScalingDown", "Running", "Failed", "Unknown"})
  public String phase;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public Deprecated deprecated;

  public static class Deprecated {
    @JsonPropertyDescription("Status in the form of v1beta1.")
    public V1Beta1 v1beta1;
  }

  public static class V1Beta1 {
    @JsonPropertyDescription("Conditions of the object, one for each type.")
    public List<V1Beta1Condition> conditions;

    @JsonPropertyDescription("Number of Machines that match the template.")
    public Integer updatedReplicas;

    @JsonPropertyDescription("Number of Machines with condition Ready.")
    public Integer readyReplicas;

    @JsonPropertyDescription("Number of Machines with condition Available.")
    public Integer availableReplicas;

    @JsonPropertyDescription("Number of desired Machines that are not available yet.")
    public Integer unavailableReplicas;
  }
}
