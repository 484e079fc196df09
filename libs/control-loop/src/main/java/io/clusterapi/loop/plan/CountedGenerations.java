package io.clusterapi.loop.plan;

import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The generations of a topology's MachineDeployments and MachinePools that the workers' summary
 * reflects, by UID. They travel as a condition of the summary, which no Cluster shows.
 */
public final class CountedGenerations {
  private static final String TYPE = "GenerationsCounted";

  /** More would not fit into a message. */
  private static final int MAX_OWNERS = 500;

  private CountedGenerations() {}

  public static List<Condition> set(
      List<Condition> conditions, Map<String, Long> generations, Instant now) {
    if (generations.size() > MAX_OWNERS) {
      return Conditions.remove(conditions, TYPE);
    }
    String lines =
        generations.entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .sorted()
            .collect(Collectors.joining("\n"));
    return Conditions.set(conditions, Conditions.of(TYPE, true, "Counted", lines), null, now);
  }

  /** Empty if the summary's conditions do not tell, like those of an older build. */
  public static Optional<Map<String, Long>> read(List<io.clusterapi.events.Condition> summary) {
    return summary.stream()
        .filter(condition -> condition.getType().equals(TYPE))
        .findFirst()
        .map(condition ->
            condition
                .getMessage()
                .lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(words -> words[0], words -> Long.valueOf(words[1]))));
  }
}
