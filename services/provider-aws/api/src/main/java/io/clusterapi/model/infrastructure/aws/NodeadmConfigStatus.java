package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of a NodeadmConfig. */
public class NodeadmConfigStatus {
  @JsonPropertyDescription("The bootstrap data exists.")
  public Boolean ready;

  @JsonPropertyDescription("Initialization status, as defined by the Cluster API v1beta2 contract.")
  public Initialization initialization;

  @JsonPropertyDescription("Secret with the bootstrap data.")
  public String dataSecretName;

  @JsonPropertyDescription("The generation that this status describes.")
  public Long observedGeneration;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  public static class Initialization {
    @JsonPropertyDescription("The bootstrap data exists.")
    public Boolean dataSecretCreated;
  }
}
