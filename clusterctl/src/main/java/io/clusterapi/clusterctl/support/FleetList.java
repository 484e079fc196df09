package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.model.support.Diagnostics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One line for each cluster of a scope, and the choice of those that get a folder. Pure. */
final class FleetList {
  private static final int MOST = 10_000;
  private static final int LONGEST_STATE = 200;

  /** The conditions that say that a cluster is busy or in trouble, with that status. */
  private static final Set<String> UNSETTLED =
      Set.of(
          "Deleting=True",
          "Paused=True",
          "RollingOut=True",
          "ScalingUp=True",
          "ScalingDown=True",
          "Remediating=True",
          "TopologyReconciled=False",
          "ControlPlaneMachinesReady=False",
          "WorkerMachinesReady=False",
          "ControlPlaneMachinesUpToDate=False",
          "WorkerMachinesUpToDate=False");

  /** The most urgent comes first. */
  private enum Need {
    TROUBLE,
    UNSETTLED,
    NONE
  }

  private record Row(Scope cluster, Need need, boolean available, String state) {}

  private final Set<Scope> failing;
  private final List<Row> rows = new ArrayList<>();

  /**
   * @param failing the clusters with a failed call or a failing operation
   */
  FleetList(Set<Scope> failing) {
    this.failing = failing;
  }

  /** Returns whether there is room for more. */
  boolean add(ObjectNode cluster) {
    Scope name =
        new Scope(
            cluster.at("/metadata/namespace").asText(), cluster.at("/metadata/name").asText());
    boolean available = false;
    List<String> states = new ArrayList<>();
    for (JsonNode condition : cluster.at("/status/conditions")) {
      String state = condition.path("type").asText() + "=" + condition.path("status").asText();
      available |= state.equals("Available=True");
      if (UNSETTLED.contains(state)) {
        states.add(state);
      }
    }
    if (failing.contains(name)) {
      states.add("failed calls");
    }
    Need need = !available ? Need.TROUBLE : states.isEmpty() ? Need.NONE : Need.UNSETTLED;
    rows.add(new Row(name, need, available, Summary.cut(String.join(", ", states), LONGEST_STATE)));
    return !isFull();
  }

  boolean isFull() {
    return rows.size() >= MOST;
  }

  int size() {
    return rows.size();
  }

  /** The clusters in most need. Among equals, the namespaces take turns. */
  List<Scope> choose(int most) {
    List<Scope> chosen = new ArrayList<>();
    for (Need need : Need.values()) {
      Map<String, List<Scope>> namespaces =
          rows.stream()
              .filter(row -> row.need() == need)
              .map(Row::cluster)
              .collect(Collectors.groupingBy(Scope::namespace, TreeMap::new, Collectors.toList()));
      chosen.addAll(Diagnostics.takeInTurns(namespaces.values(), most - chosen.size()));
    }
    return chosen;
  }

  String describe() {
    return "Clusters: %d, of which %d not available. clusters.txt lists them."
        .formatted(rows.size(), rows.stream().filter(row -> !row.available()).count());
  }

  List<String> lines() {
    TextTable table = new TextTable("NAMESPACE", "NAME", "AVAILABLE", "STATE");
    rows.stream()
        .sorted(Comparator.comparing(Row::need))
        .forEach(row ->
            table.add(
                row.cluster().namespace(), row.cluster().cluster(), row.available(), row.state()));
    return table.lines();
  }
}
