package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.clusterctl.topology.Lines;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The answer of {@code rollout plan}.
 *
 * @param steps the Clusters that change: for each policy in their order, then those in no stage
 * @param ungoverned all Clusters that no policy governs, also those that do not change
 * @param unplanned for each Cluster whose change the plan cannot tell in full, the reason
 * @param addons for each change of an add-on, its Clusters
 */
public record FleetPlan(
    List<Step> steps,
    List<String> ungoverned,
    Map<String, String> unplanned,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> addons) {

  /**
   * The change of one Cluster. Clusters and policies are named {@code NAMESPACE/NAME}.
   *
   * @param wave Clusters of one wave may change at once; null outside a stage and for a skipped
   *     Cluster
   * @param earliest null if the change has begun, or if no time can be told
   * @param waitsFor what must come first, apart from the earlier waves
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Step(
      String cluster,
      String policy,
      String stage,
      Integer wave,
      int machines,
      boolean begun,
      Instant earliest,
      List<String> waitsFor) {}

  /**
   * @param most how many Clusters to show of each stage
   */
  public List<String> lines(Instant now, int most) {
    Lines lines = new Lines();
    group(steps, Step::policy)
        .forEach((policy, own) -> {
          lines.add(
              0,
              (policy.isEmpty() ? "In no stage" : "RolloutPolicy " + policy) + ": " + amount(own));
          lines.addWhole(2, table(own, now, most));
          lines.add(0, "");
        });
    addons.forEach(
        (change, clusters) -> lines.add(0, change + " In " + name(clusters, most) + "."));
    unplanned.forEach((cluster, why) ->
        lines.add(
            0,
            "The plan for Cluster %s is incomplete: %s"
                .formatted(cluster, why.replace('\n', ' '))));
    if (!ungoverned.isEmpty()) {
      lines.add(0, "No RolloutPolicy applies to " + name(ungoverned, most) + ".");
    }
    if (!steps.isEmpty()) {
      lines.add(0, "To change: " + amount(steps) + ".");
    } else if (unplanned.isEmpty()) {
      lines.add(0, "No machines will change.");
    }
    return lines.all();
  }

  /**
   * Of a long stage it shows the first Clusters and the last one, which tells when the stage ends.
   */
  private static List<String> table(List<Step> steps, Instant now, int most) {
    TextTable table =
        new TextTable("STAGE", "WAVE", "CLUSTER", "MACHINES", "EARLIEST", "WAITS FOR");
    for (List<Step> stage : group(steps, Step::stage).values()) {
      for (int i = 0; i < stage.size(); i++) {
        Step step = stage.get(i);
        if (i < most - 1 || i == stage.size() - 1) {
          table.add(
              step.stage.isEmpty() ? "-" : step.stage,
              Objects.toString(step.wave, "-"),
              step.cluster,
              step.machines,
              when(step, now),
              String.join(", ", step.waitsFor));
        } else if (i == most - 1) {
          table.add(
              "...",
              "",
              stage.size() - most + " more (--all)",
              machines(stage.subList(i, stage.size() - 1)),
              "",
              "");
        }
      }
    }
    return table.lines();
  }

  private static String name(List<String> clusters, int most) {
    return Words.count(clusters.size(), "cluster")
        + ": "
        + clusters.stream().limit(most).collect(Collectors.joining(", "))
        + (clusters.size() > most ? " " + Words.more(clusters.size() - most) : "");
  }

  private static String when(Step step, Instant now) {
    if (step.earliest == null) {
      return step.begun ? "has begun" : "-";
    }
    return step.earliest.isAfter(now) ? Words.time(step.earliest) : "now";
  }

  private static Map<String, List<Step>> group(List<Step> steps, Function<Step, String> key) {
    return steps.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  private static int machines(List<Step> steps) {
    return steps.stream().mapToInt(Step::machines).sum();
  }

  private static String amount(List<Step> steps) {
    return Words.count(machines(steps), "machine") + " in " + Words.count(steps.size(), "cluster");
  }
}
