package io.clusterapi.e2e.remedies;

import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.real.RestoreDrill;
import io.clusterapi.e2e.snapshots.SimulatedSite;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Protection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes a refusal or a lasting error, and does what its message says, word for word. The
 * clusters are outside the kubeconfig's namespace, as most users' clusters are.
 */
@Tag("ci")
@Simulated
class RemediesTest {
  private static final String NAMESPACE = "team";
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final String DEMO = " demo -n " + NAMESPACE;
  private static final String HOOK = "pre-drain.delete.hook.machine.cluster.x-k8s.io/test";
  private static final int NOT_AVAILABLE = 3;

  private static Stack stack;
  private static TestCluster demo;

  @BeforeAll
  static void createCluster(Stack started) throws InterruptedException {
    stack = started;
    demo = new TestCluster(stack, NAMESPACE, "demo").apply(1, 1);
    demo.awaitReady(1, 1);
    Bundle.read(
            RestoreDrill.FOLDER_STORE.replace("namespace: default", "namespace: " + NAMESPACE),
            _ -> Optional.empty())
        .apply(stack.api(), _ -> {});
    clusterctl(0, "snapshot take" + DEMO);
  }

  @Test
  void aClusterInAnotherNamespaceIsFound() {
    assertThat(follow(clusterctl(1, "describe cluster demo"))).contains("demo");
    assertThat(follow(clusterctl(1, "rollout pause md/demo-md-0"))).contains("demo-md-0");
  }

  @Test
  void aPausedDeploymentIsResumedAndThenRestarts() {
    String deployment = " md/demo-md-0 -n " + NAMESPACE;
    clusterctl(0, "rollout pause" + deployment);

    follow(clusterctl(1, "rollout restart" + deployment));

    clusterctl(0, "rollout restart" + deployment);
  }

  @Test
  void aScheduledDeletionIsCalledOff() throws InterruptedException {
    follow(clusterctl(0, "delete cluster" + DEMO + " --after 1h"));

    demo.await(
        "no request", () -> stack.api().names(OPERATIONS, "DeletionRequest", NAMESPACE).isEmpty());
    assertThat(demo.cluster().orElseThrow().path("metadata").has("deletionTimestamp")).isFalse();
  }

  @Test
  void aMissingSnapshotLeadsToThoseThatExist() {
    String listed = follow(clusterctl(1, "upgrade undo" + DEMO + " --yes"));

    assertThat(stack.api().names(OPERATIONS, "EtcdSnapshot", NAMESPACE)).anyMatch(listed::contains);
  }

  @Test
  void aProtectedClusterLetsGoOfWhatTheRefusalsName() throws InterruptedException {
    TestCluster kept = new TestCluster(stack, NAMESPACE, "kept").apply(1, 1).awaitReady(1, 1);
    annotate("Cluster", "kept", Protection.ANNOTATION, "true");
    kept.await(
        "the protection of its workers",
        () -> !deleteDry("machinedeployments/kept-md-0").isEmpty());

    Matcher allow =
        find("annotate it with (\\S+)=(\\w+)", deleteDry("machinedeployments/kept-md-0"));
    annotate("MachineDeployment", "kept-md-0", allow.group(1), allow.group(2));
    assertThat(stack.api().delete(CORE, "MachineDeployment", NAMESPACE, "kept-md-0")).isTrue();

    String refusal = catchThrowable(kept::delete).getMessage();
    annotate("Cluster", "kept", find("remove its annotation (\\S+)", refusal).group(1), null);
    String machine = kept.controlPlaneMachines().getFirst().at("/metadata/name").asText();
    annotate("Machine", machine, HOOK, "held");
    kept.delete();
    kept.await("its deletion", () -> availability(kept).contains("Deleting"));
    String tooLate = clusterctl(1, "delete cluster kept -n " + NAMESPACE + " --cancel");
    assertThat(clusterctl(NOT_AVAILABLE, String.join(" ", commandOf(tooLate).words())))
        .contains("kept");
    annotate("Machine", machine, HOOK, null);
    kept.awaitGone();
  }

  @Test
  void aLostControlPlaneComesBack(@TempDir Path folder) throws Exception {
    TestCluster lost = new TestCluster(stack, NAMESPACE, "lost").apply(1, 0).awaitReady(1, 0);
    clusterctl(0, "snapshot take lost -n " + NAMESPACE);
    ApiClient workload =
        ApiClient.of(Files.writeString(folder.resolve("kubeconfig"), lost.kubeconfig()));
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      new SimulatedSite(stack, clouds, lost, workload)
          .destroy(lost.controlPlaneMachines().getFirst());
    }
    lost.await("a remedy", () -> availability(lost).contains("clusterctl "));

    // The condition names no destructive command. The diagnosis does, once the loss is certain.
    String describe = String.join(" ", commandOf(availability(lost)).words());
    lost.await("a restore", () -> clusterctl(NOT_AVAILABLE, describe).contains("snapshot restore"));
    NamedCommand restore =
        NamedCommand.in(clusterctl(NOT_AVAILABLE, describe)).stream()
            .filter(command -> command.words().contains("restore"))
            .findFirst()
            .orElseThrow();

    // A test has no terminal on which to confirm.
    String output = clusterctl(0, String.join(" ", restore.words()) + " --yes");

    assertThat(output).doesNotContain("Exception");
    lost.awaitReady(1, 0);
  }

  private static String availability(TestCluster cluster) {
    return Conditions.message(Conditions.read(cluster.cluster().orElseThrow()), "Available");
  }

  /** The refusal of a deletion; empty if it would be done. */
  private static String deleteDry(String object) {
    try {
      var answer =
          stack
              .http()
              .send(
                  "DELETE",
                  "/apis/%s/namespaces/%s/%s".formatted(CORE, NAMESPACE, object),
                  "application/json",
                  "{\"dryRun\": [\"All\"]}");
      return answer.code() < 300 ? "" : answer.json().path("message").asText();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static Matcher find(String pattern, String message) {
    Matcher found = Pattern.compile(pattern).matcher(message);
    assertThat(found.find()).as("%s in: %s", pattern, message).isTrue();
    return found;
  }

  private static void annotate(String kind, String name, String key, String value) {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/annotations").put(key, value);
    assertThat(stack.api().patch(CORE, kind, NAMESPACE, name, patch)).isPresent();
  }

  /** Runs the last command that a message names. It must succeed. Returns its output. */
  private static String follow(String message) {
    NamedCommand command = commandOf(message);
    if (command.program().equals("clusterctl")) {
      return clusterctl(0, String.join(" ", command.words()));
    }
    // No other program can call a simulation.
    assertThat(command.words()).hasSize(3).startsWith("get").endsWith("-A");
    Kind kind = Kinds.findByArgument(command.words().get(1)).orElseThrow();
    return stack.api().names(kind.apiVersion(), kind.kind(), "").toString();
  }

  private static NamedCommand commandOf(String message) {
    List<NamedCommand> named = NamedCommand.in(message);
    assertThat(named).as("commands in: %s", message).isNotEmpty();
    return named.getLast();
  }

  private static String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(stack.local().kubeconfig(), exitCode, line);
  }
}
