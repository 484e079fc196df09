package io.clusterapi.e2e.kubectl;

import static io.clusterapi.e2e.kubectl.BusyInstallation.CLUSTERS;
import static io.clusterapi.e2e.kubectl.BusyInstallation.CORE;
import static io.clusterapi.e2e.kubectl.BusyInstallation.SYSTEM;
import static io.clusterapi.e2e.kubectl.BusyInstallation.WORKERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.ProgramFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A {@link BusyInstallation} rolls to the {@link NextBuild} and back. The long lane then rolls all
 * Deployments at once, as {@code kubectl apply -k} does. The logs stay in {@code target/rolling-*}.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class RollingUpgradeTest {
  private static final String SET_NOTE = "{\"spec\":{\"note\":\"keep me\"}}";
  private static final String NOTE =
      """
      {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineNote",
       "metadata": {"name": "kept", "labels": {"cluster.x-k8s.io/cluster-name": "c0"}},
       "spec": {"drain": {"behavior": "Skip"}}}
      """;

  private NextBuild next;
  private BusyInstallation installation;
  private Kubectl kubectl;
  private Traffic traffic;

  @Test
  void noRequestFailsAndNothingIsLostOnTheWayUpAndBack() throws Exception {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "rolling-");
    next = NextBuild.make(folder.resolve("next"));
    try (BusyInstallation started = new BusyInstallation(folder, next::addImages)) {
      installation = started;
      installation.install(ProgramFiles.clusterctl(Settings.root()));
      kubectl = installation.kubectl();
      traffic = installation.traffic();

      rollUp();
      useTheNewLevel();
      rollBack();
      if (Settings.thorough()) {
        rollAllAtOnce();
      }

      installation.assertNothingFailedOrWasLost();
      assertThat(installation.countInLogs("loaded Avro schema")).isPositive();
    }
  }

  private void rollUp() throws Exception {
    installation.allowClusters((CLUSTERS + 1) / 2);
    assertThat(
            runNextClusterctl(
                0, "upgrade apply --keep-feature-level --image-repository " + NextBuild.REPOSITORY))
        .contains("V900 notes", "Event schemas: newer", "Pod by Pod");
    assertThat(installation.listImages()).hasSize(10).allMatch(image -> image.startsWith("next/"));
    kubectl.file("note.json", NOTE);
    // kubectl keeps the list of kinds on disk.
    kubectl.ok("api-resources");
    String refusal = "raise the level with: clusterctl upgrade level " + NextBuild.LEVEL;
    assertThat(kubectl.refused("create", "--validate=false", "-f", "note.json"))
        .contains("the kind MachineNote needs feature level", refusal);
    assertThat(kubectl.refused("patch", "md", "c0-md-0", "--type=merge", "-p", SET_NOTE))
        .contains("the field spec.note needs feature level", refusal);
  }

  private void useTheNewLevel() throws Exception {
    assertThat(runNextClusterctl(0, "upgrade apply"))
        .contains("The feature level is " + NextBuild.LEVEL);
    traffic.patch(WORKERS, SET_NOTE);
    traffic.send("POST", CORE + "machinenotes", "application/json", NOTE);
  }

  private void rollBack() throws Exception {
    assertThat(runNextClusterctl(1, "upgrade rollback").replace('\n', ' '))
        .contains("MachineDeployment default/c0-md-0 uses", "MachineNote default/kept uses");
    installation.allowClusters(CLUSTERS);
    runNextClusterctl(0, "upgrade rollback --force");
    assertThat(installation.listImages())
        .hasSize(10)
        .allMatch(image -> image.startsWith("clusterapi/"));

    // The older API server and the older planner both write the object.
    installation.addWorker();
    assertThat(traffic.get(WORKERS).at("/spec/note").asText()).isEqualTo("keep me");
  }

  private void rollAllAtOnce() throws Exception {
    for (String image : installation.listImages().stream().distinct().toList()) {
      String service = image.replaceAll(".*/capi-|:.*", "");
      kubectl.ok(
          "set",
          "image",
          SYSTEM,
          "deployment/" + service,
          "service=" + NextBuild.REPOSITORY + "/" + image);
    }
    assertThat(runNextClusterctl(1, "upgrade level " + NextBuild.LEVEL)).contains("level");
    OverlayTest.awaitRollout(kubectl);
    await().atMost(OverlayTest.patience()).until(() -> installation.listImages().size() == 10);
    runNextClusterctl(0, "upgrade level " + NextBuild.LEVEL);
    assertThat(traffic.get(WORKERS).at("/spec/note").asText()).isEqualTo("keep me");
    assertThat(traffic.get(CORE + "machinenotes/kept").at("/spec/drain/behavior").asText())
        .isEqualTo("Skip");
  }

  private String runNextClusterctl(int exitCode, String line) throws Exception {
    return installation.run(next.wrap(ProgramFiles.clusterctl(Settings.root())), exitCode, line);
  }
}
