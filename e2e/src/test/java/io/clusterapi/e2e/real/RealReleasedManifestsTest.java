package io.clusterapi.e2e.real;

import io.clusterapi.e2e.compatibility.ReleasedCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release's generated manifests for Docker work unchanged. */
@Tag("long")
@Tag("real")
class RealReleasedManifestsTest {
  @Test
  void eachBecomesReadyAndItsRegenerationReplacesNoMachine() throws IOException {
    try (RealCluster site = new RealCluster("real-released-")) {
      site.startPlane();
      for (String name : ReleasedCluster.names("docker-.*")) {
        ReleasedCluster cluster = new ReleasedCluster(site.api(), name);
        try {
          cluster.create();
          cluster.awaitSettled();
          cluster.assertThatRegenerationReplacesNoMachine();
        } finally {
          cluster.delete();
        }
      }
    }
  }
}
