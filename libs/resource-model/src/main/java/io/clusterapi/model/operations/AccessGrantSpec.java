package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Who gets which role in which Cluster. It cannot be changed. */
public class AccessGrantSpec {
  public static final int DEFAULT_SECONDS = 3600;
  public static final int MIN_SECONDS = 60;
  public static final int MAX_SECONDS = 43200;

  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription(
      "User name of the creator, set by the gateway. In the workload cluster, the user is"
          + " capi:NAME.")
  @Required
  @Size(min = 1, max = 256)
  public String user;

  @JsonPropertyDescription(
      "view, edit, admin, or a custom role. In the workload cluster, the user is in the group"
          + " capi:role:ROLE.")
  @Required
  @Size(min = 1, max = 40)
  @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
  public String role;

  @JsonPropertyDescription(
      "The user's public key as PEM: RSA of 2048 bits or more, P-256 or P-384.")
  @Required
  public String publicKey;

  @JsonPropertyDescription(
      "Lifetime of the certificate in seconds, from the grant's creation."
          + " The setting capi.access.max-lifetime limits it. Default: that limit, up to 3600.")
  @Min(MIN_SECONDS)
  @Max(MAX_SECONDS)
  public Integer expirationSeconds;
}
