package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** An IAM role to assume. */
public class AWSClusterRoleIdentitySpec {
  @JsonPropertyDescription(
      "Namespaces whose clusters may use this identity. If omitted, no namespace may use"
          + " it; if empty, all namespaces may.")
  @Nullable
  public AllowedNamespaces allowedNamespaces;

  @JsonPropertyDescription("ARN of the IAM role to assume.")
  @Required
  public String roleARN;

  @JsonPropertyDescription("Name of the role session.")
  public String sessionName;

  @JsonPropertyDescription("Duration of the session in seconds, 900 to 43200.")
  @Min(900)
  @Max(43200)
  public Integer durationSeconds;

  @JsonPropertyDescription("Policy that restricts the session, as JSON.")
  public String inlinePolicy;

  @JsonPropertyDescription("Policies that restrict the session.")
  public List<String> policyARNs;

  @JsonPropertyDescription("External ID that the role requires.")
  public String externalID;

  @JsonPropertyDescription("Identity that assumes the role. Default: the provider's own identity.")
  public AWSIdentityReference sourceIdentityRef;
}
