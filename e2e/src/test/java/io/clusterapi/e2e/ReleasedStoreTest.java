package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.deadletter.DeadLetterBox;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code ./capi upgrade} on what the first release stored: a cluster in each of the four clouds.
 */
@Tag("ci")
class ReleasedStoreTest {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final Path RELEASED = Settings.root().resolve("../shared/released/68afe62");

  @TempDir Path folder;
  private Options options;

  @BeforeEach
  void unpack() throws Exception {
    options = Options.onFreePorts(Settings.root(), folder.resolve(".local"));
    assumeTrue(Files.isDirectory(RELEASED), "the released store is not at " + RELEASED);
    run(
        0,
        List.of(
            "tar", "-xf", RELEASED.resolve("state.tar.xz").toString(), "-C", folder.toString()));
    // The stored clusters have their addresses, which another stack may have too.
    for (String cluster : List.of("demo", "azure", "maas", "vsphere")) {
      URI server =
          Kubeconfig.read(options.state().clusterKubeconfig("default", cluster), Optional.empty())
              .server();
      try {
        new ServerSocket(server.getPort(), 1, InetAddress.getByName(server.getHost())).close();
      } catch (IOException e) {
        abort("another process listens on " + server);
      }
    }
  }

  @AfterEach
  void stop() {
    new StackRecords(options.state()).stopAll(StackListener.NONE);
  }

  @Test
  void clustersOfTheFirstReleaseLiveOn() throws Exception {
    // The trial of an upgrade on Kubernetes: it gets ready on the old tables, and leaves them
    // alone.
    LocalStack.start(
        options
            .withComponents(Set.of(Component.KAFKA, Component.POSTGRES, Component.MACHINE))
            .withServiceSettings(Map.of("capi.leadership.candidate", "false")));
    String plan = upgrade(0, "plan");
    assertThat(plan)
        .contains("Clusters: 4, Machines: 11")
        .containsPattern("machine-svc +V1 +V2 first revision");
    upgrade(0, "apply");
    if (Settings.thorough()) {
      upgrade(0, "rollback");
      assertThat(upgrade(0, "plan")).isEqualTo(plan);
      upgrade(0, "apply");
    }
    assertThat(upgrade(0, "plan")).doesNotContain("V2 first revision");

    ApiClient api = ApiClient.of(options.state().adminKubeconfig());
    ObjectNode more = JsonNodeFactory.instance.objectNode();
    more.putObject("spec").put("replicas", 3);
    api.patch(CORE, "MachineDeployment", "default", "demo-md-0", more);
    eventually(
        () ->
            api.get(CORE, "MachineDeployment", "default", "demo-md-0")
                    .orElseThrow()
                    .at("/status/availableReplicas")
                    .asInt()
                == 3);
    eventually(() -> clusters(api).stream().filter(ReleasedStoreTest::isAvailable).count() == 4);
    assertSameObjects(api);
    assertThat(upgrade(1, "rollback"))
        .contains("no longer matches the clouds", "default/demo-md-0");

    clusters(api)
        .forEach(
            cluster ->
                api.delete(CORE, "Cluster", "default", cluster.at("/metadata/name").asText()));
    eventually(() -> clusters(api).isEmpty());
    assertThat(LedgerReader.read(options.ports().get(Component.SIMULATOR), true)).isEmpty();
    assertThat(
            new DeadLetterBox("127.0.0.1:" + options.ports().get(Component.KAFKA))
                .list(Optional.empty(), true))
        .isEmpty();
  }

  private static void assertSameObjects(ApiClient api) throws IOException {
    List<String> rows = Files.readAllLines(RELEASED.resolve("objects.tsv"));
    assertThat(rows.subList(1, rows.size()))
        .hasSize(103)
        .allSatisfy(
            row -> {
              String[] cell = row.split("\t");
              Kind kind =
                  Kinds.all().stream()
                      .filter(one -> one.kind().equals(cell[0]))
                      .findFirst()
                      .orElseThrow();
              assertThat(
                      api.get(kind.apiVersion(), cell[0], cell[1], cell[2])
                          .map(object -> object.at("/metadata/uid").asText()))
                  .contains(cell[3]);
            });
  }

  private static List<ObjectNode> clusters(ApiClient api) {
    return api.list(CORE, "Cluster", "").items();
  }

  private static boolean isAvailable(ObjectNode cluster) {
    return cluster
        .at("/status/conditions")
        .valueStream()
        .anyMatch(
            one ->
                one.path("type").asText().equals("Available")
                    && one.path("status").asText().equals("True"));
  }

  private static void eventually(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(500)).atMost(Settings.patience()).until(fact);
  }

  /** Runs the launcher without its script, which might build. */
  private String upgrade(int exitCode, String verb) throws Exception {
    String launcher = Settings.root().resolve("deploy/local/target/capi-local.jar").toString();
    String output =
        run(
            exitCode,
            List.of(
                JavaCommand.program(),
                "-XX:TieredStopAtLevel=1",
                "-Dcapi.root=" + Settings.root(),
                "-jar",
                launcher,
                "upgrade",
                verb));
    System.out.printf("$ ./capi upgrade %s%n%s", verb, output);
    return output;
  }

  private String run(int exitCode, List<String> command) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("CAPI_LOCAL_STATE", options.state().root().toString());
    options
        .ports()
        .forEach(
            (component, port) ->
                builder
                    .environment()
                    .put(LocalSettings.variable(component.portSetting()), port.toString()));
    Process process = builder.start();
    try {
      assertThat(process.waitFor()).as("%s", Files.readString(output)).isEqualTo(exitCode);
    } finally {
      process.destroy();
    }
    return Files.readString(output);
  }
}
