package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One cluster of real nodes loses its control plane in two ways. Its store is a folder. */
@Tag("long")
@Tag("real")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRestoreTest {
  private static final String RESTORE = "EtcdRestore";
  private static final String HOOK =
      "metadata: {annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io/test: %s}}";

  @TempDir static Path folder;
  private RealCluster cluster;
  private RestoreDrill drill;

  @BeforeAll
  void createCluster() throws Exception {
    cluster = new RealCluster("real-restore-");
    cluster.quickstart();
    cluster.awaitReady(1, 1);
    cluster.addFolderStore(folder);
    drill = new RestoreDrill(cluster);
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
      cluster.removeContainers();
    }
  }

  @Test
  @Order(1)
  void theOnlyControlPlaneMachineIsDeletedAndTheClusterLivesWithItsData() {
    String only = name(cluster.controlPlane().get(0));
    cluster.api().delete(CORE, "Machine", NAMESPACE, only);

    cluster.until(only + " is gone", () -> !listControlPlane().contains(only));
    cluster.awaitReady(1, 1);
    drill.checkNothingIsLost();
  }

  /** The test holds each short step open, so that the kill cannot miss it. */
  @Test
  @Order(2)
  void twoOfThreeMembersAreLostAndTheRestoreGoesOnAfterAKillAtEachStep() {
    cluster.patch(
        CONTROL_PLANE, "KubeadmControlPlane", "demo-control-plane", "spec: {replicas: 3}");
    cluster.awaitReady(3, 1);
    RealCluster.apply(cluster.workload(), "apiVersion: v1\nkind: Node\nmetadata: {name: silent}");
    drill.takeSnapshot();
    List<ObjectNode> old = cluster.controlPlane();
    String survivor = name(old.get(2));
    cluster.patch(CORE, "Machine", survivor, HOOK.formatted("held"));
    old.subList(0, 2).forEach(cluster::destroy);
    for (String secret :
        List.of("demo-ca", "demo-etcd", "demo-proxy", "demo-sa", "demo-kubeconfig", "main-keys")) {
      cluster.api().delete("v1", "Secret", NAMESPACE, secret);
    }

    drill.createRestore("back");
    killDuring("Checking");
    RealCluster.apply(cluster.api(), RealCluster.FOLDER_STORE);
    killDuring("RemovingMachines");
    cluster.until(
        "only the living member is left", () -> listControlPlane().equals(List.of(survivor)));
    cluster.patch(CORE, "Machine", survivor, HOOK.formatted("null"));
    killDuring("Booting");
    killDuring("Reconnecting");
    assertThat(listControlPlane()).hasSize(1).doesNotContain(survivor);
    cluster.workload().delete("v1", "Node", "", "silent");
    killDuring("Restored");

    drill.checkNothingIsLost();
    cluster.awaitReady(3, 1);
  }

  @Test
  @Order(3)
  void neitherTheSameRestoreNorADamagedSnapshotDeletesAnything() throws Exception {
    List<String> before = listControlPlane();
    cluster.api().delete(RestoreDrill.OPERATIONS, RESTORE, NAMESPACE, "back");
    drill.createRestore("back");
    drill.awaitReason(RESTORE, "back", "AlreadyRestored");

    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> files = walk.filter(Files::isRegularFile).toList();
      assertThat(files).as("the snapshot and its manifest, but no copy").hasSize(2);
      Path snapshot = Collections.max(files, Comparator.comparing(file -> file.toFile().length()));
      byte[] bytes = Files.readAllBytes(snapshot);
      bytes[bytes.length / 2] ^= 1;
      Files.write(snapshot, bytes);
    }
    drill.createRestore("damaged");
    drill.awaitReason(RESTORE, "damaged", "SnapshotDamaged");

    cluster.awaitReady(3, 1);
    assertThat(listControlPlane()).isEqualTo(before);
  }

  private void killDuring(String step) {
    drill.awaitReason(RESTORE, "back", step);
    cluster.restartControlPlaneService(Map.of());
  }

  private List<String> listControlPlane() {
    return cluster.controlPlane().stream().map(RealCluster::name).toList();
  }
}
