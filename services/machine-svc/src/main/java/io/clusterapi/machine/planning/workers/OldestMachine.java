package io.clusterapi.machine.planning.workers;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.core.Machine;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/** Finds a cluster's oldest Machine to within an hour, which needs no pass over all Machines. */
final class OldestMachine {
  private static final Index<Machine, Instant> BY_HOUR =
      Index.of(Machine.class, OldestMachine::findCreationHour);

  private OldestMachine() {}

  /** The annotations of the summary of the workers. */
  static Map<String, String> annotate(ClusterSnapshot snapshot) {
    Map<String, String> annotations = new HashMap<>();
    snapshot.groups(BY_HOUR).entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(group -> group.getValue().getFirst().getMetadata())
        .ifPresent(oldest ->
            annotations.put(
                ClusterFreshness.OLDEST_MACHINE,
                oldest.getCreationTimestamp() + " " + oldest.getName()));
    return annotations;
  }

  private static Instant findCreationHour(Machine machine) {
    String created = machine.getMetadata().getCreationTimestamp();
    return created == null ? null : Instant.parse(created).truncatedTo(ChronoUnit.HOURS);
  }
}
