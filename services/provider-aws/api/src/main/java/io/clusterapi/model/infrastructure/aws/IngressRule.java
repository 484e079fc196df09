package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** A rule of a security group. */
public class IngressRule {
  @JsonPropertyDescription("Purpose of the rule.")
  @Required
  public String description;

  @JsonPropertyDescription("Protocol.")
  @Required
  @OneOf({"-1", "4", "tcp", "udp", "icmp", "58", "50"})
  public String protocol;

  @JsonPropertyDescription("First port of the range.")
  @Required
  public Long fromPort;

  @JsonPropertyDescription("Last port of the range.")
  @Required
  public Long toPort;

  @JsonPropertyDescription("IPv4 ranges that the rule allows.")
  public List<String> cidrBlocks;

  @JsonPropertyDescription("IPv6 ranges that the rule allows.")
  public List<String> ipv6CidrBlocks;

  @JsonPropertyDescription("Security groups that the rule allows. Cannot be set with CIDR blocks.")
  public List<String> sourceSecurityGroupIds;

  @JsonPropertyDescription(
      "Roles of security groups that the rule allows. Cannot be set with CIDR blocks.")
  public List<
          @OneOf({"bastion", "node", "controlplane", "apiserver-lb", "lb", "node-eks-additional"})
          String>
      sourceSecurityGroupRoles;

  @JsonPropertyDescription("Whether the rule allows the addresses of the NAT gateways.")
  public Boolean natGatewaysIPsSource;
}
