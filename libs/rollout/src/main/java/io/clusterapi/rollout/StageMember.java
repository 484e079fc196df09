package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where one Cluster stands under a RolloutPolicy. cluster-svc keeps it as JSON in an annotation of
 * the Cluster. It does not change while the Cluster waits: the policy's stage tells what for.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public final class StageMember {

  public enum Phase {
    /** No change is pending. */
    UpToDate,
    /** A change waits for its turn. */
    Held,
    /** The pre-flight runs. */
    Checking,
    /** The pre-flight has a finding. */
    Blocked,
    /** The Cluster takes its change. */
    Rolling
  }

  /**
   * The stage by {@code NAMESPACE/NAME} of the policy. With none or several, nothing is permitted.
   */
  public Map<String, String> stages = new TreeMap<>();

  public Phase phase = Phase.UpToDate;

  /** The id of the pending change, or else of the last one. */
  public String change = "";

  /** The finding of the pre-flight. */
  public String message = "";

  /** The policy that the Cluster or its class names; null for none. */
  public String named;

  /**
   * A permit counts only for this ticket. The Cluster takes a new one when it ends or gives up its
   * turn. So the policy knows when a place is free, however late either side reads.
   */
  public String ticket = "";

  /** When the pending change arrived. */
  public Instant pendingSince;

  /** When the window opens next; null while it is open. */
  public Instant opensAt;

  /** The id of the change that has begun and not ended; null for none. */
  public String begun;

  /** When that change began, moved later by the time for which it stood still. */
  public Instant startedAt;

  /** Since when it stands still; null while it goes on. */
  public Instant stoppedAt;

  /** When the last change ended that had begun. */
  public Instant finishedAt;

  /** The Kubernetes version that it runs; with a pending change the new one, or empty. */
  public String version = "";

  /** {@code NAMESPACE/NAME} of the class that it names. */
  public String className = "";

  /** Whether the pending change leads to another class. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean rebasing;

  /** Hashes of the class and its templates as they were last planned: of revision, by name. */
  public Map<String, String> inputs = new TreeMap<>();

  /** A hash of the {@link #inputs} with which the last change began. */
  public String begunWith = "";

  /** When the last edit arrived that reverted or corrected a begun change; null for none. */
  public Instant correctedAt;

  /** Whether that edit came by the class, and so reaches all Clusters of the class. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean correctedByClass;

  /** The last Kubernetes version to which a change has begun to lead; null for none. */
  public String begunVersion;

  /** Whether the pending change is a CredentialRotation. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean rotating;

  /** The step of that rotation for which {@link #startedAt} counts; null for none. */
  public String rotationStep;

  /** Whether the pending change has had its permit before, and so needs only a free place. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean resumed;

  /** The edit that stands behind a rotation; null for none. It keeps its approval and its age. */
  public Deferred deferred;

  public record Deferred(String change, Instant pendingSince) {}

  /** Null unless the policy sets a maximum age or pins images. */
  public RefreshMember refresh;

  /** Whether this is the {@link RefreshMember#turn} of a Cluster. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean refreshing;

  static StageMember ofRefresh() {
    StageMember turn = new StageMember();
    turn.refreshing = true;
    return turn;
  }

  /** The turn that belongs to the change of {@link ClusterRollout#inFront}. */
  public static StageMember of(ObjectMeta cluster, ClusterRollout inFront) {
    StageMember member = of(cluster).orElseGet(StageMember::new);
    if (member.refresh == null || inFront.change() == null || !inFront.change().refreshes()) {
      return member;
    }
    member.refresh.turn.stages = member.stages;
    member.refresh.turn.named = member.named;
    return member.refresh.turn;
  }

  /** Runs or stops the clock. The deadline counts only the time in which the Cluster may act. */
  public void runClock(boolean running, Instant now) {
    if (running && stoppedAt != null) {
      startedAt = startedAt.plus(Duration.between(stoppedAt, now));
      stoppedAt = null;
    } else if (!running && begun != null && stoppedAt == null) {
      stoppedAt = now;
    }
  }

  /** Empty for a Cluster without a policy. */
  public static Optional<StageMember> of(ObjectMeta cluster) {
    return RolloutAnnotations.read(
        cluster.getAnnotations(), RolloutAnnotations.STAGE, StageMember.class);
  }
}
