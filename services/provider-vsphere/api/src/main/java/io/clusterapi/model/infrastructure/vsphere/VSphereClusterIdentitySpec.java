package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;

/** A vCenter account in a Secret. */
public class VSphereClusterIdentitySpec {
  @JsonPropertyDescription("Secret with username and password, in the provider's namespace.")
  @Required
  @Size(min = 1, max = 253)
  public String secretName;

  @JsonPropertyDescription("Namespaces whose clusters may use the identity; none when absent.")
  public AllowedNamespaces allowedNamespaces;

  /** Namespaces by label. */
  public static class AllowedNamespaces {
    @JsonPropertyDescription("Selects namespaces by label; all when empty.")
    public LabelSelector selector;
  }
}
