package io.clusterapi.model.controlplane;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.StatusVersion;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a control plane. */
@MinProperties(1)
public class KubeadmControlPlaneStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Initial provisioning milestones; once true, they stay true.")
  public Initialization initialization;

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

  @JsonPropertyDescription("Lowest Kubernetes version of all Machines.")
  @Size(min = 1, max = 256)
  public String version;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription("The latest remediation.")
  public LastRemediation lastRemediation;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public Deprecated deprecated;

  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("Whether the first Machine has been initialized.")
    public Boolean controlPlaneInitialized;
  }

  public static class LastRemediation {
    @JsonPropertyDescription("Name of the replaced Machine.")
    @Required
    @Size(min = 1, max = 253)
    public String machine;

    @JsonPropertyDescription("Time of the remediation.")
    @Required
    @Format("date-time")
    public String time;

    @JsonPropertyDescription("Number of this remediation in a series of retries.")
    @Required
    @Min(0)
    public Integer retryCount;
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

    @JsonPropertyDescription("Number of Machines that match the spec.")
    public Integer updatedReplicas;

    @JsonPropertyDescription("Number of Machines with condition Ready.")
    public Integer readyReplicas;

    @JsonPropertyDescription("Number of desired Machines that are not available yet.")
    public Integer unavailableReplicas;
  }
}
