package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a HelmReleaseProxy. */
public class HelmReleaseProxyStatus {

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription(
      "Status of the release: pending or failed until the last change is deployed.")
  public String status;

  @JsonPropertyDescription("Helm's number of the last deployed revision.")
  public Integer revision;

  @JsonPropertyDescription("Version of the chart in that revision.")
  public String version;

  @JsonPropertyDescription("Generation of the HelmChartProxy that the conditions describe.")
  public Long chartGeneration;
}
