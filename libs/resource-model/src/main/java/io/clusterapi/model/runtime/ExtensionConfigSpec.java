package io.clusterapi.model.runtime;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;

/** Where an extension answers, and for which namespaces. */
public class ExtensionConfigSpec {
  @JsonPropertyDescription("How the extension is reached.")
  @Required
  public ClientConfig clientConfig;

  @JsonPropertyDescription(
      "Selects the namespaces whose Clusters and ClusterClasses the extension serves. Default all.")
  public LabelSelector namespaceSelector;

  @JsonPropertyDescription("Values that every call passes to the extension.")
  public Map<String, String> settings;

  @MinProperties(1)
  public static class ClientConfig {
    @JsonPropertyDescription(
        "URL of the extension, beginning with https://. Mutually exclusive with service.")
    @Size(min = 1, max = 512)
    public String url;

    @JsonPropertyDescription(
        "The extension's Service in the host cluster. Mutually exclusive with url.")
    public Service service;

    @JsonPropertyDescription(
        "CA certificates that verify the extension, as base64-encoded PEM. Defaults to the Java"
            + " trust store.")
    @Size(min = 1, max = 51200)
    @Format("byte")
    public String caBundle;
  }

  public static class Service {
    @JsonPropertyDescription("Namespace of the Service.")
    @Required
    @Size(min = 1, max = 63)
    public String namespace;

    @JsonPropertyDescription("Name of the Service.")
    @Required
    @Size(min = 1, max = 63)
    public String name;

    @JsonPropertyDescription("Path prefix of every call.")
    @Size(min = 1, max = 512)
    public String path;

    @JsonPropertyDescription("Port of the Service. Default 443.")
    public Integer port;
  }
}
