package io.clusterapi.provider.observation;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Chooses the clusters that an observation may read for; see {@code AccountGuard.observe}. */
@FunctionalInterface
public interface ReadGuard {
  Uni<List<Sighting>> observe(
      Account account,
      Map<ClusterKey, String> owners,
      Function<Set<ClusterKey>, Uni<List<Sighting>>> read);
}
