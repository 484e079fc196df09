package io.clusterapi.clusterctl.rollout;

import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.clusterctl.topology.Lines;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.rollout.PolicyState;
import io.clusterapi.rollout.Standing;
import io.clusterapi.waiting.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code rollout status}. */
public final class StatusText {
  private final Lines lines = new Lines();
  private final int most;

  private final int columns;

  private StatusText(int most, int columns) {
    this.most = most;
    this.columns = columns;
  }

  /**
   * @param waits what the most urgent Clusters wait for
   * @param most how many Clusters one table shows
   * @param columns of the terminal; 0 for no limit
   */
  public static List<String> of(
      FleetStatus status, Map<String, Wait> waits, int most, int columns) {
    StatusText text = new StatusText(most, columns);
    Map<String, List<Standing>> pending =
        status.clusters().stream()
            .filter(one -> one.state() != Standing.State.UpToDate)
            .collect(Collectors.groupingBy(Standing::policy, TreeMap::new, Collectors.toList()));
    for (PolicyState policy : status.policies()) {
      text.addPolicy(policy, Objects.requireNonNullElse(pending.remove(policy.name()), List.of()));
    }
    pending.forEach((policy, clusters) -> {
      text.lines.add(0, policy.isEmpty() ? "In no stage" : "RolloutPolicy " + policy);
      text.addClusters(clusters);
    });
    waits.forEach((cluster, wait) -> {
      text.lines.add(0, "Cluster " + cluster);
      text.addBlock(WaitText.of(wait, Math.max(0, columns - 2)));
    });
    long done =
        status.clusters().stream().filter(one -> one.state() == Standing.State.UpToDate).count();
    text.lines.add(
        0,
        "Up to date: %d of %s.".formatted(done, Words.count(status.clusters().size(), "cluster")));
    return text.lines.all();
  }

  private void addPolicy(PolicyState policy, List<Standing> clusters) {
    String state = policy.state().name().replaceAll("\\B([A-Z])", " $1").toLowerCase(Locale.ROOT);
    lines.add(0, "RolloutPolicy %s is %s".formatted(policy.name(), state));
    policy.message().lines().forEach(line -> lines.add(2, line));
    if (!policy.warning().isEmpty()) {
      lines.add(2, "Warning: " + policy.warning());
    }
    lines.add(0, "");
    TextTable table =
        new TextTable("STAGE", "PHASE", "DONE", "ROLLING", "HELD", "FAILED", "SKIPPED", "MESSAGE");
    for (RolloutPolicyStatus.Stage stage : policy.stages()) {
      String message = Objects.toString(stage.message, "");
      table.add(
          stage.name,
          stage.phase,
          number(stage.upToDate) + "/" + number(stage.clusters),
          number(stage.rolling),
          number(stage.held),
          number(stage.failed),
          number(stage.skipped),
          policy.message().contains(message) ? "" : message);
    }
    addBlock(fit(table.lines(), "MESSAGE"));
    addImages(policy.images());
    List<String> order = policy.stages().stream().map(stage -> stage.name).toList();
    addClusters(
        clusters.stream()
            .sorted(
                Comparator.comparing(Standing::state)
                    .thenComparing(one -> order.indexOf(one.stage())))
            .toList());
    addBlock(suggest(policy, clusters));
  }

  private void addImages(List<RolloutPolicyStatus.Image> images) {
    if (images.isEmpty()) {
      return;
    }
    TextTable table = new TextTable("STAGE", "IMAGE", "LOOKUP", "MESSAGE");
    images.stream()
        .limit(most)
        .forEach(image ->
            table.add(
                image.stage,
                Objects.toString(image.target, Objects.toString(image.initial, "")),
                image.lookup,
                Objects.toString(image.message, "")));
    List<String> block = fit(table.lines(), "MESSAGE");
    if (images.size() > most) {
      block.add(Words.more(images.size() - most));
    }
    addBlock(block);
  }

  private void addClusters(List<Standing> clusters) {
    if (clusters.isEmpty()) {
      return;
    }
    TextTable table = new TextTable("CLUSTER", "STAGE", "STATE", "CHANGE", "MACHINES", "WHY");
    clusters.stream()
        .limit(most)
        .forEach(one ->
            table.add(
                one.cluster(), one.stage(), one.state(), one.change(), one.machines(), why(one)));
    List<String> block = fit(table.lines(), "WHY");
    if (clusters.size() > most) {
      block.add(Words.more(clusters.size() - most));
    }
    addBlock(block);
  }

  /** Moves a last cell that is too long for the terminal below its row. */
  private List<String> fit(List<String> rows, String lastTitle) {
    int start = rows.getFirst().indexOf(lastTitle);
    List<String> fitted = new ArrayList<>();
    for (String row : rows) {
      if (columns == 0 || row.length() + 2 <= columns || row.length() <= start) {
        fitted.add(row);
      } else {
        Lines cell = new Lines();
        cell.add(2, row.substring(start));
        fitted.add(row.substring(0, start).stripTrailing());
        fitted.addAll(cell.all());
      }
    }
    return fitted;
  }

  /** The table names stage and policy already. */
  private static String why(Standing one) {
    return Stream.of(
            one.rotating() ? "rotates credentials" : "",
            one.cause().isEmpty() ? "" : "replaces Machines " + one.cause(),
            one.message()
                .replace(
                    " in stage %s of RolloutPolicy %s".formatted(one.stage(), one.policy()), ""),
            one.deferred().isEmpty() ? "" : "change " + one.deferred() + " is queued behind it")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static List<String> suggest(PolicyState policy, List<Standing> clusters) {
    return switch (policy.state()) {
      case Paused ->
          List.of("To continue: clusterctl rollout resume policy/" + arguments(policy.name(), ""));
      case AwaitingApproval ->
          policy.stages().stream()
              .filter(PolicyState::awaitsApproval)
              .map(stage ->
                  "To continue: clusterctl rollout approve "
                      + arguments(
                          policy.name(), " " + stage.name + " --change " + stage.changeToApprove))
              .toList();
      case Stopped ->
          clusters.stream()
              .filter(one -> one.state().compareTo(Standing.State.Blocked) <= 0)
              .limit(1)
              .map(one -> arguments(one.cluster(), ""))
              .flatMap(cluster ->
                  Stream.of(
                      "To investigate:         clusterctl describe cluster " + cluster,
                      "To skip the cluster:    clusterctl rollout skip " + cluster))
              .toList();
      case Complete, InProgress -> List.of();
    };
  }

  private static String arguments(String key, String more) {
    String[] parts = key.split("/", 2);
    return parts[1] + more + " -n " + parts[0];
  }

  private void addBlock(List<String> block) {
    if (!block.isEmpty()) {
      lines.addWhole(2, block);
      lines.add(0, "");
    }
  }

  private static int number(Integer count) {
    return count == null ? 0 : count;
  }
}
