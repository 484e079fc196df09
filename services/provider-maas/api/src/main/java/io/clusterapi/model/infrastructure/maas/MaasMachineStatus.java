package io.clusterapi.model.infrastructure.maas;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a machine of MAAS. */
public class MaasMachineStatus {
  @JsonPropertyDescription("The machine is deployed.")
  @Required
  @Default("false")
  public Boolean ready;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("State of the machine in MAAS.")
  public String machineState;

  @JsonPropertyDescription("Whether the machine is powered on.")
  public Boolean machinePowered;

  @JsonPropertyDescription("Host name of the machine in MAAS.")
  public String hostname;

  @JsonPropertyDescription("Whether the API server's DNS name points to this machine.")
  public Boolean dnsAttached;

  @JsonPropertyDescription("Addresses of the machine.")
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("Code of a failure that needs manual repair.")
  public String failureReason;

  @JsonPropertyDescription("Message of a failure that needs manual repair.")
  public String failureMessage;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @ListMap("type")
  public List<Condition> conditions;

  public static class Initialization {
    @JsonPropertyDescription("The machine has been provisioned; stays true.")
    public Boolean provisioned;
  }
}
