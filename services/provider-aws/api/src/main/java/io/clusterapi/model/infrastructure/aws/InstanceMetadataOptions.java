package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Access to the instance metadata service. */
public class InstanceMetadataOptions {
  @JsonPropertyDescription("Whether the instance metadata service is enabled.")
  @Default("enabled")
  @OneOf({"enabled", "disabled"})
  public String httpEndpoint;

  @JsonPropertyDescription("Whether the metadata service is reachable over IPv6.")
  @Default("disabled")
  @OneOf({"enabled", "disabled"})
  public String httpProtocolIpv6;

  @JsonPropertyDescription("Hop limit for responses of the metadata service, 1 to 64.")
  @Default("1")
  @Min(1)
  @Max(64)
  public Long httpPutResponseHopLimit;

  @JsonPropertyDescription("Whether a session token is required.")
  @Default("optional")
  @OneOf({"optional", "required"})
  public String httpTokens;

  @JsonPropertyDescription("Whether the metadata service exposes the instance's tags.")
  @Default("disabled")
  @OneOf({"enabled", "disabled"})
  public String instanceMetadataTags;
}
