package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** How far the rollout is. It names only the Clusters that act or need attention. */
public class RolloutPolicyStatus extends SafeguardStatus {
  @JsonPropertyDescription("The first stage that is not complete.")
  @Size(min = 1, max = 63)
  public String currentStage;

  @JsonPropertyDescription("When the running or last rollout began.")
  @Format("date-time")
  public String startedAt;

  @JsonPropertyDescription("When the last rollout ended. Absent while a rollout is in progress.")
  @Format("date-time")
  public String finishedAt;

  @JsonPropertyDescription("The stages in their order.")
  @Size(max = 20)
  public List<Stage> stages;

  @JsonPropertyDescription("The Clusters that are currently permitted to roll out their change.")
  public List<Permit> permits;

  @JsonPropertyDescription(
      "The first 20 Clusters that failed, are unhealthy, or are held by a pre-flight finding.")
  @Size(max = 20)
  public List<Problem> problems;

  @JsonPropertyDescription("The pinned images, for each stage and image lookup.")
  @Size(max = 500)
  public List<Image> images;

  public static class Image {
    @JsonPropertyDescription("Name of the stage.")
    public String stage;

    @JsonPropertyDescription("The search by which a provider finds the images.")
    public String lookup;

    @JsonPropertyDescription("The image to which the stage's Clusters are updated.")
    public String target;

    @JsonPropertyDescription(
        "The image for a Cluster that does not use this lookup yet. While it is absent, its Machines wait.")
    public String initial;

    @JsonPropertyDescription(
        "The last images with which the stage stayed healthy for its soak time, latest first.")
    public List<String> proved;

    @JsonPropertyDescription("The last images with which a Cluster of the stage failed.")
    public List<String> failed;

    @JsonPropertyDescription("What the stage does with this lookup, or waits for.")
    public String message;
  }

  /** The values of a stage's phase. */
  public enum Phase {
    Empty,
    Waiting,
    AwaitingApproval,
    Rolling,
    Soaking,
    Failed,
    Complete
  }

  public static class Stage {
    @JsonPropertyDescription("Name of the stage.")
    public String name;

    @JsonPropertyDescription(
        "Empty, Waiting, AwaitingApproval, Rolling, Soaking, Failed or Complete.")
    public String phase;

    @JsonPropertyDescription("What the stage is doing or waiting for.")
    public String message;

    @JsonPropertyDescription(
        "Number of Clusters in the stage: the sum of upToDate, held, rolling, failed and skipped.")
    public Integer clusters;

    @JsonPropertyDescription("Clusters without a pending change.")
    public Integer upToDate;

    @JsonPropertyDescription("Clusters whose change is held.")
    public Integer held;

    @JsonPropertyDescription("Clusters that are rolling out their change.")
    public Integer rolling;

    @JsonPropertyDescription("Clusters that missed the deadline.")
    public Integer failed;

    @JsonPropertyDescription("Clusters that the rollout skips.")
    public Integer skipped;

    @JsonPropertyDescription("Clusters that may change at once.")
    public Integer limit;

    @JsonPropertyDescription(
        "ID of the changes that are awaiting approval. An approval must specify this ID.")
    public String changeToApprove;

    @JsonPropertyDescription("When the soak time ends, if the stage stays healthy.")
    @Format("date-time")
    public String soakUntil;
  }

  public static class Permit {
    @JsonPropertyDescription("Namespace of the Cluster.")
    public String namespace;

    @JsonPropertyDescription("Name of the Cluster.")
    public String name;

    @JsonPropertyDescription("Stage of the Cluster.")
    public String stage;

    @JsonPropertyDescription("ID of the permitted change.")
    public String change;

    @JsonPropertyDescription("The Cluster's rollout request for which this permit was issued.")
    public String ticket;

    @JsonPropertyDescription("When the permit was issued.")
    @Format("date-time")
    public String grantedAt;

    @JsonPropertyDescription(
        "Whether the change is meant to repair a broken Cluster, so that pre-flight checks do not"
            + " hold it.")
    public Boolean repair;

    @JsonPropertyDescription("Whether the change replaces Machines for their age or image.")
    public Boolean refresh;
  }

  public static class Problem {
    @JsonPropertyDescription("Namespace of the Cluster.")
    public String namespace;

    @JsonPropertyDescription("Name of the Cluster.")
    public String name;

    @JsonPropertyDescription("Stage of the Cluster.")
    public String stage;

    @JsonPropertyDescription("DeadlineExceeded, GateFailed, PreflightFailed or PolicyConflict.")
    public String reason;

    @JsonPropertyDescription("Description of the problem.")
    public String message;
  }
}
