package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.RefreshMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Lets at most half of a policy's Clusters begin a refresh for their age in one day. Their due
 * times are spread, but a maintenance window or the end of a pause would gather them again.
 */
final class AgeBudget {
  private final FleetRound round;
  private final Duration period;
  private long left;
  private Instant nextPlace = Instant.MAX;

  AgeBudget(List<FleetCluster> clusters, FleetRound round) {
    this.round = round;
    Duration day = Duration.ofDays(1);
    this.period =
        Rollouts.maxMachineAge(round.policy().getSpec())
            .map(RefreshRules::spread)
            .filter(spread -> spread.compareTo(day) < 0)
            .orElse(day);
    this.left = (clusters.size() + 1L) / 2;
    for (FleetCluster cluster : clusters) {
      RefreshMember refresh = cluster.member().refresh;
      if (refresh == null) {
        continue;
      }
      if (refresh.beganForAge && round.now().isBefore(refresh.beganAt.plus(period))) {
        left--;
        nextPlace = Collections.min(List.of(nextPlace, refresh.beganAt.plus(period)));
      } else if (refresh.wanted.isEmpty()
          && round.isStarting(cluster.findRefresh().orElseThrow())) {
        left--;
      }
    }
  }

  Optional<String> findWait() {
    if (left > 0) {
      return Optional.empty();
    }
    if (!nextPlace.equals(Instant.MAX)) {
      round.wakeAt(nextPlace);
    }
    return Optional.of(
        ("waits because at most half of the RolloutPolicy's Clusters can begin to replace old"
                + " Machines within %d hours, and that limit has been reached")
            .formatted(period.toHours()));
  }

  void take() {
    left--;
  }
}
