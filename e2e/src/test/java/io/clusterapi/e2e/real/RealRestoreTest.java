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

/** One cluster of real nodes loses its control plane in two ways. Its store is a folder. */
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
}
