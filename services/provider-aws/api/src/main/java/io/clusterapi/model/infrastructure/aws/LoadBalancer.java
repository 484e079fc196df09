package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** An existing load balancer. */
public class LoadBalancer {
  @JsonPropertyDescription("ARN; classic load balancers have none.")
  public String arn;

  @JsonPropertyDescription("Name.")
  public String name;

  @JsonPropertyDescription("DNS name.")
  public String dnsName;

  @JsonPropertyDescription("Whether the load balancer is internet-facing or internal.")
  public String scheme;

  @JsonPropertyDescription("Availability zones of the load balancer.")
  public List<String> availabilityZones;

  @JsonPropertyDescription("Subnets of the load balancer.")
  public List<String> subnetIds;

  @JsonPropertyDescription("Security groups of the load balancer.")
  public List<String> securityGroupIds;

  @JsonPropertyDescription("Listeners of a classic load balancer.")
  public List<ClassicELBListener> listeners;

  @JsonPropertyDescription("Health check of a classic load balancer.")
  public ClassicELBHealthCheck healthChecks;

  @JsonPropertyDescription("Attributes of a classic load balancer.")
  public ClassicELBAttributes attributes;

  @JsonPropertyDescription("Tags by key.")
  public Map<String, String> tags;

  @JsonPropertyDescription("Listeners.")
  public List<Listener> elbListeners;

  @JsonPropertyDescription("Attributes by key.")
  public Map<String, String> elbAttributes;

  @JsonPropertyDescription("Type of load balancer.")
  @OneOf({"classic", "elb", "alb", "nlb"})
  public String loadBalancerType;

  @JsonPropertyDescription("Address family for clients.")
  @OneOf({"ipv4", "dualstack", "dualstack-without-public-ipv4"})
  public String loadBalancerIPAddressType;

  public static class ClassicELBAttributes {
    @JsonPropertyDescription("Nanoseconds after which an idle connection is closed.")
    public Long idleTimeout;

    @JsonPropertyDescription("Whether the load balancer forwards to targets in all zones.")
    public Boolean crossZoneLoadBalancing;
  }

  public static class ClassicELBListener {
    @JsonPropertyDescription("Protocol.")
    @Required
    public String protocol;

    @JsonPropertyDescription("Port.")
    @Required
    public Long port;

    @JsonPropertyDescription("Protocol used to connect to the instance.")
    @Required
    public String instanceProtocol;

    @JsonPropertyDescription("Port of the instance.")
    @Required
    public Long instancePort;
  }

  public static class ClassicELBHealthCheck {
    @JsonPropertyDescription("Target of the check, protocol:port[/path].")
    @Required
    public String target;

    @JsonPropertyDescription("Nanoseconds between health checks.")
    @Required
    public Long interval;

    @JsonPropertyDescription("Timeout of a health check, in nanoseconds.")
    @Required
    public Long timeout;

    @JsonPropertyDescription("Consecutive successful checks that make an instance healthy.")
    @Required
    public Long healthyThreshold;

    @JsonPropertyDescription("Consecutive failed checks that make an instance unhealthy.")
    @Required
    public Long unhealthyThreshold;
  }

  public static class Listener {
    @JsonPropertyDescription("Protocol.")
    @Required
    public String protocol;

    @JsonPropertyDescription("Port.")
    @Required
    public Long port;

    @JsonPropertyDescription("Target group of the listener.")
    @Required
    public TargetGroupSpec targetGroup;
  }

  public static class TargetGroupSpec {
    @JsonPropertyDescription("Name of the target group.")
    @Required
    @Size(max = 32)
    public String name;

    @JsonPropertyDescription("Port.")
    @Required
    public Long port;

    @JsonPropertyDescription("Protocol.")
    @Required
    @OneOf({"tcp", "tls", "udp", "TCP", "TLS", "UDP"})
    public String protocol;

    @JsonPropertyDescription("VPC of the targets.")
    @Required
    public String vpcId;

    @JsonPropertyDescription("Health check of the targets.")
    public TargetGroupHealthCheck targetGroupHealthCheck;

    @JsonPropertyDescription("Address family of the targets.")
    public String ipType;
  }

  public static class TargetGroupHealthCheck {
    @JsonPropertyDescription("Protocol.")
    public String protocol;

    @JsonPropertyDescription("Path of an HTTP check.")
    public String path;

    @JsonPropertyDescription("Port.")
    public String port;

    @JsonPropertyDescription("Seconds between health checks.")
    public Long intervalSeconds;

    @JsonPropertyDescription("Timeout of a health check, in seconds.")
    public Long timeoutSeconds;

    @JsonPropertyDescription("Consecutive successful checks that make a target healthy.")
    public Long thresholdCount;

    @JsonPropertyDescription("Consecutive failed checks that make a target unhealthy.")
    public Long unhealthyThresholdCount;
  }
}
