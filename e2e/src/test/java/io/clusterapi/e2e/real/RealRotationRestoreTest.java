package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of real nodes is restored after a whole rotation. */
@Tag("long")
@Tag("real")
class RealRotationRestoreTest extends RealRotationCase {
  @Test
  void aSnapshotFromBeforeTheRotationIsRestoredWithTheNewKeys() throws IOException, SQLException {
    Commands.clusterctl(cluster.adminKubeconfig(), 0, "snapshot take demo");
    List.of("Trust", "Switch", "Retire").forEach(this::pass);
    RealCluster.apply(
        cluster.workload(),
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: late, namespace: default}}");
    Commands.clusterctl(cluster.adminKubeconfig(), 0, "snapshot restore demo --yes");

    assertThat(cluster.workload().names("v1", "ConfigMap", RealCluster.NAMESPACE))
        .doesNotContain("late");
    assertThat(cluster.workload().names("v1", "Service", RealCluster.NAMESPACE)).contains("shop");
    assertOldCredentials(false);
    assertThat(
            cluster
                .workload()
                .get("v1", "ConfigMap", "kube-system", "extension-apiserver-authentication")
                .orElseThrow()
                .at("/data/client-ca-file")
                .asText())
        .isEqualTo(cluster.readSecret("demo-ca", "tls.crt"));

    // The snapshot's cluster-info names the old authority, and its Nodes are gone.
    cluster
        .workers()
        .forEach(
            worker ->
                cluster
                    .api()
                    .delete(
                        RealCluster.CORE,
                        "Machine",
                        RealCluster.NAMESPACE,
                        RealCluster.name(worker)));
    cluster.awaitReady(1, 1);
    assertNoKeyLeaks(OLD_AND_NEW_KEYS);
  }
}
