package io.clusterapi.aws;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code capi.aws.*}: addresses and identities of AWS. */
@ConfigMapping(prefix = "capi.aws")
public interface AwsSettingsMapping {
  /** Address of all AWS services, for example of the simulator; AWS' own when absent. */
  Optional<URI> endpoint();

  /** Address of EC2 alone. */
  @WithName("ec2.endpoint")
  Optional<URI> ec2Endpoint();

  /** Address of Elastic Load Balancing alone. */
  @WithName("elasticloadbalancing.endpoint")
  Optional<URI> loadBalancingEndpoint();

  /** Address of Secrets Manager alone. */
  @WithName("secretsmanager.endpoint")
  Optional<URI> secretsManagerEndpoint();

  /** Address of Systems Manager alone. */
  @WithName("ssm.endpoint")
  Optional<URI> systemsManagerEndpoint();

  /** Address of the Security Token Service alone. */
  @WithName("sts.endpoint")
  Optional<URI> tokensEndpoint();

  /** Namespace of the Secrets of AWSClusterStaticIdentities. */
  @WithName("identity-namespace")
  @WithDefault("capa-system")
  String identityNamespace();

  /** The IAM policies that roleAdditionalPolicies may name. Without any, no role is made. */
  @WithName("role-policies")
  Optional<List<String>> rolePolicies();

  /** Time after which the outcome of an unanswered call counts as unknown. */
  @WithName("call-timeout")
  @WithDefault("30S")
  Duration callTimeout();
}
