package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A load balancer of the API server. */
public class AWSLoadBalancerSpec {
  @JsonPropertyDescription(
      "Name of the load balancer; derived from the cluster's name when absent. Immutable.")
  @Size(max = 32)
  @Pattern("^[A-Za-z0-9]([A-Za-z0-9]{0,31}|[-A-Za-z0-9]{0,30}[A-Za-z0-9])$")
  public String name;

  @JsonPropertyDescription("Whether the load balancer is internet-facing or internal. Immutable.")
  @Default("internet-facing")
  @OneOf({"internet-facing", "internal"})
  public String scheme;

  @JsonPropertyDescription(
      "Whether each node of the load balancer forwards to targets in all zones.")
  public Boolean crossZoneLoadBalancing;

  @JsonPropertyDescription("IDs or names of the load balancer's subnets.")
  public List<String> subnets;

  @JsonPropertyDescription("Protocol of the health check. Immutable for network load balancers.")
  @OneOf({"TCP", "SSL", "HTTP", "HTTPS", "TLS", "UDP"})
  public String healthCheckProtocol;

  @JsonPropertyDescription("Health check of the targets.")
  public HealthCheck healthCheck;

  @JsonPropertyDescription("IDs of additional security groups.")
  public List<String> additionalSecurityGroups;

  @JsonPropertyDescription("Additional listeners. Not supported for classic load balancers.")
  @ListMap("port")
  public List<AdditionalListener> additionalListeners;

  @JsonPropertyDescription("Rules of the load balancer's security group.")
  public List<IngressRule> ingressRules;

  @JsonPropertyDescription("Type of the load balancer; disabled creates none.")
  @Default("classic")
  @OneOf({"classic", "elb", "alb", "nlb", "disabled"})
  public String loadBalancerType;

  @JsonPropertyDescription(
      "Whether control plane nodes reach the endpoint through the load balancer instead of"
          + " locally.")
  public Boolean disableHostsRewrite;

  @JsonPropertyDescription("Whether targets see the client's address.")
  public Boolean preserveClientIP;

  @JsonPropertyDescription("Address family of the targets.")
  @OneOf({"ipv4", "ipv6"})
  public String targetGroupIPType;

  @JsonPropertyDescription(
      "Whether the load balancer's DNS name must resolve before the cluster is ready.")
  @OneOf({"None", "Enabled"})
  public String dnsResolutionCheck;

  public static class AdditionalListener {
    @JsonPropertyDescription("Port.")
    @Required
    @Min(1)
    @Max(65535)
    public Long port;

    @JsonPropertyDescription("Protocol.")
    @Default("TCP")
    @OneOf("TCP")
    public String protocol;

    @JsonPropertyDescription("Health check of the targets.")
    public AdditionalHealthCheck healthCheck;

    @JsonPropertyDescription("Address family of the targets.")
    @OneOf({"ipv4", "ipv6"})
    public String targetGroupIPType;
  }

  public static class HealthCheck {
    @JsonPropertyDescription("Seconds between health checks.")
    @Min(5)
    @Max(300)
    public Long intervalSeconds;

    @JsonPropertyDescription("Timeout of a health check, in seconds.")
    @Min(2)
    @Max(120)
    public Long timeoutSeconds;

    @JsonPropertyDescription("Consecutive successful checks that make a target healthy.")
    @Min(2)
    @Max(10)
    public Long thresholdCount;

    @JsonPropertyDescription("Consecutive failed checks that make a target unhealthy.")
    @Min(2)
    @Max(10)
    public Long unhealthyThresholdCount;
  }

  public static class AdditionalHealthCheck {
    @JsonPropertyDescription("Protocol.")
    @OneOf({"TCP", "HTTP", "HTTPS"})
    public String protocol;

    @JsonPropertyDescription("Port.")
    public String port;

    @JsonPropertyDescription("Path of an HTTP check.")
    public String path;

    @JsonPropertyDescription("Seconds between health checks.")
    @Min(5)
    @Max(300)
    public Long intervalSeconds;

    @JsonPropertyDescription("Timeout of a health check, in seconds.")
    @Min(2)
    @Max(120)
    public Long timeoutSeconds;

    @JsonPropertyDescription("Consecutive successful checks that make a target healthy.")
    @Min(2)
    @Max(10)
    public Long thresholdCount;

    @JsonPropertyDescription("Consecutive failed checks that make a target unhealthy.")
    @Min(2)
    @Max(10)
    public Long unhealthyThresholdCount;
  }
}
