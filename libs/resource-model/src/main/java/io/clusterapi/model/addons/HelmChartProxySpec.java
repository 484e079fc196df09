package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** A chart, its values, and the workload clusters that get it. */
public class HelmChartProxySpec {

  @JsonPropertyDescription("Selects Clusters of this namespace. An empty selector selects all.")
  @Required
  public LabelSelector clusterSelector;

  @JsonPropertyDescription(
      "URL of the chart repository, or oci:// and the registry path without the chart name.")
  @Required
  @Size(min = 1, max = 1024)
  public String repoURL;

  @JsonPropertyDescription("Name of the chart in the repository.")
  @Required
  @Size(min = 1, max = 253)
  public String chartName;

  @JsonPropertyDescription(
      "Version of the chart, or a version range, which is resolved only once. Default: the newest.")
  @Size(max = 128)
  public String version;

  @JsonPropertyDescription("Name of the release. Default: the name of this object.")
  @Size(max = 53)
  public String releaseName;

  @JsonPropertyDescription("Namespace of the release in the workload cluster. Default: default.")
  @Size(max = 63)
  public String namespace;

  @JsonPropertyDescription(
      "Helm values in YAML, as a Go template that can use .Cluster, .ControlPlane and"
          + " .InfraCluster.")
  @Size(max = 262144)
  public String valuesTemplate;

  @JsonPropertyDescription(
      "Secrets with further values in YAML. Each overrides the values before it.")
  @Size(max = 16)
  public List<ValuesSource> valuesFrom;

  @JsonPropertyDescription(
      "With InstallOnce, the release is never upgraded or uninstalled. Default Continuous."
          + " Immutable.")
  @OneOf({"", "Continuous", "InstallOnce"})
  public String reconcileStrategy;

  @JsonPropertyDescription("Options for Helm.")
  public HelmOptions options;

  @JsonPropertyDescription("Credentials for the repository or registry.")
  public Credentials credentials;

  @JsonPropertyDescription("How the TLS certificate of the repository or registry is verified.")
  public TlsConfig tlsConfig;

  public static class ValuesSource {

    @JsonPropertyDescription("Name of a Secret in this namespace.")
    @Required
    @Size(min = 1, max = 253)
    public String secretName;

    @JsonPropertyDescription("Key in the Secret. Default values.yaml.")
    @Size(min = 1, max = 253)
    public String key;
  }

  public static class Credentials {

    @JsonPropertyDescription("Secret with a Docker configuration.")
    @Required
    public SecretName secret;

    @JsonPropertyDescription("Key in the Secret. Default config.json.")
    @Size(max = 253)
    public String key;
  }

  public static class TlsConfig {

    @JsonPropertyDescription("Secret with the trusted certificates in its key ca.crt.")
    public SecretName caSecret;

    @JsonPropertyDescription("Skips TLS certificate verification for the repository's own host.")
    public Boolean insecureSkipTLSVerify;
  }

  public static class SecretName {

    @JsonPropertyDescription("Name of the Secret.")
    @Required
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Must be empty, or the namespace of this object.")
    @Size(max = 63)
    public String namespace;
  }
}
