package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a pool's containers. */
public class DevMachinePoolStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("The provider has begun to run the pool; stays true.")
  public Boolean ready;

  @JsonPropertyDescription("Number of containers.")
  public Integer replicas;
}
