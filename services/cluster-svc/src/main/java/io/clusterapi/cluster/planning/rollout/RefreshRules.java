package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.RefreshMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a policy says about the age and the images of one stage's Machines.
 *
 * @param stage the index of the stage
 * @param images by the key of the lookup
 */
record RefreshRules(
    Optional<Duration> maxAge,
    int stage,
    int stages,
    Duration deadline,
    boolean pin,
    boolean hold,
    Set<String> skip,
    Map<String, Choice> images) {

  /** The fields of the same names in the policy's status; each may be null. */
  record Choice(String target, String initial) {}

  static Optional<RefreshRules> of(RolloutPolicy policy, RolloutPolicySpec.Stage stage) {
    RolloutPolicySpec spec = policy.getSpec();
    if (Rollouts.maxMachineAge(spec).isEmpty() && !Rollouts.pinsImages(spec)) {
      return Optional.empty();
    }
    Map<String, Choice> images = new TreeMap<>();
    StageImages.stored(policy, stage.name)
        .forEach(image -> images.put(image.lookup, new Choice(image.target, image.initial)));
    return Optional.of(
        new RefreshRules(
            Rollouts.maxMachineAge(spec),
            spec.stages.indexOf(stage),
            spec.stages.size(),
            Rollouts.deadline(spec),
            Rollouts.pinsImages(spec),
            Rollouts.holdsImages(spec),
            Rollouts.skippedImages(spec),
            images));
  }

  /** The part of the maximum age over which the refreshes of a fleet are spread. */
  static Duration spread(Duration maxAge) {
    return maxAge.dividedBy(4);
  }

  /**
   * When the age makes a refresh due. Each Cluster has a fixed place in the last quarter of the
   * maximum age, and earlier stages come first. Machines that are too old already when the age is
   * set get the same place in the quarter that follows.
   *
   * @param cluster its namespace and name, which a move keeps
   * @param oldest when its oldest Machine was created
   */
  Instant findDueTime(String cluster, Instant oldest, RefreshMember state) {
    Duration age = maxAge.orElseThrow();
    long slot = spread(age).toSeconds() / stages;
    long hash =
        UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    long place = stage * slot + Math.floorMod(hash, slot);
    return Collections.max(
        List.of(
            oldest.plus(age).minus(spread(age)).plusSeconds(place),
            state.maxAgeSince.plusSeconds(place),
            // A Machine that has survived a refresh must not start the next one at once.
            state.beganAt == null ? Instant.MIN : state.beganAt.plus(age.dividedBy(2))));
  }
}
