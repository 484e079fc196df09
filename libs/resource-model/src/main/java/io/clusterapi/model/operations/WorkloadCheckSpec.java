package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** What must hold inside which Clusters. */
public class WorkloadCheckSpec {
  @JsonPropertyDescription("Selects Clusters of this namespace. An empty selector selects all.")
  @Required
  public LabelSelector clusterSelector;

  @JsonPropertyDescription(
      "All rules must pass. The checks that select one Cluster may have 16 rules together.")
  @Required
  @Size(min = 1, max = 16)
  public List<Rule> rules;

  @JsonPropertyDescription(
      "How long the rules must pass without interruption after a replacement before the next one"
          + " starts, up to 30m. Allow for the time that the objects need to report a problem."
          + " Default 30s.")
  @Size(min = 1, max = 63)
  public String stableFor;

  @JsonPropertyDescription(
      "If a change has made this check fail for this long, such as 1h, a later change may replace"
          + " the Machines that the failed change created. Other Machines still wait. By default"
          + " only a revert may. Do not set it for storage systems.")
  @Size(min = 1, max = 63)
  public String correctionsAfter;

  public static class Rule {
    @JsonPropertyDescription("API version of the objects, such as apps/v1.")
    @Required
    @Size(min = 1, max = 317)
    public String apiVersion;

    @JsonPropertyDescription(
        "Kind of the objects, such as Deployment. Secrets and tokens are not allowed.")
    @Required
    @Size(min = 1, max = 63)
    public String kind;

    @JsonPropertyDescription("Namespace of the objects in the workload cluster. Default: all.")
    @Size(min = 1, max = 63)
    public String namespace;

    @JsonPropertyDescription("Selects only the objects with this name.")
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Selects objects by their labels. A rule may select 3,000 objects.")
    public LabelSelector selector;

    @JsonPropertyDescription("The rule fails if it selects fewer objects. Default 1.")
    @Min(0)
    @Max(3000)
    public Integer minObjects;

    @JsonPropertyDescription(
        "CEL expression that must be true for each selected object, which is in the variable"
            + " object. Read a field that may be absent as in"
            + " object.?status.readyReplicas.orValue(0).")
    @Required
    @Size(min = 1, max = 4096)
    public String expression;
  }
}
