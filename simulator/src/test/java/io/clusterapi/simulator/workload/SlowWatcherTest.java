package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeWatch;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The services' own watch of Nodes, over HTTP/2, while many Nodes join at once. */
class SlowWatcherTest extends OnWorkloadCluster {
  private static final String BALLAST = "x".repeat(100_000);

  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final List<WorkloadException> failures = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> mayRead = new CompletableFuture<>();

  @Test
  void aWatcherThatIsAMegabyteBehindKeepsItsWatch() {
    joinWhileNobodyReads(10);

    assertThat(failures).isEmpty();
  }

  @Test
  void aWatcherThatIsFarBehindIsCutOffAndListsAgain() {
    joinWhileNobodyReads(60);

    assertThat(failures).isNotEmpty();
  }

  private void joinWhileNobodyReads(int nodes) {
    try (WorkloadClients clients =
            WorkloadClients.create(
                new WorkloadSettings(
                    CALL_TIMEOUT,
                    CALL_TIMEOUT,
                    CALL_TIMEOUT,
                    CALL_TIMEOUT,
                    CALL_TIMEOUT,
                    List.of()));
        WorkloadConnection connection = clients.connect("default/c1", cloud.kubeconfig());
        NodeWatch _ = connection.watchNodes(new Reader())) {
      await().until(() -> !seen.isEmpty());
      try {
        join(0);
        await().until(() -> seen.contains("n0"));
        for (int number = 1; number < nodes; number++) {
          join(number);
        }
      } finally {
        mayRead.complete(null);
      }
      await().until(() -> seen.size() == nodes + 1);
    }
  }

  private void join(int number) {
    client
        .nodes()
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName("n" + number)
                .addToAnnotations("ballast", BALLAST)
                .endMetadata()
                .build())
        .create();
  }

  /** Stops reading at the first new Node. */
  private final class Reader implements NodeWatch.Listener {
    @Override
    public void listed(List<NodeObservation> nodes) {
      nodes.forEach(node -> seen.add(node.name()));
    }

    @Override
    public void changed(NodeObservation node) {
      seen.add(node.name());
      if (node.name().equals("n0")) {
        mayRead.join();
      }
    }

    @Override
    public void gone(String nodeName) {}

    @Override
    public void failed(WorkloadException failure) {
      failures.add(failure);
    }
  }
}
