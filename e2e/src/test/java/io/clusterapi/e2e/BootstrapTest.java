package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.bootstrap.BootstrapFolder;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code ./capi bootstrap} from nothing to a cluster that manages itself. The command is killed in
 * its steps and called again.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class BootstrapTest {
  private static final Set<String> MACHINES =
      Set.of("instance", "virtual-machine", "microsoft.compute/virtualmachines", "machine");

  private final int cloudPort = Ports.free();
  private final List<Process> commands = new ArrayList<>();
  private StateFolder state;
  private BootstrapFolder folder;
  private Path output;

  static Stream<String> clouds() {
    return Stream.of(System.getProperty("capi.e2e.bootstrap", "aws").split(","));
  }

  @BeforeEach
  void prepare() throws IOException {
    state = new StateFolder(Files.createTempDirectory(Path.of("target"), "bootstrap-"));
    folder = BootstrapFolder.of(state, "default", "management");
    output = state.root().resolve("output");
    Files.writeString(
        state.root().resolve("values"),
        "CONTROL_PLANE_ENDPOINT_IP=127.78.%d.%d"
            .formatted(cloudPort / 250 % 250, 1 + cloudPort % 250));
  }

  @AfterEach
  void stop() {
    commands.forEach(command -> command.destroyForcibly().onExit().join());
    new StackRecords(folder.plane()).stopAll(StackListener.NONE);
    new StackRecords(state).stopAll(StackListener.NONE);
  }

  @ParameterizedTest
  @MethodSource("clouds")
  void aKilledBootstrapEndsInAClusterThatManagesItself(String cloud) throws Exception {
    killAt("Machines ready", cloud);
    var temporary = new StackRecords(folder.plane()).running();
    for (String moment : List.of("\\[3/6].*\n.+\n", "\\[4/6].*\n.+\n")) {
      killAt(moment, cloud);
    }
    List<String> beforeCheck = names(LedgerReader.read(cloudPort, true));
    killAt("adding a worker", cloud);
    assertThat(finish(cloud)).contains("Cluster default/management manages itself.");

    assertThat(temporary.values()).hasSize(7).allMatch(process -> process.running().isEmpty());
    assertThat(folder.plane().root()).doesNotExist();
    assertThat(new StackRecords(state).running()).containsOnlyKeys(Component.SIMULATOR);
    Commands.clusterctl(folder.kubeconfig(), 0, "describe cluster management");
    editTheNetworkThroughTheHost();
    List<JsonNode> created =
        LedgerReader.read(cloudPort, false).stream()
            .filter(entry -> entry.path("action").asText().equals("create"))
            .toList();
    System.out.printf(
        "%s created %s%n",
        cloud,
        created.stream()
            .collect(
                Collectors.groupingBy(
                    entry -> entry.path("type").asText(), Collectors.counting())));
    assertThat(names(created)).doesNotHaveDuplicates();
    assertThat(created)
        .filteredOn(
            entry -> MACHINES.contains(entry.path("type").asText().toLowerCase(Locale.ROOT)))
        .as("1 + 1 machines, and the one of the check")
        .hasSize(3);
    assertThat(names(LedgerReader.read(cloudPort, true)))
        .containsExactlyInAnyOrderElementsOf(beforeCheck);
  }

  /** Helm runs in a Pod of the new plane, on a release that the temporary plane has installed. */
  private void editTheNetworkThroughTheHost() {
    ApiClient host = ApiClient.of(folder.kubeconfig());
    ObjectNode edit = Mapper.json().createObjectNode();
    edit.putObject("spec").put("valuesTemplate", "edited: true");
    assertThat(
            host.patch(
                LeftVersions.HELM_VERSION, "HelmChartProxy", "default", "management-network", edit))
        .isPresent();
    await()
        .atMost(Settings.patience())
        .untilAsserted(() ->
            assertThat(
                    host.list(
                            "v1", "Secret", "kube-system", "name=cilium,version=2,status=deployed")
                        .items())
                .hasSize(1));
  }

  @Test
  void anAbortedBootstrapLeavesNothing() throws Exception {
    killAt("Machines ready", "aws");
    new StackRecords(folder.plane()).stopAll(StackListener.NONE);
    assertThat(LedgerReader.read(cloudPort, true)).isNotEmpty();

    finish("aws", "--abort");

    assertThat(LedgerReader.read(cloudPort, true)).isEmpty();
    assertThat(folder.root()).doesNotExist();
  }

  /** A resource that is made twice has two ids, but one name and the same tags. */
  private static List<String> names(List<JsonNode> entries) {
    return entries.stream().map(BootstrapTest::name).toList();
  }

  private static String name(JsonNode entry) {
    // Azure's ids are the full names.
    boolean named = entry.has("name") && !entry.path("cloud").asText().equals("azure");
    return entry.path("type") + " " + entry.path(named ? "name" : "id") + " " + entry.path("tags");
  }

  private void killAt(String printed, String cloud) throws IOException {
    Process command = start(cloud);
    Pattern moment = Pattern.compile(printed);
    await()
        .atMost(Settings.patience().multipliedBy(5))
        .until(() -> !command.isAlive() || moment.matcher(Files.readString(output)).find());
    command.destroyForcibly().onExit().join();
    System.out.println(Files.readString(output) + "(killed)");
    assertThat(Files.readString(output)).containsPattern(moment).doesNotContain("error:");
  }

  private String finish(String cloud, String... more) throws IOException, InterruptedException {
    int code = start(cloud, more).waitFor();
    String text = Files.readString(output);
    System.out.println(text);
    assertThat(code).as(text).isZero();
    return text;
  }

  /** Without the script, which would build what has changed. */
  private Process start(String cloud, String... more) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                JavaCommand.program(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dcapi.root=" + Settings.root(),
                "-jar",
                Settings.root().resolve("deploy/local/target/capi-local.jar").toString(),
                "bootstrap",
                "--infrastructure=" + cloud,
                "--env=values",
                "--timeout=" + Settings.patience().multipliedBy(3).toSeconds()));
    command.addAll(List.of(more));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(state.root().toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("CAPI_LOCAL_STATE", state.root().toString());
    builder.environment().put("CAPI_LOCAL_SIMULATOR_PORT", Integer.toString(cloudPort));
    Process process = builder.start();
    commands.add(process);
    return process;
  }
}
