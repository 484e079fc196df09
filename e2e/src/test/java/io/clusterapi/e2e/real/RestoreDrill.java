package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static io.clusterapi.e2e.real.RealCluster.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.LostKeys;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills a cluster of one control-plane machine and one worker with data and a Pod, lets it lose its
 * control plane, and checks that both have lasted. Real and simulated machines pass the same
 * drills.
 */
public final class RestoreDrill {
  static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  public static final String FOLDER_STORE =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: main-keys, namespace: default}
      stringData: {keys: '%s'}
      ---
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: SnapshotStore
      metadata: {name: main, namespace: default}
      spec: {folder: {name: main}, encryption: {secretName: main-keys}}
      """
          .formatted(Base64.getEncoder().encodeToString(new byte[32]));

  private static final String RESTORE = "EtcdRestore";
  private static final String HOOK =
      "metadata: {annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io/test: %s}}";
  private static final int CONFIG_MAPS = 1000;
  private static final int WHOLE_LOG = 100_000;

  private DrillSite cluster;
  private final List<String> workers;
  private final String pod;
  private final long podStart;
  private String snapshot;

  public RestoreDrill(DrillSite cluster) {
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
    cluster.until(
        "the Pod runs",
        () -> is(readPod(), "Ready") && (!cluster.runsContainers() || readTick(1) > 0));
    this.pod = identify(readPod());
    this.podStart = cluster.runsContainers() ? readTick(WHOLE_LOG) : 0;
  }

  /**
   * The host of the only control-plane Machine is destroyed, and a restore brings the data back.
   */
  public void loseTheOnlyMachine() {
    loseTheOnlyMachineAfter(() -> {});
  }

  /** The same, with a change between the snapshot and the loss. */
  void loseTheOnlyMachineAfter(Runnable change) {
    takeSnapshot("morning");
    change.run();
    cluster.controlPlane().forEach(cluster::destroy);

    createRestore("first");
    awaitReason(RESTORE, "first", "Restored");

    checkNothingIsLost();
    cluster.awaitReady(1, 1);
  }

  /**
   * Another management plane takes over after the snapshot, and restores it. The snapshot has no
   * marker, so the successor must write it again. The old management plane runs all the time.
   *
   * @param succession restores the management plane, and returns the cluster as the new one has it
   */
  public void loseTheOnlyMachineUnderASuccessor(Supplier<DrillSite> succession) {
    DrillSite old = cluster;
    takeSnapshot("unmarked");
    cluster = succession.get();
    cluster.until("the successor has written its marker", () -> findMarker().isPresent());
    ObjectNode written = findMarker().orElseThrow();
    cluster.until("the old management plane is fenced", () -> isFenced(old));

    cluster.controlPlane().forEach(cluster::destroy);
    createRestore("fenced");
    awaitReason(RESTORE, "fenced", "Restored");
    checkNothingIsLost();
    cluster.awaitReady(1, 1);
    cluster.until("the marker is back", () -> findMarker().isPresent());
    ObjectNode rewritten = findMarker().orElseThrow();
    assertThat(rewritten.get("data")).isEqualTo(written.get("data"));
    assertThat(rewritten.at("/metadata/uid")).isNotEqualTo(written.at("/metadata/uid"));
    assertThat(isFenced(old)).isTrue();
    assertThat(isFenced(cluster)).isFalse();
  }

  private Optional<ObjectNode> findMarker() {
    return cluster.workload().get("v1", "ConfigMap", "kube-system", "capi-manager");
  }

  private static boolean isFenced(DrillSite site) {
    JsonNode object = site.api().get(CORE, "Cluster", NAMESPACE, site.clusterName()).orElseThrow();
    return condition(object, "Paused").path("reason").asText().equals("ManagedElsewhere");
  }

  /** The only control-plane Machine is deleted. Its successor takes over the data. */
  public void deleteTheOnlyMachine() {
    String only = name(cluster.controlPlane().getFirst());
    cluster.api().delete(CORE, "Machine", NAMESPACE, only);

    cluster.until(only + " is gone", () -> !listControlPlane().contains(only));
    cluster.awaitReady(1, 1);
    checkNothingIsLost();
  }

  /**
   * Two of three members and all Secrets are lost, and controlplane-svc is killed at each step of
   * the restore. The drill holds each short step open, so that the kill cannot miss it. The store
   * must be {@link #FOLDER_STORE}.
   */
  public void loseTheQuorumAndKillAtEachStep() {
    String name = cluster.clusterName();
    patch(CONTROL_PLANE, "KubeadmControlPlane", name + "-control-plane", "spec: {replicas: 3}");
    cluster.awaitReady(3, 1);
    RealCluster.apply(cluster.workload(), "apiVersion: v1\nkind: Node\nmetadata: {name: silent}");
    takeSnapshot("noon");
    List<ObjectNode> old = cluster.controlPlane();
    String survivor = name(old.get(2));
    patch(CORE, "Machine", survivor, HOOK.formatted("held"));
    old.subList(0, 2).forEach(cluster::destroy);
    for (String purpose : List.of("ca", "etcd", "proxy", "sa", "kubeconfig")) {
      LostKeys.delete(cluster.api(), NAMESPACE, name + "-" + purpose);
    }
    LostKeys.delete(cluster.api(), NAMESPACE, "main-keys");

    createRestore("back");
    killDuring("Checking");
    RealCluster.apply(cluster.api(), FOLDER_STORE);
    killDuring("RemovingMachines");
    cluster.until(
        "only the living member is left", () -> listControlPlane().equals(List.of(survivor)));
    cluster.holdBoots(true);
    patch(CORE, "Machine", survivor, HOOK.formatted("null"));
    killDuring("Booting");
    cluster.holdBoots(false);
    killDuring("Reconnecting");
    assertThat(listControlPlane()).hasSize(1).doesNotContain(survivor);
    cluster.workload().delete("v1", "Node", "", "silent");
    killDuring("Restored");

    checkNothingIsLost();
    cluster.awaitReady(3, 1);
  }

  /**
   * Follows {@link #loseTheQuorumAndKillAtEachStep}. Both restores are refused, and no Machine
   * goes.
   *
   * @param folder holds the store's files
   */
  public void repeatTheRestoreAndDamageTheSnapshot(Path folder) throws IOException {
    List<String> before = listControlPlane();
    cluster.api().delete(OPERATIONS, RESTORE, NAMESPACE, "back");
    cluster.until(
        "the EtcdRestore is gone",
        () -> cluster.api().get(OPERATIONS, RESTORE, NAMESPACE, "back").isEmpty());
    createRestore("back");
    awaitReason(RESTORE, "back", "AlreadyRestored");

    List<ObjectNode> snapshots = cluster.api().list(OPERATIONS, "EtcdSnapshot", NAMESPACE).items();
    assertThat(snapshots).as("no last snapshot that failed").allMatch(one -> is(one, "Ready"));
    try (Stream<Path> walk = Files.walk(folder)) {
      assertThat(walk.filter(Files::isRegularFile))
          .as("each snapshot and its manifest, but no copy")
          .hasSize(2 * snapshots.size());
    }
    JsonNode taken =
        cluster.api().get(OPERATIONS, "EtcdSnapshot", NAMESPACE, snapshot).orElseThrow();
    Path file = folder.resolve("main").resolve(taken.at("/status/path").asText());
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    createRestore("damaged");
    awaitReason(RESTORE, "damaged", "SnapshotDamaged");
    cluster.until(
        "the failed restore has caused a new check of the snapshot",
        () ->
            !is(
                cluster.api().get(OPERATIONS, "EtcdSnapshot", NAMESPACE, snapshot).orElseThrow(),
                "Ready"));
    awaitReason("EtcdSnapshot", snapshot, "SnapshotDamaged");

    cluster.awaitReady(3, 1);
    assertThat(listControlPlane()).isEqualTo(before);
  }

  private void killDuring(String step) {
    awaitReason(RESTORE, "back", step);
    cluster.restartControlPlaneService();
  }

  private void patch(String apiVersion, String kind, String name, String yaml) {
    RealCluster.patch(cluster.api(), apiVersion, kind, name, yaml);
  }

  private List<String> listControlPlane() {
    return cluster.controlPlane().stream().map(RealCluster::name).toList();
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
  private void takeSnapshot(String name) {
    snapshot = name;
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: %s
        kind: EtcdSnapshot
        metadata: {name: %s, namespace: default}
        spec: {clusterName: %s, storeName: main}
        """
            .formatted(OPERATIONS, name, cluster.clusterName()));
    awaitReason("EtcdSnapshot", name, "SnapshotVerified");
    write(CONFIG_MAPS);
  }

  private void createRestore(String name) {
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: %s
        kind: EtcdRestore
        metadata: {name: %s, namespace: default}
        spec: {clusterName: %s, clusterUID: %s, snapshotName: %s, destroyControlPlane: true}
        """
            .formatted(
                OPERATIONS,
                name,
                cluster.clusterName(),
                cluster
                    .api()
                    .get(CORE, "Cluster", NAMESPACE, cluster.clusterName())
                    .orElseThrow()
                    .at("/metadata/uid"),
                snapshot));
  }

  /** Waits for a reason of the condition Ready, and prints each message on the way. */
  private void awaitReason(String kind, String name, String reason) {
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

  private void checkNothingIsLost() {
    assertThat(cluster.workload().list("v1", "ConfigMap", NAMESPACE, "drill=data").items())
        .extracting(map -> map.at("/data/number").asInt())
        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, CONFIG_MAPS).boxed().toList());
    assertThat(listWorkers()).isEqualTo(workers);
    assertThat(identify(readPod())).isEqualTo(pod);
    cluster.until("the Pod is ready", () -> is(readPod(), "Ready"));
    if (cluster.runsContainers()) {
      checkTheContainerNeverStopped();
    }
  }

  private JsonNode readPod() {
    return cluster.workload().get("v1", "Pod", NAMESPACE, "clock").orElseThrow();
  }

  private static String identify(JsonNode pod) {
    return pod.at("/metadata/uid") + " on " + pod.at("/spec/nodeName");
  }

  /** The Pod's status comes from the snapshot and proves little. Its log comes from the worker. */
  private void checkTheContainerNeverStopped() {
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
