package io.clusterapi.model.bootstrap;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Settings of kubeadm init, which creates the first control plane node. */
@MinProperties(1)
public class InitConfiguration {
  @JsonPropertyDescription("Tokens that kubeadm init creates; normally left to the controller.")
  @Size(min = 1, max = 100)
  public List<BootstrapToken> bootstrapTokens;

  @JsonPropertyDescription("Registration of the Node with the cluster.")
  public NodeRegistrationOptions nodeRegistration;

  @JsonPropertyDescription("Address and port on which this node's API server listens.")
  public LocalAPIEndpoint localAPIEndpoint;

  @JsonPropertyDescription("kubeadm phases to leave out.")
  @Size(min = 1, max = 50)
  public List<@Size(min = 1, max = 256) String> skipPhases;

  @JsonPropertyDescription("Patches for the manifests that kubeadm writes.")
  public Patches patches;

  @JsonPropertyDescription("Timeouts of kubeadm, in seconds.")
  public Timeouts timeouts;

  public static class BootstrapToken {
    @JsonPropertyDescription("The token, id.secret.")
    @Required
    @Size(min = 1, max = 23)
    public String token;

    @JsonPropertyDescription("Purpose of the token.")
    @Size(min = 1, max = 512)
    public String description;

    @JsonPropertyDescription("Lifetime of the token in seconds; 0 for no limit. Default 86400.")
    @Min(0)
    public Integer ttlSeconds;

    @JsonPropertyDescription("When the token expires; mutually exclusive with ttlSeconds.")
    @Format("date-time")
    public String expires;

    @JsonPropertyDescription("Allowed uses of the token: signing, authentication.")
    @Size(min = 1, max = 100)
    public List<@Size(min = 1, max = 256) String> usages;

    @JsonPropertyDescription("Groups to which a client with this token belongs.")
    @Size(min = 1, max = 100)
    public List<@Size(min = 1, max = 256) String> groups;
  }
}
