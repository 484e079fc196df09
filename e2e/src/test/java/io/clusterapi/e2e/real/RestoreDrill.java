package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static io.clusterapi.e2e.real.RealCluster.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Fills a real cluster with data and a Pod, restores it, and checks that both have lasted. */
final class RestoreDrill {
  static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final int CONFIG_MAPS = 1000;
  private static final int WHOLE_LOG = 100_000;

  private final RealCluster cluster;
  private final List<String> workers;
  private final long podStart;

  RestoreDrill(RealCluster cluster) {
    this.cluster = cluster;
    this.workers = listWorkers();
    RealCluster.apply(
        cluster.workload(),
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: clock, namespace: default}
        spec:
          restartPolicy: Never
          containers:
          - {name: clock, image: 'busybox:1.35.0', command: [sh, -c, 'while date +%s; do sleep 1; done']}
        """);
    IntStream.range(0, CONFIG_MAPS).parallel().forEach(this::write);
    cluster.until("the Pod runs", () -> readTick(1) > 0);
    this.podStart = readTick(WHOLE_LOG);
  }

  private void write(int number) {
    ObjectNode map =
        Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
    map.putObject("metadata")
        .put("name", "data-" + number)
        .put("namespace", NAMESPACE)
        .putObject("labels")
        .put("drill", "data");
    map.putObject("data").put("number", Integer.toString(number));
    assertThat(cluster.workload().create(map)).isTrue();
  }

  /**
   * Takes a snapshot into the store "main". Then it writes a ConfigMap that a restore must lose.
   */
  void takeSnapshot() {
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: %s
        kind: EtcdSnapshot
        metadata: {name: noon, namespace: default}
        spec: {clusterName: demo, storeName: main}
        """
            .formatted(OPERATIONS));
    awaitReason("EtcdSnapshot", "noon", "SnapshotVerified");
    write(CONFIG_MAPS);
  }

  void createRestore(String name) {
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: %s
        kind: EtcdRestore
        metadata: {name: %s, namespace: default}
        spec: {clusterName: demo, clusterUID: %s, snapshotName: noon, destroyControlPlane: true}
        """
            .formatted(
                OPERATIONS,
                name,
                cluster
                    .api()
                    .get(CORE, "Cluster", NAMESPACE, "demo")
                    .orElseThrow()
                    .at("/metadata/uid")));
  }

  /** Waits for a reason of the condition Ready, and prints each message on the way. */
  void awaitReason(String kind, String name, String reason) {
    Set<String> seen = new HashSet<>();
    AtomicReference<String> last = new AtomicReference<>();
    cluster.until(
        kind + " " + name + " says " + reason,
        () -> {
          JsonNode object = cluster.api().get(OPERATIONS, kind, NAMESPACE, name).orElseThrow();
          JsonNode ready = condition(object, "Ready");
          last.set(ready.path("reason").asText());
          if (seen.add(ready.path("message").asText())) {
            System.out.println(last + ": " + ready.path("message").asText());
          }
          return last.get().equals(reason) || is(object, "Ready") || is(object, "Stalled");
        });
    assertThat(last).hasValue(reason);
  }

  void checkNothingIsLost() {
    assertThat(cluster.workload().list("v1", "ConfigMap", NAMESPACE, "drill=data").items())
        .extracting(map -> map.at("/data/number").asInt())
        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, CONFIG_MAPS).boxed().toList());
    assertThat(listWorkers()).isEqualTo(workers);
    // The Pod's status comes from the snapshot and proves nothing. Its log comes from the worker.
    long now = Instant.now().getEpochSecond();
    cluster.until("the Pod still runs", () -> readTick(1) >= now);
    assertThat(readTick(WHOLE_LOG)).as("the start of its container").isEqualTo(podStart);
  }

  /** The time that the Pod printed so many lines ago. */
  private long readTick(int lines) {
    return Long.parseLong(
        cluster.workload().log(NAMESPACE, "clock", lines).lines().findFirst().orElseThrow());
  }

  private List<String> listWorkers() {
    return cluster.workers().stream()
        .filter(machine -> !machine.path("metadata").has("deletionTimestamp"))
        .map(machine -> machine.at("/metadata/uid").asText())
        .toList();
  }
}
