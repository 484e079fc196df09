package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Nullable;

/** The provider's own credentials. */
public class AWSClusterControllerIdentitySpec {
  @JsonPropertyDescription(
      "Namespaces whose clusters may use this identity. If omitted, no namespace may use"
          + " it; if empty, all namespaces may.")
  @Nullable
  public AllowedNamespaces allowedNamespaces;
}
