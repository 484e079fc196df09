package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Which Clusters get snapshots, how often, and how many stay. */
public class EtcdSnapshotScheduleSpec {
  @JsonPropertyDescription("Selects Clusters of this namespace. An empty selector selects all.")
  @Required
  public LabelSelector clusterSelector;

  @JsonPropertyDescription("Name of the SnapshotStore, in this namespace.")
  @Required
  @Size(min = 1, max = 253)
  public String storeName;

  @JsonPropertyDescription("Time between two snapshots of a Cluster, such as 1h or 1d.")
  @Required
  @Size(min = 1, max = 63)
  public String every;

  @JsonPropertyDescription(
      "Which snapshots to keep. If absent or empty: 24 hourly, 7 daily and 4 weekly. Otherwise an"
          + " omitted period keeps none.")
  public Keep keep;

  @JsonPropertyDescription(
      "Holds each upgrade of a control plane until a snapshot is verified. Default true.")
  public Boolean beforeUpgrade;

  @JsonPropertyDescription(
      "When etcd members are defragmented. Requires at least three members and a database of at"
          + " least 100 MiB.")
  public Defragment defragment;

  /** How long after its time a snapshot may come without being late. */
  public static Duration grace(Duration every) {
    return Collections.min(List.of(every, Duration.ofMinutes(30)));
  }

  public static class Keep {
    @JsonPropertyDescription("Number of most recent snapshots to keep. Default 1.")
    @Min(1)
    @Max(1000)
    public Integer last;

    @JsonPropertyDescription("Number of hours for which the newest snapshot is kept.")
    @Min(0)
    @Max(1000)
    public Integer hourly;

    @JsonPropertyDescription("Number of days for which the newest snapshot is kept.")
    @Min(0)
    @Max(1000)
    public Integer daily;

    @JsonPropertyDescription("Number of weeks for which the newest snapshot is kept.")
    @Min(0)
    @Max(1000)
    public Integer weekly;

    private boolean keepsAny() {
      return Stream.of(last, hourly, daily, weekly).anyMatch(count -> count != null && count > 0);
    }

    /** The given rules, or the default if they are null or ask for no snapshot. */
    public static Keep orDefault(Keep given) {
      if (given != null && given.keepsAny()) {
        return given;
      }
      Keep keep = new Keep();
      keep.hourly = 24;
      keep.daily = 7;
      keep.weekly = 4;
      return keep;
    }
  }

  public static class Defragment {
    @JsonPropertyDescription(
        "Unused percentage of a member's database at which the member is defragmented.")
    @Required
    @Min(1)
    @Max(99)
    public Integer unusedPercent;
  }
}
