package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a HelmChartProxy. */
public class HelmChartProxyStatus {

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription("The first 1,000 Clusters that have a release of this chart.")
  public List<HelmReleaseProxySpec.ClusterName> matchingClusters;

  @JsonPropertyDescription("Version of the chart that all selected Clusters get.")
  public String resolvedVersion;

  @JsonPropertyDescription("Fingerprint of the repoURL, chartName and version that were resolved.")
  public String resolvedFor;
}
