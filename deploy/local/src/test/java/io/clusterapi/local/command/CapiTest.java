package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CapiTest {
  @TempDir Path project;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StringWriter err = new StringWriter();

  @Test
  void downWithoutAStackSucceeds() {
    assertThat(run("down")).isZero();
    assertThat(said()).isEqualTo("Nothing was running.\n");
  }

  @Test
  void downRemovesRecordsOfDeadProcesses() {
    StateFolder state = new StateFolder(project.resolve(".local"));
    new ProcessRecord(
            "kafka", new ProcessIdentity(ProcessHandle.current().pid(), "started before"), 1)
        .write(state.record(Component.KAFKA));
    assertThat(run("down")).isZero();
    assertThat(state.record(Component.KAFKA)).doesNotExist();
    assertThat(run("status")).isEqualTo(1);
    assertThat(said())
        .endsWith("Nothing is running. Start the management plane: ./capi up --detach\n");
  }

  @Test
  void statusWithoutAStackNamesTheStartCommand() {
    assertThat(run("status")).isEqualTo(1);
    assertThat(said())
        .isEqualTo("Nothing is running. Start the management plane: ./capi up --detach\n");
  }

  @Test
  void theLedgerNeedsTheSimulator() {
    assertThat(run("ledger", "--live")).isEqualTo(1);
    assertThat(err.toString())
        .isEqualTo(
            "error: The simulator is not running. Only simulated clouds have a ledger.\n"
                + "Start it: ./capi up --detach\n");
  }

  @Test
  void applyNamesAllMissingVariablesAtOnce() throws Exception {
    Path file = project.resolve("cluster.yaml");
    Files.writeString(file, "name: ${FIRST_MISSING}\nregion: ${SECOND_MISSING}\n");
    assertThat(run("apply", "-f", file.toString())).isEqualTo(1);
    assertThat(err.toString())
        .startsWith("error: ")
        .contains("FIRST_MISSING")
        .contains("SECOND_MISSING")
        .doesNotContain("Exception");
  }

  @Test
  void applyOfAMissingFileNamesIt() {
    assertThat(run("apply", "-f", "no-such.yaml")).isEqualTo(1);
    assertThat(err.toString())
        .isEqualTo(
            "error: Cannot read no-such.yaml: there is no such file.\nCheck the path after -f.\n");
  }

  @Test
  void applyWithoutAStackNamesTheStartCommand() throws Exception {
    Path file = project.resolve("map.yaml");
    Files.writeString(file, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n");
    assertThat(run("apply", "-f", file.toString())).isEqualTo(1);
    assertThat(err.toString())
        .isEqualTo(
            "error: The local management plane is not running.\nStart it: ./capi up --detach\n");
  }

  @Test
  void theKubeconfigOfAClusterNeedsTheStack() {
    assertThat(run("kubeconfig", "demo")).isEqualTo(1);
    assertThat(err.toString())
        .isEqualTo(
            "error: The local management plane is not running.\nStart it: ./capi up --detach\n");
  }

  @Test
  void anUnknownProviderIsRefusedBeforeAnythingStarts() {
    assertThat(run("quickstart", "--infrastructure", "moon")).isEqualTo(1);
    assertThat(err.toString()).contains("\"moon\"").contains("aws");
    assertThat(project.resolve(".local")).doesNotExist();
  }

  @Test
  void realNodesWithoutAnEngineSayWhatToInstall() throws Exception {
    Files.writeString(
        project.resolve("capi.properties"), "capi.docker.host=unix://" + project + "/none.sock\n");
    assertThat(run("quickstart", "--infrastructure", "docker")).isEqualTo(1);
    assertThat(err.toString()).contains("none.sock", "Start Docker Desktop", "podman.socket");
    assertThat(project.resolve(".local")).doesNotExist();
  }

  @Test
  void anInvalidNameIsRefusedBeforeAnythingStarts() {
    assertThat(run("quickstart", "--name", "Not_A_Name")).isEqualTo(1);
    assertThat(err.toString()).startsWith("error: The cluster name");
    assertThat(project.resolve(".local")).doesNotExist();
  }

  @Test
  void aWrongSettingIsExplained() throws Exception {
    Files.writeString(project.resolve("capi.properties"), "capi.local.kafka.port=many\n");
    assertThat(run("status")).isEqualTo(1);
    assertThat(err.toString()).startsWith("error: The setting capi.local.kafka.port");
  }

  @Test
  void everyHelpFitsEightyColumns() {
    Terminal terminal = new Terminal(System.out, false, false, 80, 24);
    CommandLine capi = Capi.commandLine(new Capi(project, terminal));
    List<CommandLine> all = new ArrayList<>(List.of(capi));
    all.addAll(capi.getSubcommands().values());
    for (CommandLine command : all) {
      assertThat(command.getUsageMessage().lines())
          .as(command.getCommandSpec().qualifiedName())
          .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(80));
    }
  }

  @Test
  void logsShowWarningsOfAllServicesAndTracesOnRequest() throws Exception {
    Path logs = Files.createDirectories(project.resolve(".local/logs"));
    Files.writeString(
        logs.resolve("gateway.log"),
        """
        2026-01-01 12:00:00,123 INFO  [io.quarkus] (main) started in 2.1s
        2026-01-01 12:00:01,123 WARN  [io.x.Y] (vert.x-1) no answer: java.net.ConnectException: refused
        \tat java.base/java.net.Socket.connect(Socket.java:1)
        """);
    assertThat(run("logs")).isZero();
    assertThat(said())
        .isEqualTo(
            "gateway          12:00:01  WARN  no answer: java.net.ConnectException: refused\n");
    assertThat(run("logs", "gateway", "--traces")).isZero();
    assertThat(said()).contains("INFO  started in 2.1s").contains("at java.base/java.net.Socket");
  }

  @Test
  void anUnknownCommandIsAUsageError() {
    assertThat(run("quickstrat")).isEqualTo(2);
    assertThat(err.toString())
        .startsWith("error: ./capi has no command 'quickstrat'.\n")
        .contains("quickstart");
  }

  @Test
  void theHelpOfAnUnknownCommandIsAUsageError() {
    assertThat(run("quickstrat", "--help")).isEqualTo(2);
    assertThat(err.toString()).startsWith("error: ./capi has no command 'quickstrat'.\n");
  }

  @Test
  void anUnknownOptionIsExplainedInTwoLines() {
    assertThat(run("up", "--background")).isEqualTo(2);
    assertThat(err.toString())
        .isEqualTo(
            "error: ./capi up has no option '--background'.\nFor usage, run: ./capi up --help\n");
  }

  @Test
  void aWrongValueIsReportedWithTheAllowedOnes() {
    assertThat(run("up", "--cloud", "moon")).isEqualTo(2);
    assertThat(err.toString()).startsWith("error: ").contains("--cloud").contains("sim, real");
  }

  private int run(String... arguments) {
    Terminal terminal =
        new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false, 80, 24);
    CommandLine commandLine = Capi.commandLine(new Capi(project, terminal));
    return commandLine.setErr(new PrintWriter(err, true)).execute(arguments);
  }

  private String said() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
