package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code qualify} with provider-docker on real nodes, while a workload runs in its cluster. */
@Tag("long")
@Tag("real")
class RealQualificationTest {
  // The versions of deploy/node-image/versions.
  private static final String OLD = "v1.33.4";
  private static final String NEW = "v1.34.3";

  private static final String HELLO =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: hello, namespace: default}
      spec:
        selector: {matchLabels: {app: hello}}
        template:
          metadata: {labels: {app: hello}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: web, image: "busybox:1.35.0", command: [httpd, -f, -p, "8080"]}]
      """;

  @Test
  void dockerQualifiesAndTheUpgradeKeepsTheClusterAvailable(@TempDir Path directory)
      throws Exception {
    Path report = directory.resolve("report.json");
    String command =
        "qualify -i docker --yes --worker-machine-count 1 --timeout 10m --kubernetes-version %s --upgrade-to %s --report %s"
            .formatted(OLD, NEW, report);
    try (RealCluster cluster = new RealCluster("real-qualification-")) {
      cluster.startPlane();
      FutureTask<String> qualification = new FutureTask<>(() -> cluster.clusterctl(0, command));
      new Thread(qualification, "qualify").start();
      try {
        observeTheUpgrade(cluster);
      } finally {
        // The command deletes its cluster, also after a failure.
        qualification.get();
      }
    }
    assertThat(Mapper.json().readTree(report.toFile()).path("steps").findValuesAsText("result"))
        .hasSize(10)
        .containsOnly("passed");
    assertThat(report)
        .content()
        .contains(
            "Kubernetes v1.33.4 responds", "Kubernetes v1.34.3 responds", "another read the data");
  }

  private static void observeTheUpgrade(RealCluster cluster) {
    ClusterObserver observer = new ClusterObserver(cluster);
    cluster.followTheOnlyCluster();
    RealCluster.apply(cluster.workload(), HELLO);
    cluster.until("the Pod runs", () -> observer.nodesOfHello().size() == 1);
    cluster.until(
        "the upgrade has begun",
        () ->
            cluster.controlPlane().stream()
                .anyMatch(machine -> machine.at("/spec/version").asText().equals(NEW)));
    observer.keeping(
        "Available",
        () ->
            cluster.until(
                "every Node is replaced",
                () ->
                    cluster.nodes().stream()
                        .map(node -> node.at("/status/nodeInfo/kubeletVersion").asText())
                        .toList()
                        .equals(List.of(NEW, NEW))));
    cluster.until("the Pod runs again", () -> observer.nodesOfHello().size() == 1);
  }
}
