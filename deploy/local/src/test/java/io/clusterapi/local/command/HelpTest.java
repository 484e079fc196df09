package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.local.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** The {@code capi} script prints the launcher's help, and builds nothing for it. */
class HelpTest {
  private record Outcome(int exitCode, String output) {}

  private static final Path ROOT = Path.of(System.getProperty("capi.root"));
  private static final String STORED = "deploy/local/help.txt";

  /** The launcher's help of each command, by names such as "./capi dlq list". */
  private static final Map<String, String> HELP = new LinkedHashMap<>();

  @TempDir Path clone;

  @BeforeAll
  static void askTheLauncher() throws IOException {
    collect(Capi.commandLine(new Capi(ROOT, new Terminal(System.out, false, false, 80, 24))));
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(ROOT.resolve(STORED), sections());
    }
  }

  @BeforeEach
  void cloneWithoutABuild() throws IOException {
    Files.createDirectories(clone.resolve(STORED).getParent());
    Files.copy(ROOT.resolve(STORED), clone.resolve(STORED));
    Files.copy(ROOT.resolve("capi"), clone.resolve("capi"));
    Files.copy(
        ROOT.resolve("clusterctl/find-java.sh"),
        Files.createDirectory(clone.resolve("clusterctl")).resolve("find-java.sh"));
  }

  @Test
  void theStoredHelpIsTheLaunchers() throws IOException {
    assertThat(Files.readString(ROOT.resolve(STORED)))
        .as("write it anew with: mvn -pl deploy/local test -Dtest=HelpTest -Dgolden.write=true")
        .isEqualTo(sections());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "help", "--help", "-h", "help help", "help --help"})
  void aFreshCloneListsTheCommandsWithoutJava(String arguments) throws Exception {
    assertThat(run(arguments)).isEqualTo(new Outcome(0, HELP.get("./capi")));
  }

  @Test
  void aFreshCloneExplainsEachCommandWithoutJava() throws Exception {
    for (String name : HELP.keySet()) {
      // node-image is a script with a help of its own.
      if (!name.equals("./capi node-image")) {
        assertThat(run(name.replace("./capi", "help"))).isEqualTo(new Outcome(0, HELP.get(name)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "quickstart --help, quickstart",
    "up --cloud real -h, up",
    "logs gateway --help, logs",
    "upgrade apply --help, upgrade apply"
  })
  void theOptionWorksAfterOtherArguments(String arguments, String command) throws Exception {
    assertThat(run(arguments)).isEqualTo(new Outcome(0, HELP.get("./capi " + command)));
  }

  @Test
  void anUnknownCommandIsAUsageError() throws Exception {
    Outcome outcome = run("help quickstrat");
    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.output()).startsWith("error: ./capi has no command 'quickstrat'.\n");
  }

  @ParameterizedTest
  @CsvSource({"'', --help", "help upgrade plan, upgrade plan --help", "package -h, package -h"})
  void aBuiltLauncherAnswersWithoutANewBuild(String arguments, String passedOn) throws Exception {
    Path launcher = clone.resolve("deploy/local/target/capi-local.jar");
    Files.createDirectories(launcher.getParent());
    Files.createFile(launcher);
    Path java = Files.createDirectories(clone.resolve("jdk/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'version \"25\"' \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();

    assertThat(run(arguments).output()).endsWith("capi-local.jar " + passedOn + "\n");
  }

  private static void collect(CommandLine command) {
    command.setUsageHelpAutoWidth(false);
    HELP.put(command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.OFF));
    command.getSubcommands().values().forEach(HelpTest::collect);
  }

  private static String sections() {
    StringBuilder text =
        new StringBuilder("# HelpTest generates this file. ./capi prints it before a build.\n");
    HELP.forEach((name, help) -> text.append("# ").append(name).append('\n').append(help));
    return text.toString();
  }

  /** Runs the script. Its JAVA_HOME holds no Java, unless the test has put one there. */
  private Outcome run(String arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("/bin/bash", clone.resolve("capi").toString()));
    if (!arguments.isEmpty()) {
      command.addAll(List.of(arguments.split(" ")));
    }
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", clone.resolve("jdk").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), output);
  }
}
