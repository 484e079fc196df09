package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The file with the workers of a cluster: one line for each change, so that a change of one worker
 * does not write all. Guarded by the lock of the cluster's etcd.
 */
final class WorkerJournal {
  private static final String FORGOTTEN = "forgotten";
  private static final int SLACK_LINES = 256;

  private final Path file;
  private int lines;

  WorkerJournal(Path file) {
    this.file = file;
  }

  /**
   * The hosts of a cluster's state, changed as the file says. Afterwards the file has all workers:
   * the state of a restored cluster, or of an earlier simulator, brings some.
   */
  Collection<NodeHost> open(List<NodeHost> ofState) {
    Map<String, NodeHost> hosts = new LinkedHashMap<>();
    ofState.forEach(host -> hosts.put(host.machineId(), host));
    boolean exists = Files.exists(file);
    try {
      for (String line : exists ? Files.readAllLines(file) : List.<String>of()) {
        ObjectNode change;
        try {
          change = Json.object(line.getBytes(StandardCharsets.UTF_8));
        } catch (UncheckedIOException | ClassCastException _) {
          break;
        }
        if (change.has(FORGOTTEN)) {
          hosts.remove(change.get(FORGOTTEN).asText());
        } else {
          NodeHost host = Json.convert(change, NodeHost.class);
          hosts.put(host.machineId(), host);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the workers in " + file, e);
    }
    // Some clouds give a worker's ID to a later machine of the control plane.
    ofState.stream()
        .filter(NodeHost::controlPlane)
        .forEach(host -> hosts.put(host.machineId(), host));
    if (exists || !hosts.values().stream().allMatch(NodeHost::controlPlane)) {
      rewrite(hosts.values());
    }
    return hosts.values();
  }

  void put(NodeHost worker) {
    append(Json.tree(worker));
  }

  void forget(String machineId) {
    append(Json.object().put(FORGOTTEN, machineId));
  }

  private void append(ObjectNode line) {
    try {
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      lines++;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the workers to " + file, e);
    }
  }

  /** Rewrites the file if most of it is history. */
  void compact(Collection<NodeHost> hosts) {
    if (lines >= 4 * hosts.size() + SLACK_LINES) {
      rewrite(hosts);
    }
  }

  private void rewrite(Collection<NodeHost> hosts) {
    List<String> workers =
        hosts.stream()
            .filter(host -> !host.controlPlane())
            .map(host -> Json.tree(host).toString())
            .toList();
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      Files.createDirectories(file.getParent());
      Files.write(next, workers);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      lines = workers.size();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the workers to " + file, e);
    }
  }
}
