package io.clusterapi.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.clients.PackageShell.Ended;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Helm 4 waits for a cluster, and the packaged notifier tells the same story from one topic. */
@Tag("ci")
@OnThePackage
class HelmWaitTest {
  private static final String OLD = "v1.34.6";
  private static final String NEW = "v1.35.3";
  private static final String TIMED_OUT = "deadline exceeded";

  private final Stack stack;
  private final PackageShell shell;
  private final SoftAssertions softly = new SoftAssertions();

  @TempDir Path chart;

  HelmWaitTest(Stack stack, PackageShell shell) {
    this.stack = stack;
    this.shell = shell;
  }

  @AfterEach
  void reportAllFailures() {
    softly.assertAll();
  }

  @Test
  void aReleaseFollowsItsClusterFromInstallToUninstall() throws Exception {
    TestCluster cluster = writeChart("helm-life");
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      clouds
          .rule("ec2:RunInstances", "error")
          .put("status", 500)
          .put("code", "InsufficientInstanceCapacity")
          .put("count", 1);
      clouds.begin();
      assertRuns(cluster, OLD, deploy(cluster, OLD, "m5.large", "--rollback-on-failure"));
      softly.assertThat(clouds.struck()).as("a fault that passes").containsValue(1);
    }
    cluster.awaitReady(1, 1);
    assertRuns(cluster, NEW, deploy(cluster, NEW, "m5.large"));

    stack.local().kill(Component.CLUSTER);
    stack.local().startService(Component.CLUSTER);
    assertFails(
        helm(cluster, "rollback", "1"), OLD + " will not be rolled out", "etcd has no way back");
    assertRuns(cluster, NEW, helm(cluster, "rollback", "2"));
    // The manual's command for Helm 3.
    softly
        .assertThat(
            shell
                .attempt(
                    shell.command(
                        "kubectl",
                        "wait",
                        "-n",
                        cluster.namespace(),
                        "--for=condition=Reconciling=False",
                        "clusters,kubeadmcontrolplanes,machinedeployments,machinepools",
                        "-l",
                        "app.kubernetes.io/managed-by=Helm"))
                .exitCode())
        .isZero();

    softly.assertThat(helm(cluster, "uninstall").exitCode()).isZero();
    cluster.awaitGone();
    cluster.await("its end on the topic", () -> readNews(cluster).contains("Deleted"));
    String versions = " from " + OLD + " to " + NEW;
    // An uninstall may delete the workers before the Cluster.
    softly
        .assertThat(readNews(cluster))
        .filteredOn(line -> !line.equals("ClusterUnavailable"))
        .containsExactly(
            "ClusterAvailable",
            "UpgradeStarted" + versions,
            "ControlPlaneUpgraded" + versions,
            "UpgradeCompleted" + versions,
            "DeletionStarted",
            "Deleted");
  }

  @Test
  void aChartThatTheCloudRefusesFailsBeforeItsTimeout() throws Exception {
    TestCluster cluster = writeChart("helm-broken");

    assertFails(
        deploy(cluster, NEW, "m5.nosuch", "--rollback-on-failure"), "m5.nosuch is not offered");

    assertThat(cluster.cluster()).as("after the rollback").isEmpty();
    assertThat(stack.ledger().live(cluster.name())).isEmpty();
  }

  private void assertRuns(TestCluster cluster, String version, Ended helm) {
    softly.assertThat(helm.exitCode()).as(helm.output()).isZero();
    softly.assertThat(helm.output()).doesNotContain("will not be rolled out");
    softly
        .assertThat(cluster.machines())
        .as("the kubelets when Helm ends")
        .extracting(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
        .containsExactly(version, version);
  }

  private void assertFails(Ended helm, String... words) {
    softly.assertThat(helm.exitCode()).as(helm.output()).isNotZero();
    softly.assertThat(helm.output()).contains(words).doesNotContain(TIMED_OUT);
  }

  private TestCluster writeChart(String name) throws IOException {
    Files.writeString(
        chart.resolve("Chart.yaml"), "{apiVersion: v2, name: cluster, version: 1.0.0}");
    StringBuilder objects = new StringBuilder();
    for (ObjectNode object : new Recipe("aws", name, name, OLD, 1, 1).bundle(List.of()).objects()) {
      object
          .findParents("instanceType")
          .forEach(spec -> ((ObjectNode) spec).put("instanceType", "@type"));
      // cloud-init's templates have the same braces as Helm's.
      objects
          .append("---\n# ")
          .append(object.path("kind").asText())
          .append('\n')
          .append(
              object
                  .toString()
                  .replace("{{", "{{`{{`}}")
                  .replace(OLD, "{{ .Values.version }}")
                  .replace("@type", "{{ .Values.type }}"))
          .append('\n');
    }
    Files.writeString(
        Files.createDirectory(chart.resolve("templates")).resolve("cluster.yaml"), objects);
    return new TestCluster(stack, name, name);
  }

  private Ended deploy(TestCluster cluster, String version, String type, String... options) {
    return helm(
        cluster,
        "upgrade",
        Stream.concat(
                Stream.of(
                    chart.toString(),
                    "--install",
                    "--create-namespace",
                    "--set=version=" + version + ",type=" + type),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Ended helm(TestCluster cluster, String verb, String... arguments) {
    ProcessBuilder command =
        shell.command(
            "capi-helm4",
            verb,
            cluster.name(),
            "-n",
            cluster.namespace(),
            "--wait",
            "--timeout=" + Settings.patience().toSeconds() / 2 + "s");
    command.command().addAll(List.of(arguments));
    return shell.attempt(command);
  }

  private List<String> readNews(TestCluster cluster) {
    String prefix = cluster.namespace() + "/" + cluster.name() + " ";
    return shell
        .run("capi-python", "examples/python/notifier.py", "--once", "-b", stack.kafkaAddress())
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }
}
