package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** Desired state of one virtual machine. */
public class VSphereMachineSpec extends VirtualMachineCloneSpec {
  @JsonPropertyDescription(
      "Identifier of the virtual machine, vsphere:// and its BIOS UUID; set by the provider.")
  @Size(min = 1, max = 512)
  public String providerID;

  @JsonPropertyDescription(
      "How the virtual machine is powered off: hard powers it off immediately, soft requests a"
          + " guest shutdown and waits, and trySoft requests a guest shutdown and powers it off"
          + " after a timeout.")
  @Default("hard")
  @OneOf({"hard", "soft", "trySoft"})
  public String powerOffMode;

  @JsonPropertyDescription(
      "How long trySoft waits for the guest to shut down, in seconds. Default 300.")
  @Min(1)
  public Integer guestSoftPowerOffTimeoutSeconds;

  @JsonPropertyDescription("How the virtual machine is named.")
  public Naming naming;

  /** Name of the virtual machine. */
  @MinProperties(1)
  public static class Naming {
    @JsonPropertyDescription(
        "Template of the name, with the variable {{ .machine.name }}. The name is truncated to 63"
            + " characters.")
    @Size(min = 1, max = 1024)
    public String template;
  }
}
