package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/** The order in which Clusters take a change, and what stops it. */
public class RolloutPolicySpec {
  @JsonPropertyDescription(
      "The stages in their order. A Cluster belongs to the first one that selects it.")
  @Required
  @Size(min = 1, max = 20)
  public List<Stage> stages;

  @JsonPropertyDescription("Conditions of a healthy Cluster. Default: Available is True.")
  @Size(min = 1, max = 16)
  public List<Gate> gates;

  @JsonPropertyDescription(
      "Time in which a Cluster must take its change and be healthy. Default 2h.")
  @Size(min = 1, max = 63)
  public String progressDeadline;

  @JsonPropertyDescription("Failed Clusters that do not stop the rollout yet. Default 0.")
  @Min(0)
  @Max(100)
  public Integer maxFailures;

  public static class Stage {
    @JsonPropertyDescription("Name of the stage.")
    @Required
    @Size(min = 1, max = 63)
    public String name;

    @JsonPropertyDescription(
        "Selects Clusters. An empty selector selects all that no earlier stage has.")
    @Required
    public LabelSelector clusterSelector;

    @JsonPropertyDescription(
        "Clusters that change at once: 1 to 500, or a percentage, rounded up. Default 1.")
    public IntOrString maxConcurrent;

    @JsonPropertyDescription(
        "How long the stage must be healthy before the next begins, such as 4h or 2d.")
    @Size(min = 1, max = 63)
    public String soak;

    @JsonPropertyDescription(
        "Automatic, the default, or Manual: each change then waits for an approval.")
    @OneOf({"Automatic", "Manual"})
    public String approval;
  }

  public static class Gate {
    @JsonPropertyDescription("Type of a condition of the Cluster.")
    @Required
    @Size(min = 1, max = 316)
    public String type;

    @JsonPropertyDescription("True, the default, or False.")
    @OneOf({"True", "False"})
    public String status;
  }
}
