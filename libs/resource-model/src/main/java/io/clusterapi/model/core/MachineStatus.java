package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import java.util.List;

/** Observed state of a Machine. */
@MinProperties(1)
public class MachineStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Initial provisioning milestones; once true, they stay true.")
  public Initialization initialization;

  @JsonPropertyDescription("The Node of the instance.")
  public NodeReference nodeRef;

  @JsonPropertyDescription("System information from the Node.")
  public NodeSystemInfo nodeInfo;

  @JsonPropertyDescription("Time of the last change of phase.")
  @Format("date-time")
  public String lastUpdated;

  @JsonPropertyDescription("Addresses of the instance.")
  @Size(max = 256)
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("Failure domain of the instance.")
  @Size(min = 1, max = 256)
  public String failureDomain;

  @JsonPropertyDescription(
      "Phase of the Machine, for display. Programs should read the conditions.")
  @OneOf({
    "Pending",
    "Provisioning",
    "Provisioned",
    "Running",
    "Updating",
    "Deleting",
    "Deleted",
    "Failed",
    "Unknown"
  })
  public String phase;

  @JsonPropertyDescription("Expiry of the instance's API server certificate; control plane only.")
  @Format("date-time")
  public String certificatesExpiryDate;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription("Progress of the deletion.")
  public Deletion deletion;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public DeprecatedFailure deprecated;

  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("The instance exists.")
    public Boolean infrastructureProvisioned;

    @JsonPropertyDescription("The bootstrap data exists.")
    public Boolean bootstrapDataSecretCreated;
  }

  public static class NodeReference {
    @JsonPropertyDescription("Name of the Node.")
    @Required
    @Size(min = 1, max = 253)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
    public String name;
  }

  public static class Deletion {
    @JsonPropertyDescription("Start of the drain, from which its timeout counts.")
    @Format("date-time")
    public String nodeDrainStartTime;

    @JsonPropertyDescription("Start of the wait for volumes, from which its timeout counts.")
    @Format("date-time")
    public String waitForNodeVolumeDetachStartTime;

    @JsonPropertyDescription("Start of the wait for pre-drain hooks.")
    @Format("date-time")
    public String waitForPreDrainHookStartTime;

    @JsonPropertyDescription("Start of the wait for pre-terminate hooks.")
    @Format("date-time")
    public String waitForPreTerminateHookStartTime;

    @JsonPropertyDescription("Start of the deletion of the Node, from which its timeout counts.")
    @Format("date-time")
    public String nodeDeletionStartTime;
  }
}
