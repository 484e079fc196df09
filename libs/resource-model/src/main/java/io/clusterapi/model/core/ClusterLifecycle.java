package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The version and the turning points of a cluster. */
public class ClusterLifecycle {
  @JsonPropertyDescription("Lowest Kubernetes version of the control plane.")
  public String version;

  @JsonPropertyDescription("The latest milestone for each reason, oldest first.")
  @Size(max = 32)
  public List<Milestone> milestones;

  public static class Milestone {
    @JsonPropertyDescription("Code of the milestone, such as UpgradeStarted.")
    @Required
    public String reason;

    @JsonPropertyDescription(
        "When the milestone was observed. Each milestone is later than the previous one.")
    @Required
    @Format("date-time")
    public String at;

    @JsonPropertyDescription("Kubernetes version before an upgrade.")
    public String fromVersion;

    @JsonPropertyDescription("Target Kubernetes version of an upgrade.")
    public String toVersion;
  }
}
