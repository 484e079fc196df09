package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.snapshots.S3Server;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One cluster of real nodes, from nothing to deleted, by the README's command. */
@Tag("ci")
@Tag("real")
class RealClusterTest {
  @Test
  void theQuickStartsClusterOutlivesItsControlPlaneAndItsDeletionLeavesNothing(
      @TempDir Path buckets) throws Exception {
    try (RealCluster cluster = new RealCluster("real-cluster-")) {
      assertThat(cluster.quickstart())
          .contains("Cluster default/demo is Ready: 1/1 control plane, 1/1 workers")
          .contains("Hello from Pod hello-")
          .containsPattern("Storage class +standard");
      cluster.awaitReady(1, 1);
      assertThat(cluster.nodes())
          .extracting(RealClusterTest::providerId)
          .allMatch(id -> id.startsWith("docker:////demo-"))
          .containsExactlyInAnyOrderElementsOf(
              cluster.machines("").stream().map(RealClusterTest::providerId).toList());
      try (S3Server s3 = S3Server.start(buckets, cluster.findHostAddress())) {
        RealCluster.apply(
            cluster.api(), s3.storeManifest(RealCluster.NAMESPACE, RealCluster.STORE));
        new RestoreDrill(cluster).loseTheOnlyMachine();
      }

      cluster.deleteAndCheck();
    }
  }

  private static String providerId(JsonNode object) {
    return object.at("/spec/providerID").asText();
  }
}
