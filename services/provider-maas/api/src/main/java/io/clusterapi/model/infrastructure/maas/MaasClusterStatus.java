package io.clusterapi.model.infrastructure.maas;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of the infrastructure of a cluster. */
public class MaasClusterStatus {
  @JsonPropertyDescription("The infrastructure is provisioned.")
  @Required
  @Default("false")
  public Boolean ready;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("Network resources that exist.")
  public Network network;

  @JsonPropertyDescription("Availability zones for Machines.")
  public List<FailureDomain> failureDomains;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @ListMap("type")
  public List<Condition> conditions;

  public static class Initialization {
    @JsonPropertyDescription("The infrastructure has been provisioned; stays true.")
    public Boolean provisioned;
  }

  public static class Network {
    @JsonPropertyDescription("DNS name of the API server in MAAS.")
    public String dnsName;
  }
}
