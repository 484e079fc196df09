package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.is;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade under a class fails on real nodes, and one command undoes it. */
@Tag("long")
@Tag("real")
class RealUndoTest {
  private static final String OLD = "v1.33.4";
  private static final String NEW = "v1.34.3";
  private static final String KUBEADM = "      kubeadmConfigSpec:\n";

  /** Kubernetes 1.34 has dropped this gate, so its API server does not start. */
  private static final String DROPPED_GATE =
      "        clusterConfiguration: {apiServer: {extraArgs:"
          + " [{name: feature-gates, value: PodDisruptionConditions=true}]}}\n";

  private static final String SCHEDULE =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: EtcdSnapshotSchedule
      metadata: {name: daily, namespace: default}
      spec: {clusterSelector: {}, storeName: main, every: 24h}
      """;

  @Test
  void anUpgradeWhoseApiServerCannotStartIsUndone(@TempDir Path folder) throws Exception {
    RealCluster cluster = new RealCluster("real-undo-");
    try (cluster) {
      cluster.createFromClass(OLD, yaml -> yaml.replace(KUBEADM, KUBEADM + DROPPED_GATE));
      cluster.awaitReady(1, 1);
      cluster.addFolderStore(folder);
      cluster.write("before");
      RealCluster.apply(cluster.api(), SCHEDULE);

      cluster.clusterctl(1, "upgrade cluster demo --yes --timeout 30 --to " + NEW);
      cluster.until("the new API server has crashed", () -> hasCrashedApiServer(cluster));
      cluster.write("after");

      assertThat(cluster.clusterctl(0, "upgrade undo demo --yes --timeout 600"))
          .contains("in Git", "version: " + OLD, "runs " + OLD);

      cluster.awaitReady(1, 1);
      assertThat(cluster.readVersions()).containsExactly(OLD);
      assertThat(cluster.listConfigMaps()).contains("before").doesNotContain("after");
      cluster.until(
          "all Pods of kube-system are ready",
          () ->
              cluster.workload().list("v1", "Pod", "kube-system").items().stream()
                  .allMatch(pod -> is(pod, "Ready")));
    } finally {
      cluster.removeContainers();
    }
  }

  /** The new kubelet registers at its own API server, so the Machine gets no Node. */
  private static boolean hasCrashedApiServer(RealCluster cluster) {
    return cluster.controlPlane().stream()
        .filter(machine -> machine.at("/spec/version").asText().equals(NEW))
        .map(machine -> cluster.runOn(machine, "cat /var/log/pods/*_kube-apiserver-*/*/*.log"))
        .anyMatch(log -> log.contains("unrecognized feature gate"));
  }
}
