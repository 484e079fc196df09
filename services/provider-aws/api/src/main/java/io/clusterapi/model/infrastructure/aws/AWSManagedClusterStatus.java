package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;
import java.util.Map;

/** Observed state of an AWSManagedCluster. */
public class AWSManagedClusterStatus {
  @JsonPropertyDescription("True as soon as a Cluster refers to the object.")
  public Boolean ready;

  @JsonPropertyDescription("Availability zones for Machines, by name.")
  public Map<String, AWSClusterStatus.FailureDomainSpec> failureDomains;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;
}
