package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.CacheFolder;
import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.BrokerAccess;
import io.clusterapi.local.Component;
import io.clusterapi.local.LauncherSettings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StandInJar;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class BringUpTest {
  @TempDir Path project;
  private Options options;
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  @BeforeEach
  void useTheSharedPrograms() throws IOException {
    Files.createDirectories(project.resolve(".local"));
    Files.createDirectories(CacheFolder.locate());
    Files.createSymbolicLink(project.resolve(".local/cache"), CacheFolder.locate());
    options =
        Options.onFreePorts(project, project.resolve(".local"))
            .withComponents(new TreeSet<>(List.of(Component.KAFKA, Component.POSTGRES)));
  }

  @AfterEach
  void stop() {
    new StackRecords(options.state()).stopAll(StackListener.NONE);
  }

  @Test
  void aRunningStackStaysUnchanged() {
    LocalStack first = bringUp().orElseThrow();
    assertThat(bringUp()).isEmpty();
    assertThat(said.toString(StandardCharsets.UTF_8))
        .contains("The local management plane is already running.");
    options = options.withLauncher(new LauncherSettings(Map.of("capi.local.secure", "true")));
    assertThatThrownBy(this::bringUp)
        .hasMessageContaining("the running Kafka broker was started with the value false");
    assertThat(first.isAlive(Component.KAFKA)).isTrue();
  }

  @Test
  void theFirstRealProviderClosesARunningBrokerAndKeepsItsData() throws Exception {
    assertThat(bringUp()).isPresent();
    String address = "127.0.0.1:" + options.ports().get(Component.KAFKA);
    try (Admin open = Admin.create(Map.of("bootstrap.servers", address))) {
      open.createTopics(List.of(new NewTopic("kept", 1, (short) 1))).all().get();
    }
    ProcessIdentity postgres = recorded(Component.POSTGRES);
    StandInJar.buildAs(Component.provider("docker"), project);
    options = options.withInfrastructure("docker");

    bringUp();

    BrokerAccess broker = new BrokerAccess(options);
    assertThat(broker.requiresLogin()).isTrue();
    try (Admin admin = Admin.create(new HashMap<String, Object>(broker.client(address)))) {
      assertThat(admin.listTopics().names().get()).contains("kept");
    }
    assertThat(recorded(Component.POSTGRES)).isEqualTo(postgres);
    assertThat(said.toString(StandardCharsets.UTF_8)).contains("./capi topic-user create");
  }

  @Test
  void onlyTheDeadProcessIsRestarted() {
    LocalStack first = bringUp().orElseThrow();
    // Like after a lack of memory: one process is gone, but its record remains.
    ProcessHandle.of(first.pid(Component.POSTGRES)).orElseThrow().destroyForcibly();
    ProcessIdentity kafka = recorded(Component.KAFKA);
    ProcessIdentity oldPostgres = recorded(Component.POSTGRES);
    waitFor(ProcessHandle.of(first.pid(Component.POSTGRES)));

    assertThat(bringUp()).isEmpty();

    assertThat(said.toString(StandardCharsets.UTF_8))
        .contains(
            "The local management plane is running without postgres. Starting the missing components.")
        .containsPattern("  postgres +ready");
    assertThat(recorded(Component.KAFKA)).isEqualTo(kafka);
    assertThat(kafka.running()).isPresent();
    assertThat(recorded(Component.POSTGRES)).isNotEqualTo(oldPostgres);
    assertThat(recorded(Component.POSTGRES).running()).isPresent();
  }

  @Test
  void anotherStackThatUsesThePortsIsNamed(@TempDir Path other) {
    bringUp();
    Options second = options.withState(new StateFolder(other.resolve(".local")));

    assertThatThrownBy(() -> LocalStack.start(second))
        .isInstanceOf(StartException.class)
        .hasMessageContaining(project.resolve(".local").toString())
        .hasMessageContaining("CAPI_LOCAL_PORT_OFFSET");
  }

  private ProcessIdentity recorded(Component component) {
    return ProcessRecord.read(options.state().record(component)).orElseThrow().identity();
  }

  @Test
  void recordsOfDeadProcessesDoNotPreventAStart() {
    ProcessIdentity gone =
        new ProcessIdentity(ProcessHandle.current().pid(), "started in an earlier boot");
    for (Component component : options.components()) {
      new ProcessRecord(component.id(), gone, 1).write(options.state().record(component));
    }
    assertThat(bringUp()).isPresent();
    assertThat(said.toString(StandardCharsets.UTF_8)).doesNotContain("is running without");
  }

  @Test
  void withoutATerminalEachComponentGetsALine() {
    bringUp();
    assertThat(said.toString(StandardCharsets.UTF_8))
        .containsPattern("  kafka +ready +\\d+\\.\\d s  127\\.0\\.0\\.1:\\d+\\R")
        .containsPattern("  postgres +ready +\\d+\\.\\d s  127\\.0\\.0\\.1:\\d+\\R")
        .containsPattern("The local management plane is ready after \\d+\\.\\d s\\.\\R")
        .doesNotContain("\u001b");
  }

  private Optional<LocalStack> bringUp() {
    Terminal terminal =
        new Terminal(new PrintStream(said, true, StandardCharsets.UTF_8), false, false, 80, 24);
    return new BringUp(options, terminal, (_, _) -> {}).run();
  }

  private static void waitFor(Optional<ProcessHandle> handle) {
    handle.ifPresent(each -> each.onExit().join());
  }
}
