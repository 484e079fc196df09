package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.DeprecatedFailure;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a virtual machine that hosts a Node. */
@MinProperties(1)
public class VSphereMachineStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("Addresses of the virtual machine.")
  @Size(max = 128)
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("State of the virtual machine's network devices.")
  @Size(max = 128)
  public List<VSphereNetworkStatus> network;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public DeprecatedFailure deprecated;

  /** Steps of the first provisioning. */
  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("The infrastructure has been provisioned.")
    public Boolean provisioned;
  }
}
