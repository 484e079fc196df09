package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.DeprecatedFailure;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a virtual machine. */
@MinProperties(1)
public class VSphereVMStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("ESXi host of the virtual machine.")
  @Size(min = 1, max = 1024)
  public String host;

  @JsonPropertyDescription("Whether the virtual machine runs and has its addresses.")
  public Boolean ready;

  @JsonPropertyDescription("Addresses of the virtual machine.")
  @Size(max = 128)
  public List<@Size(min = 1, max = 39) String> addresses;

  @JsonPropertyDescription("Kind of clone.")
  @OneOf({"fullClone", "linkedClone"})
  public String cloneMode;

  @JsonPropertyDescription("Snapshot on which the clone is based.")
  @Size(min = 1, max = 1024)
  public String snapshot;

  @JsonPropertyDescription("Earliest time at which a failed task is retried.")
  @Format("date-time")
  public String retryAfter;

  @JsonPropertyDescription("Task in progress.")
  @Size(min = 1, max = 2048)
  public String taskRef;

  @JsonPropertyDescription("State of the virtual machine's network devices.")
  @Size(max = 128)
  public List<VSphereNetworkStatus> network;

  @JsonPropertyDescription(
      "Cluster module that keeps the machine on a different ESXi host from its peers.")
  @Size(max = 2048)
  public String moduleUUID;

  @JsonPropertyDescription("Managed object reference.")
  @Size(min = 1, max = 2048)
  public String vmRef;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public DeprecatedFailure deprecated;
}
