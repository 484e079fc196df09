package io.clusterapi.model.infrastructure.docker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Endpoint and backend of a workload cluster in containers. */
public class DevClusterSpec {
  @JsonPropertyDescription("Address of the API server; set by the provider when absent.")
  public APIEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription("Backend that runs the cluster.")
  @Required
  public Backend backend;

  public static class Backend {
    @JsonPropertyDescription("The cluster runs in containers of Docker or Podman.")
    public Docker docker;

    @JsonPropertyDescription("The cluster is simulated in memory; not supported.")
    public InMemory inMemory;
  }

  public static class Docker {
    @JsonPropertyDescription(
        "Failure domains across which Machines are spread. All containers run on one engine.")
    @Size(min = 1, max = 100)
    @ListMap("name")
    public List<FailureDomain> failureDomains;

    @JsonPropertyDescription("The load balancer in front of the API servers.")
    public LoadBalancer loadBalancer;
  }

  public static class LoadBalancer {
    @JsonPropertyDescription("Repository of the haproxy image. Defaults to kindest.")
    public String imageRepository;

    @JsonPropertyDescription("Tag of the haproxy image.")
    public String imageTag;

    @JsonPropertyDescription("ConfigMap with a template of HAProxy's configuration; not supported.")
    public TemplateReference customHAProxyConfigTemplateRef;
  }

  public static class TemplateReference {
    @JsonPropertyDescription("Name of the ConfigMap.")
    public String name;
  }

  // Without an annotation, Jackson refuses to write a class that has no fields.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class InMemory {}
}
