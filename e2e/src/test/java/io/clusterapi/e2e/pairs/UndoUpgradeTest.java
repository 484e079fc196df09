package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.model.conditions.Conditions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
  private static final String OLD = Site.VERSIONS.get(1);
  private static final String NEW = Site.VERSIONS.get(2);

  @ParameterizedTest(name = "class {0}, policy {1}")
  @CsvSource({"true,false", "true,true", "false,true"})
  void anUpgradeIsUndone(boolean ofClass, boolean held, @TempDir Path clone) throws Throwable {
    Site.Shape shape = new Site.Shape(ofClass, !ofClass, held, false, 1);
    try (SimulatedRun simulation = new SimulatedRun("Undo", Settings.seed())) {
      simulation.inside(() -> {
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
    assertThat(clusterctl(site, 1, "upgrade undo shop")).contains("No usable snapshot");
    upgradeBehindABrokenStore(site);
    ApiClient workload =
        ApiClient.of(
            Files.writeString(site.folder.resolve("kubeconfig"), site.cluster().kubeconfig()));
    write(workload, "before");
    reader.follow("upgrade-cluster.md", "Upgrade the cluster");
    write(workload, "after");
    if (site.shape.held()) {
      site.demandApproval();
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

    repeatUndo(site);
  }

  /** This first upgrade also leaves a snapshot to which no undo may go back by itself. */
  private static void upgradeBehindABrokenStore(Site site) throws Exception {
    site.schedule("missing");
    if (site.shape.ofClass()) {
      site.patch(CORE, "Cluster", "spec: {topology: {version: %s}}".formatted(OLD));
    } else {
      site.patch(CONTROL_PLANE, "KubeadmControlPlane", "spec: {version: %s}".formatted(OLD));
    }
    site.cluster()
        .await(
            "the hold",
            () ->
                site.api().list(CONTROL_PLANE, "KubeadmControlPlane", NAMESPACE).items().stream()
                    .anyMatch(plane ->
                        Conditions.message(Conditions.read(plane), "RollingOut")
                            .contains("napshot")));
    // No object shows when machine-svc has heard of the new version. The time is virtual.
    await().during(Duration.ofSeconds(5)).until(() -> site.runs(Site.VERSIONS.getFirst()));
    String worker =
        site.api()
            .list(CORE, "Machine", NAMESPACE, "cluster.x-k8s.io/deployment-name")
            .items()
            .getFirst()
            .at("/metadata/name")
            .asText();
    site.api().delete(CORE, "Machine", NAMESPACE, worker);
    site.cluster().await("a new worker during the hold", () -> site.runs(Site.VERSIONS.getFirst()));

    site.upgrades++;
    site.workers++;
    site.declare();
    site.cluster()
        .await("a further worker during the hold", () -> site.runs(Site.VERSIONS.getFirst()));
    site.schedule("main");
    site.cluster().await("the first upgrade", () -> site.runs(OLD));
  }

  private static void repeatUndo(Site site) {
    assertThat(clusterctl(site, 0, "upgrade undo shop --yes"))
        .contains("runs " + OLD, "--snapshot");
    List<String> restores = site.api().names(OPERATIONS, "EtcdRestore", NAMESPACE);
    assertThat(restores).hasSize(1);

    site.api().delete(OPERATIONS, "EtcdRestore", NAMESPACE, restores.getFirst());
    await().until(() -> site.find("EtcdRestore", restores.getFirst()).isEmpty());
    String refusal = clusterctl(site, 1, "upgrade undo shop --yes");
    assertThat(refusal).contains("Nothing has changed");
    assertThat(site.runs(OLD)).isTrue();

    String option = refusal.substring(refusal.indexOf("--snapshot")).strip();
    assertThat(clusterctl(site, 0, "upgrade undo shop --dry-run " + option))
        .contains("will be rolled back to " + Site.VERSIONS.getFirst());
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
