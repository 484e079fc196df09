package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.DeprecatedConditions;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of the infrastructure of a cluster. */
@MinProperties(1)
public class VSphereClusterStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Progress of the initial provisioning. Once true, a field stays true.")
  public Initialization initialization;

  @JsonPropertyDescription("Deployment zones for Machines.")
  @Size(min = 1, max = 100)
  @ListMap("name")
  public List<FailureDomain> failureDomains;

  @JsonPropertyDescription("API version of the vCenter.")
  @Size(min = 1, max = 256)
  public String vCenterVersion;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public DeprecatedConditions deprecated;

  /** Steps of the first provisioning. */
  @MinProperties(1)
  public static class Initialization {
    @JsonPropertyDescription("The infrastructure has been provisioned.")
    public Boolean provisioned;
  }
}
