package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where one Cluster stands under {@code maxMachineAge} and {@code images} of its RolloutPolicy. It
 * is a part of the {@link StageMember}.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public final class RefreshMember {
  /** The phase, ticket and deadline of the refresh, which are apart from those of the edit. */
  public StageMember turn = StageMember.ofRefresh();

  /** The images that the pending refresh leads to, by lookup. Empty if only the age causes it. */
  public Map<String, String> wanted = new TreeMap<>();

  /** Whether the pending refresh replaces an image that the policy skips. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean reverting;

  /** When the last refresh that has begun became pending; null for none. */
  public Instant requestedAt;

  /** When that refresh began. */
  public Instant beganAt;

  /** Whether only the age caused that refresh. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean beganForAge;

  /** The images that it leads to, while it is unfinished. */
  public Map<String, String> begunWith = new TreeMap<>();

  /** The maximum age, in seconds; null for none. */
  public Long maxAge;

  /** Since when the maximum age is that short. */
  public Instant maxAgeSince;

  /** The lookups that the Cluster's Machines use, by key. */
  public Map<String, Image> images = new TreeMap<>();

  /**
   * @param pinned null while the lookup waits for its first image
   * @param since since when the Machines run it; null until they do
   * @param rolledOut whether a refresh has finished with it, so that none follows for other images
   * @param offered the images that exist for the Cluster, newest first
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Image(
      String pinned,
      Instant since,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rolledOut,
      List<String> offered) {
    public Image {
      offered = offered == null ? List.of() : List.copyOf(offered);
    }
  }
}
