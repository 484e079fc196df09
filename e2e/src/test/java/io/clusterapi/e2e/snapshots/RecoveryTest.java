package io.clusterapi.e2e.snapshots;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.real.RecoveryDrill;
import io.clusterapi.e2e.real.RestoreDrill;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster and its plane are lost. Another plane has only the manifests, the store and its key.
 */
@Tag("ci")
@Simulated
class RecoveryTest {
  private static final String NAMESPACE = "default";
  private static final String NAME = "phoenix";

  @TempDir private Path folder;

  @Test
  void aLostClusterComesBackInAnotherRegionButNeverBesideTheOriginal() throws Exception {
    Path state = Path.of("target", "recovery-" + ProcessHandle.current().pid());
    try (Stack lost = Stack.start(state, List.of("aws"), Map.of());
        SimulatedClouds clouds = new SimulatedClouds(lost);
        Stack fresh = lost.secondPlane()) {
      addStore(lost);
      SimulatedSite original = declare(lost, clouds, "us-east-1");
      RecoveryDrill drill = new RecoveryDrill(original, lost.local().kubeconfig());

      copyStore(lost, fresh);
      addStore(fresh);
      SimulatedSite successor = declare(fresh, clouds, "eu-west-1");
      Path plane = fresh.local().kubeconfig();
      drill.importSnapshot(successor);
      drill.restoreWithoutConsent(successor, plane);
      drill.restoreBesideTheOriginal(successor, plane);

      lost.local().stop(Component.CONTROL_PLANE);
      original.cluster().machines().forEach(original::destroy);
      original.until("the original is silent", () -> !answers(original));
      drill.recover(successor, plane, () -> connect(fresh, clouds));
    }
  }

  private static boolean answers(SimulatedSite site) {
    try {
      return !site.workload().names("v1", "Namespace", "").isEmpty();
    } catch (RuntimeException _) {
      return false;
    }
  }

  private static void addStore(Stack plane) {
    Bundle.read(RestoreDrill.FOLDER_STORE, _ -> Optional.empty()).apply(plane.api(), _ -> {});
  }

  private static void copyStore(Stack from, Stack to) throws IOException {
    Path source = from.local().options().state().snapshots();
    try (Stream<Path> walk = Files.walk(source)) {
      for (Path file : walk.filter(Files::isRegularFile).toList()) {
        Path copy = to.local().options().state().snapshots().resolve(source.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private SimulatedSite declare(Stack plane, SimulatedClouds clouds, String region)
      throws InterruptedException {
    new Recipe("aws", NAMESPACE, NAME, Recipe.KUBERNETES, 1, 1)
        .bundle(List.of(Map.of("AWS_REGION", region)))
        .apply(plane.api(), _ -> {});
    new TestCluster(plane, NAMESPACE, NAME).awaitReady(1, 1);
    return connect(plane, clouds);
  }

  private SimulatedSite connect(Stack plane, SimulatedClouds clouds) {
    TestCluster cluster = new TestCluster(plane, NAMESPACE, NAME);
    try {
      Path file = Files.createTempFile(folder, NAME, ".kubeconfig");
      return new SimulatedSite(
          plane, clouds, cluster, ApiClient.of(Files.writeString(file, cluster.kubeconfig())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
