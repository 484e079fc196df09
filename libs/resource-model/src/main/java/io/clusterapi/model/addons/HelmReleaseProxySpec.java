package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.Groups;
import io.fabric8.generator.annotation.Required;

/** The release that a cluster shall have. It shows no values, since they may be secret. */
public class HelmReleaseProxySpec {

  @JsonPropertyDescription("The Cluster of the release.")
  @Required
  public ClusterName clusterRef;

  @JsonPropertyDescription("URL of the repository or registry.")
  @Required
  public String repoURL;

  @JsonPropertyDescription("Name of the chart.")
  @Required
  public String chartName;

  @JsonPropertyDescription("Resolved version of the chart.")
  public String version;

  @JsonPropertyDescription("Name of the release.")
  public String releaseName;

  @JsonPropertyDescription("Namespace of the release in the workload cluster.")
  public String namespace;

  @JsonPropertyDescription("Strategy of the HelmChartProxy.")
  public String reconcileStrategy;

  public static class ClusterName {

    @JsonPropertyDescription("API version of the Cluster.")
    public String apiVersion;

    @JsonPropertyDescription("Always Cluster.")
    public String kind;

    @JsonPropertyDescription("Namespace of the Cluster.")
    public String namespace;

    @JsonPropertyDescription("Name of the Cluster.")
    @Required
    public String name;

    public static ClusterName of(String namespace, String name) {
      ClusterName cluster = new ClusterName();
      cluster.apiVersion = Groups.CLUSTER + "/" + Groups.V1BETA2;
      cluster.kind = "Cluster";
      cluster.namespace = namespace;
      cluster.name = name;
      return cluster;
    }
  }
}
