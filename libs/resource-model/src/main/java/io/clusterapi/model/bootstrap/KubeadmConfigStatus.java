package io.clusterapi.model.bootstrap;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a KubeadmConfig. */
@MinProperties(1)
public class KubeadmConfigStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Initial provisioning milestones; once true, they stay true.")
  public Initialization initialization;

  @JsonPropertyDescription("Secret with the bootstrap data.")
  @Size(min = 1, max = 253)
  public String dataSecretName;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public Deprecated deprecated;

  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("The bootstrap data exists.")
    public Boolean dataSecretCreated;
  }

  public static class Deprecated {
    @JsonPropertyDescription("Status in the form of v1beta1.")
    public V1Beta1 v1beta1;
  }

  public static class V1Beta1 {
    @JsonPropertyDescription("Conditions of the object, one for each type.")
    public List<V1Beta1Condition> conditions;

    @JsonPropertyDescription("Code of a failure that needs manual repair.")
    @Size(min = 1, max = 256)
    public String failureReason;

    @JsonPropertyDescription("Message of a failure that needs manual repair.")
    @Size(min = 1, max = 10240)
    public String failureMessage;
  }
}
