package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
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
  public static final String ANNOTATION = Groups.OPERATIONS + "/rollout-stage";

  public enum Phase {
    /** No change is pending. */
    UpToDate,
    /** A change waits for its turn. */
    Held,
    /** The pre-flight runs. */
    Checking,
    /** The pre-flight has a finding. */
    Blocked,
    /** The Cluster takes its change, or is not healthy after it yet. */
    Rolling
  }

  /**
   * The stage by {@code NAMESPACE/NAME} of the policy. With none or several, nothing is permitted.
   */
  public Map<String, String> stages = new TreeMap<>();

  public Phase phase = Phase.UpToDate;

  /** The id of the pending change, or else of the last one. */
  public String change = "";

  /** What holds this Cluster apart from its stage, such as a finding or a window. */
  public String message = "";

  /** Empty for a Cluster without a policy, and for an annotation that cannot be read. */
  public static Optional<StageMember> of(ObjectMeta cluster) {
    String text = Rollouts.annotation(cluster, ANNOTATION);
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(Mapper.json().readValue(text, StageMember.class));
    } catch (JsonProcessingException unreadable) {
      return Optional.empty();
    }
  }
}
