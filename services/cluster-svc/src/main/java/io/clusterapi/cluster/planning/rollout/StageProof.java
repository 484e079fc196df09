package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.StageMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/**
 * What the Clusters of a complete stage run. A stage that an edit has not reached yet has nothing
 * pending either, and must not vouch for that edit.
 */
final class StageProof {
  /** The time for one apply to reach all its Clusters. */
  static final Duration GATHER = Duration.ofSeconds(10);

  private final RolloutPolicySpec.Stage stage;
  private final Duration soak;
  private final Set<String> classes = new HashSet<>();
  private final Map<String, Set<String>> inputs = new HashMap<>();
  private final Optional<Semver> newest;

  /** The Cluster with the latest correction by each class, and the latest by its own spec. */
  private final List<FleetCluster> corrected;

  StageProof(RolloutPolicySpec.Stage stage, List<FleetCluster> clusters) {
    this.stage = stage;
    this.soak = Collections.max(List.of(GATHER, Rollouts.soak(stage)));
    for (FleetCluster cluster : clusters) {
      classes.add(cluster.member().className);
      cluster
          .member()
          .inputs
          .forEach(
              (name, revision) -> inputs.computeIfAbsent(name, _ -> new HashSet<>()).add(revision));
    }
    this.newest =
        clusters.stream()
            .map(cluster -> cluster.member().version)
            .distinct()
            .filter(Semver::isValid)
            .map(Semver::parse)
            .max(Comparator.naturalOrder());
    this.corrected =
        List.copyOf(
            clusters.stream()
                .filter(cluster -> cluster.member().correctedAt != null)
                .sorted(
                    Comparator.comparing((FleetCluster cluster) -> cluster.member().correctedAt)
                        .reversed())
                .collect(
                    Collectors.toMap(
                        cluster ->
                            cluster.member().correctedByClass ? cluster.member().className : "",
                        cluster -> cluster,
                        (later, _) -> later,
                        TreeMap::new))
                .values());
  }

  /**
   * A Cluster of this stage whose change was reverted or corrected, by an edit that has not reached
   * the later Cluster. The later Cluster may still be about to take the bad change.
   */
  Optional<FleetCluster> findMissedCorrection(StageMember later) {
    return corrected.stream().filter(cluster -> hasMissed(later, cluster.member())).findFirst();
  }

  private static boolean hasMissed(StageMember later, StageMember corrected) {
    return later.pendingSince.plus(GATHER).isBefore(corrected.correctedAt)
        && !(corrected.correctedByClass && corrected.className.equals(later.className));
  }

  /** Why this stage does not vouch for the change of a later Cluster. */
  Optional<String> findGap(StageMember later, FleetRound round) {
    for (Map.Entry<String, String> input : later.inputs.entrySet()) {
      if (!inputs.getOrDefault(input.getKey(), Set.of()).stream()
          .allMatch(input.getValue()::equals)) {
        return waitUntil("has the same revision of ClusterClass " + later.className);
      }
    }
    if (later.rebasing && !classes.isEmpty() && !classes.contains(later.className)) {
      return waitUntil("uses ClusterClass " + later.className);
    }
    if (Semver.isValid(later.version)
        && newest.filter(runs -> runs.compareTo(Semver.parse(later.version)) < 0).isPresent()) {
      return waitUntil("runs " + later.version);
    }
    Instant due = later.pendingSince.plus(soak);
    return round.hasCome(due)
        ? Optional.empty()
        : waitUntil("has had time to receive the same edit (this wait ends at " + due + ")");
  }

  private Optional<String> waitUntil(String what) {
    return Optional.of("waits until stage " + stage.name + " " + what);
  }
}
