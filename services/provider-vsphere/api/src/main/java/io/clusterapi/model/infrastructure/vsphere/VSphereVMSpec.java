package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Desired state of one virtual machine. */
public class VSphereVMSpec extends VirtualMachineCloneSpec {
  @JsonPropertyDescription("Secret with the bootstrap data.")
  public BootstrapReference bootstrapRef;

  @JsonPropertyDescription("BIOS UUID; set by the provider.")
  @Size(min = 1, max = 1024)
  public String biosUUID;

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

  /** A Secret. */
  public static class BootstrapReference {
    @JsonPropertyDescription("Name of the Secret.")
    @Required
    @Size(min = 1, max = 253)
    public String name;
  }
}
