package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a machine's container. */
public class DevMachineStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("Addresses of the container.")
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("The failure domain that the Machine asked for.")
  @Size(min = 1, max = 256)
  public String failureDomain;

  public static class Initialization {
    @JsonPropertyDescription("The container has been started; stays true.")
    public Boolean provisioned;
  }
}
