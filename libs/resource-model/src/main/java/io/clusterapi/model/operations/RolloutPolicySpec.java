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
      "Time within which a Cluster must complete its change and become healthy. Default 2h.")
  @Size(min = 1, max = 63)
  public String progressDeadline;

  @JsonPropertyDescription(
      "Number of Clusters that may fail without stopping the rollout. Default 0.")
  @Min(0)
  @Max(100)
  public Integer maxFailures;

  @JsonPropertyDescription(
      "Replaces Machines before they reach this age, such as 30d; at least 1d. The replacement passes through the stages and maintenance windows. By default, Machines have no maximum age.")
  @Size(min = 1, max = 63)
  public String maxMachineAge;

  @JsonPropertyDescription("How Machines get the images that a provider looks up.")
  public Images images;

  public static class Images {
    @JsonPropertyDescription(
        "Whether scaling and repairs keep a Cluster's image, and a newer image rolls out through the stages. Default false.")
    public Boolean pin;

    @JsonPropertyDescription(
        "Whether Clusters keep their pinned images although newer ones exist. Default false.")
    public Boolean hold;

    @JsonPropertyDescription(
        "Names of images that no Cluster may boot. Clusters that run one of them replace it.")
    @Size(max = 100)
    public List<String> skip;
  }

  public static class Stage {
    @JsonPropertyDescription("Name of the stage.")
    @Required
    @Size(min = 1, max = 63)
    public String name;

    @JsonPropertyDescription(
        "Selects Clusters. An empty selector selects all that are not in an earlier stage.")
    @Required
    public LabelSelector clusterSelector;

    @JsonPropertyDescription(
        "Maximum number of Clusters that change at once: 1 to 500, or a percentage, rounded up."
            + " Default 1.")
    public IntOrString maxConcurrent;

    @JsonPropertyDescription(
        "How long the stage must be healthy before the next begins, such as 4h or 2d.")
    @Size(min = 1, max = 63)
    public String soak;

    @JsonPropertyDescription(
        "Automatic (the default) or Manual. With Manual, each change waits for approval.")
    @OneOf({"Automatic", "Manual"})
    public String approval;
  }

  public static class Gate {
    @JsonPropertyDescription("Type of a condition of the Cluster.")
    @Required
    @Size(min = 1, max = 316)
    public String type;

    @JsonPropertyDescription("Required status of the condition: True (the default) or False.")
    @OneOf({"True", "False"})
    public String status;
  }
}
