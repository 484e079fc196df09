package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectReference;
import java.util.List;

/** Observed state of a MachinePool. */
@MinProperties(1)
public class MachinePoolStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Initial provisioning milestones; once true, they stay true.")
  public Initialization initialization;

  @JsonPropertyDescription("The Nodes of the Machines.")
  @Size(max = 10000)
  public List<ObjectReference> nodeRefs;

  @JsonPropertyDescription("Selects the pool's Machines, for the scale subresource.")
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

  @JsonPropertyDescription("Pending, Provisioning, ScalingUp, ScalingDown, Running or Deleting.")
  public String phase;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public Deprecated deprecated;

  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("The scaling group exists in the cloud.")
    public Boolean infrastructureProvisioned;

    @JsonPropertyDescription("The bootstrap data exists.")
    public Boolean bootstrapDataSecretCreated;
  }

  public static class Deprecated {
    @JsonPropertyDescription("Status in the form of v1beta1.")
    public V1Beta1 v1beta1;
  }

  public static class V1Beta1 {
    @JsonPropertyDescription("Conditions of the object, one for each type.")
    public List<V1Beta1Condition> conditions;

    @JsonPropertyDescription("Code of a failure that needs manual repair.")
    public String failureReason;

    @JsonPropertyDescription("Message of a failure that needs manual repair.")
    @Size(min = 1, max = 10240)
    public String failureMessage;

    @JsonPropertyDescription("Number of Machines with condition Ready.")
    public Integer readyReplicas;

    @JsonPropertyDescription("Number of Machines with condition Available.")
    public Integer availableReplicas;

    @JsonPropertyDescription("Number of Machines without condition Available.")
    public Integer unavailableReplicas;
  }
}
