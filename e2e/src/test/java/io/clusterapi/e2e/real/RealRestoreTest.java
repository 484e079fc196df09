package io.clusterapi.e2e.real;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * One cluster of real nodes loses its control plane in three ways, is recovered after its deletion,
 * and takes a large snapshot. Each step starts where the one before has ended.
 */
@Tag("long")
@Tag("real")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRestoreTest {
  @TempDir static Path folder;
  private RealCluster cluster;
  private RestoreDrill drill;

  @BeforeAll
  void createCluster() throws Exception {
    cluster = new RealCluster("real-restore-");
    LargeSnapshotDrill.limitHeap(cluster);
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

  /** The later steps continue on the successor. */
  @Test
  @Order(0)
  void theFenceOfASuccessorSurvivesAnEtcdRestore() {
    RealCluster old = cluster;
    try {
      drill.loseTheOnlyMachineUnderASuccessor(() -> {
        cluster = old.restoreElsewhere(folder);
        return cluster;
      });
    } finally {
      if (cluster != old) {
        old.close();
      }
    }
  }

  @Test
  @Order(1)
  void theOnlyControlPlaneMachineIsDeletedAndTheClusterLivesWithItsData() {
    drill.deleteTheOnlyMachine();
  }

  @Test
  @Order(2)
  void twoOfThreeMembersAreLostAndTheRestoreGoesOnAfterAKillAtEachStep() {
    drill.loseTheQuorumAndKillAtEachStep();
  }

  @Test
  @Order(3)
  void neitherTheSameRestoreNorADamagedSnapshotDeletesAnything() throws Exception {
    drill.repeatTheRestoreAndDamageTheSnapshot(folder);
  }

  @Test
  @Order(4)
  void aNewlyDeclaredClusterGetsTheDataAndTheKeysOfTheLostOne() throws Exception {
    RecoveryDrill recovery = new RecoveryDrill(cluster, cluster.adminKubeconfig());

    cluster.deleteAndCheck();
    cluster.quickstart();
    cluster.awaitReady(1, 1);
    cluster.addFolderStore(folder);

    recovery.importSnapshot(cluster);
    recovery.restoreWithoutConsent(cluster, cluster.adminKubeconfig());
    recovery.recover(
        cluster,
        cluster.adminKubeconfig(),
        () -> {
          cluster.fetchKubeconfig();
          return cluster;
        });
  }

  @Test
  @Order(5)
  void aGibibyteReachesS3WithinThePodsMemoryAndEtcdutlRestoresIt(@TempDir Path directory)
      throws Exception {
    new LargeSnapshotDrill(directory).run(cluster);
  }
}
