package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.fault.FleetRepository.Stage;
import io.clusterapi.local.LedgerReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Judges a rollout by the cloud's ledger. A Cluster changes while it has a host too many. */
final class FleetLedger {
  private final int port;
  private final List<Stage> stages;
  private final Map<String, String> clusterOfHost = new HashMap<>();
  private final Set<String> touched = new TreeSet<>();
  private final Map<String, Integer> surplus = new HashMap<>();
  private final Map<String, Integer> peaks = new LinkedHashMap<>();
  private int read;

  /** Judges what happens from here on. */
  FleetLedger(int port, List<Stage> stages, Map<String, String> ownerToCluster) {
    this.port = port;
    this.stages = stages;
    this.read = LedgerReader.read(port, false).size();
    clusterOfHost.putAll(ownerToCluster);
  }

  /**
   * Checks limits and order at each new entry.
   *
   * @param ownerToCluster lists the Cluster by UID of each MaasMachine that exists
   * @return the Clusters that got or lost a host
   */
  Set<String> check(Supplier<Map<String, String>> ownerToCluster) {
    // The ledger first: a MaasMachine is older than its host, so the list then has every owner.
    List<JsonNode> entries = LedgerReader.read(port, false);
    clusterOfHost.putAll(ownerToCluster.get());
    for (JsonNode entry : entries.subList(read, entries.size())) {
      String action = entry.path("action").asText();
      if (entry.path("type").asText().equals("machine") && action.matches("create|delete")) {
        String cluster = clusterOfHost.get(entry.path("tags").path("agent_name").asText());
        assertThat(cluster).as("the Cluster of %s", entry).isNotNull();
        take(cluster, action.equals("create") ? 1 : -1);
      }
    }
    read = entries.size();
    return touched;
  }

  private void take(String cluster, int hosts) {
    touched.add(cluster);
    surplus.merge(cluster, hosts, Integer::sum);
    for (Stage stage : stages) {
      List<String> changing =
          stage.clusters().stream().filter(name -> surplus.getOrDefault(name, 0) != 0).toList();
      if (stage.clusters().contains(cluster)) {
        assertThat(changing)
            .as("changing in " + stage.name())
            .hasSizeLessThanOrEqualTo(stage.limit());
        peaks.merge(stage.name(), changing.size(), Math::max);
        return;
      }
      assertThat(changing).as("changing beside " + cluster).isEmpty();
      assertThat(touched).as("changed before " + cluster).containsAll(stage.clusters());
    }
  }

  boolean isBalanced() {
    return surplus.values().stream().allMatch(hosts -> hosts == 0);
  }

  /** The most Clusters that changed at once, by stage. */
  Map<String, Integer> peaks() {
    return peaks;
  }
}
