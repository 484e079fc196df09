package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a cluster's network and load balancer. */
public class DevClusterStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("Failure domains, as the spec declares them.")
  @ListMap("name")
  public List<FailureDomain> failureDomains;

  @JsonPropertyDescription(
      "The load balancer's port on the engine's host; set if the services cannot reach the endpoint.")
  public APIEndpoint publishedEndpoint;

  public static class Initialization {
    @JsonPropertyDescription("The cluster's infrastructure has been provisioned; stays true.")
    public Boolean provisioned;
  }
}
