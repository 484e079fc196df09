package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.snapshots.S3Server;
import java.nio.file.Path;
import java.util.Optional;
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
      bootWorkerWithDeferredFile(cluster);

      cluster.deleteAndCheck();
    }
  }

  /**
   * cloud-init writes ordinary files in its first stage, the script of runcmd in the second, and
   * deferred files in the third. Only a new Machine gets the files of the edited template.
   */
  private static void bootWorkerWithDeferredFile(RealCluster cluster) {
    String old = RealCluster.name(cluster.workers().getFirst());
    cluster.patch(
        "bootstrap.cluster.x-k8s.io/v1beta2",
        "KubeadmConfigTemplate",
        "demo-md-0",
        """
        spec:
          template:
            spec:
              files:
              - {path: /etc/early, content: early}
              - {path: /etc/late, content: late, defer: true}
        """);
    cluster.patch(RealCluster.CORE, "MachineDeployment", "demo-md-0", "spec: {replicas: 2}");
    cluster.until("a second worker has joined", () -> findJoined(cluster, old).isPresent());

    JsonNode worker = findJoined(cluster, old).orElseThrow();
    String script = "/var/lib/cloud/instance/scripts/runcmd";
    assertThat(cluster.runOn(worker, "cat /etc/late; ls -1tr /etc/late /etc/early " + script))
        .containsSubsequence("late\n", "/etc/early\n", script + "\n", "/etc/late\n");
  }

  private static Optional<ObjectNode> findJoined(RealCluster cluster, String except) {
    return cluster.workers().stream()
        .filter(machine -> !RealCluster.name(machine).equals(except))
        .filter(machine -> machine.at("/status").has("nodeRef") && !providerId(machine).isEmpty())
        .findFirst();
  }

  private static String providerId(JsonNode object) {
    return object.at("/spec/providerID").asText();
  }
}
