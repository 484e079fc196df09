package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's steps upgrade a cluster, and bring back its earlier version and data. */
@Tag("ci")
@Tag("simulated")
class UndoUpgradeTest {
  private static final String OLD = Site.VERSIONS.get(0);
  private static final String NEW = Site.VERSIONS.get(1);

  @ParameterizedTest(name = "class {0}, policy {1}")
  @CsvSource({"true,false", "true,true", "false,true"})
  void anUpgradeIsUndone(boolean ofClass, boolean held, @TempDir Path clone) throws Throwable {
    Site.Shape shape = new Site.Shape(ofClass, !ofClass, held, false, 1);
    try (SimulatedRun simulation = new SimulatedRun("Undo", Settings.seed())) {
      simulation.inside(
          () -> {
            Stack stack = Stack.start(simulation.folder(), List.of("aws"), Map.of());
            try (Reader reader = Reader.of(stack, clone)) {
              reader.with("demo", Site.NAME).with("v1.36.1", NEW);
              upgradeAndUndo(new Site(stack, shape, simulation.folder()), reader);
            }
            return null;
          });
    }
  }

  private static void upgradeAndUndo(Site site, Reader reader) throws Exception {
    site.create();
    site.cluster().awaitReady(1, site.allWorkers());
    assertThat(clusterctl(site, 1, "upgrade undo shop")).contains("no such verified snapshot");
    site.apply(
        OPERATIONS,
        "EtcdSnapshotSchedule",
        "daily",
        "{clusterSelector: {}, storeName: main, every: 24h}");
    ApiClient workload =
        ApiClient.of(
            Files.writeString(site.folder.resolve("kubeconfig"), site.cluster().kubeconfig()));
    write(workload, "before");
    reader.follow("upgrade-cluster.md", "Upgrade the cluster");
    write(workload, "after");
    if (site.shape.held()) {
      site.apply(
          OPERATIONS,
          "RolloutPolicy",
          "fleet",
          "{stages: [{name: all, clusterSelector: {}, approval: Manual}]}");
    }
    assertThat(clusterctl(site, 1, "upgrade undo shop")).contains("Nothing has changed");

    assertThat(reader.follow("undo-upgrade.md", "Undo the upgrade"))
        .contains("in Git", "version: " + OLD, "runs " + OLD);

    site.cluster().await("the older version", () -> site.runs(OLD));
    assertThat(workload.names("v1", "ConfigMap", NAMESPACE))
        .contains("before")
        .doesNotContain("after");
    assertThat(site.cluster().cluster().orElseThrow().toString()).doesNotContain("undo-upgrade-to");
    site.assertOneInstancePerMachine();
  }

  private static void write(ApiClient workload, String name) {
    workload.create(
        yaml(
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}"
                .formatted(name)));
  }

  private static String clusterctl(Site site, int exitCode, String line) {
    return Commands.clusterctl(site.plane.local().kubeconfig(), exitCode, line);
  }
}
