package io.clusterapi.provider.observation;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A part in a call.
 *
 * @param request the state that was known when the call began
 * @param onlyFaults the cloud need not describe the part while it is healthy
 */
record Asked(Watched watched, PartWatchRequest request, boolean onlyFaults) {
  /** Fewer descriptions are not worth a second call. */
  private static final int FEWEST_SPARED = 10;

  static Asked of(Watched watched, long now) {
    PartWatchRequest request = watched.request();
    return new Asked(
        watched, request, watched.isConfirmed(now) && watched.group.driver.showsFaults(request));
  }

  /** Reads the parts of the clusters that the guard admits. The others get no sighting. */
  static Uni<List<Sighting>> read(Group group, List<Asked> batch, ReadGuard guard) {
    Map<ClusterKey, String> owners = new LinkedHashMap<>();
    batch.forEach(asked -> owners.putIfAbsent(asked.watched.clusterKey, asked.watched.ownerUid));
    return guard.observe(
        group.key.account(),
        owners,
        admitted ->
            read(
                group,
                batch.stream()
                    .filter(asked -> admitted.contains(asked.watched.clusterKey))
                    .toList()));
  }

  /** Reads a batch in one call, or in two if that spares many descriptions. */
  private static Uni<List<Sighting>> read(Group group, List<Asked> batch) {
    Account account = group.key.account();
    List<PartWatchRequest> spared = new ArrayList<>();
    List<PartWatchRequest> full = new ArrayList<>();
    batch.forEach(asked -> (asked.onlyFaults ? spared : full).add(asked.request));
    if (spared.size() < FEWEST_SPARED) {
      return group.driver.observe(account, batch.stream().map(Asked::request).toList());
    }
    Uni<List<Sighting>> faults = group.driver.observeFaults(account, spared);
    return full.isEmpty()
        ? faults
        : faults.flatMap(found ->
            group
                .driver
                .observe(account, full)
                .map(others -> Stream.concat(found.stream(), others.stream()).toList()));
  }
}
