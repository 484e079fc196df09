package io.clusterapi.model.addons;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Objects that ClusterResourceSets have applied to one cluster. */
public class ClusterResourceSetBindingSpec {
  @JsonPropertyDescription("Objects that each ClusterResourceSet has applied.")
  @Size(max = 100)
  public List<ResourceSetBinding> bindings;

  @JsonPropertyDescription("Name of the Cluster. Immutable.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  public static class ResourceSetBinding {
    @JsonPropertyDescription("Name of the ClusterResourceSet.")
    @Required
    @Size(min = 1, max = 253)
    public String clusterResourceSetName;

    @JsonPropertyDescription("Objects that the ClusterResourceSet has applied.")
    @Size(max = 100)
    public List<ResourceBinding> resources;
  }

  public static class ResourceBinding {
    @JsonPropertyDescription("Name of the ConfigMap or Secret.")
    @Required
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Kind of the object: ConfigMap or Secret.")
    @Required
    @OneOf({"Secret", "ConfigMap"})
    public String kind;

    @JsonPropertyDescription("Hash of the applied content.")
    @Size(min = 1, max = 256)
    public String hash;

    @JsonPropertyDescription("Time when the content was last applied.")
    @Format("date-time")
    public String lastAppliedTime;

    @JsonPropertyDescription("Whether the whole content was applied.")
    @Required
    public Boolean applied;
  }
}
