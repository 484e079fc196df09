package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.distribution.Distribution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types what the README and the quick start say, line by line, as somebody who has just unpacked
 * the package: an ordinary user without Maven and compiler, in a folder with a space in its name,
 * with Java in Turkish.
 */
@Tag("long")
class FirstHourTest {
  private static final String NOBODY = "65534";
  private static final int MINUTES = 30;

  /** What only a clone can do. A build runs this test, so it cannot run a build. */
  private static final List<String> OF_A_CLONE =
      List.of("./capi quickstart", "mvn verify", "mvn clean verify -Pdaily", "./capi package");

  /** A line that shows what a command prints. */
  private static final String PRINTED = "Cluster default/demo is Ready: ";

  /** What a Linux machine has without anybody's doing. */
  private static final List<String> TOOLS =
      List.of(
          "bash",
          "cat",
          "chown",
          "dirname",
          "env",
          "gzip",
          "head",
          "id",
          "kill",
          "locale",
          "mkdir",
          "mv",
          "readlink",
          "rm",
          "sed",
          "setpriv",
          "sh",
          "tar",
          "tput");

  @TempDir Path temporary;
  private Path folder;
  private Path tools;

  @AfterEach
  void stop() throws Exception {
    if (folder != null && Files.exists(unpacked().resolve("capi"))) {
      run("./capi down", unpacked());
    }
  }

  @Test
  void everyCommandOfTheReadmeAndTheQuickStartWorksInAPackage() throws Exception {
    folder = Files.createDirectory(temporary.resolve("first hour"));
    tools = tools();
    Path billOfMaterials = Files.writeString(temporary.resolve("bom.json"), "{}");
    new Distribution(Settings.root(), Clusterctl.version()).write(folder, billOfMaterials);
    if (isRoot()) {
      execute(List.of("chown", "-hR", NOBODY + ":" + NOBODY, temporary.toString()), folder, "");
    }
    List<String> readme = commands("README.md");
    assertThat(readme.subList(0, OF_A_CLONE.size())).isEqualTo(OF_A_CLONE);
    List<String> typed = new ArrayList<>(readme.subList(OF_A_CLONE.size(), readme.size()));
    typed.addAll(commands("docs/guide/quickstart.md"));

    // Each JVM says on its own which options it has from the environment.
    String output = run(script(typed), folder).replaceAll("Picked up JAVA_TOOL_OPTIONS.*\n", "");

    assertThat(output)
        .contains(PRINTED + "3/3 control plane, 2/2 workers")
        .contains("$ ./capi ledger --live\nempty\n")
        .endsWith("All typed.\n");
  }

  /** Indented lines are commands; fenced blocks are drawings. */
  private static List<String> commands(String document) throws IOException {
    List<String> commands = new ArrayList<>();
    boolean fenced = false;
    for (String line : Files.readAllLines(Settings.root().resolve(document))) {
      if (line.startsWith("```")) {
        fenced = !fenced;
      } else if (!fenced && line.startsWith("    ") && !line.strip().startsWith(PRINTED)) {
        commands.add(line.replaceAll(" +# .*", "").strip());
      }
    }
    assertThat(commands).as(document).hasSizeGreaterThan(5);
    return commands;
  }

  private static String script(List<String> commands) {
    StringBuilder script = new StringBuilder();
    boolean kubectl = WorkloadCluster.kubectl().isPresent();
    for (String command : commands) {
      if (command.startsWith("kubectl ") && !kubectl) {
        continue;
      }
      script
          .append("printf '$ %s\\n' '")
          .append(command.replace("'", "'\\''"))
          .append("'\n")
          .append(command)
          .append("\ncode=$?; [ $code -eq 0 ] || { echo \"exit code $code\"; exit 1; }\n");
    }
    return script.append("echo 'All typed.'\n").toString();
  }

  private String run(String script, Path where) throws Exception {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(
          List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups", "--"));
    }
    command.add("bash");
    return execute(command, where, script);
  }

  private String execute(List<String> command, Path where, String input) throws Exception {
    Path output = Files.createTempFile("first-hour", ".out");
    Path typed = Files.writeString(Files.createTempFile("first-hour", ".in"), input);
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(where.toFile())
              .redirectInput(typed.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      builder.environment().keySet().removeAll(Set.of("JAVA_HOME", "KUBECONFIG", "XDG_STATE_HOME"));
      builder.environment().put("PATH", tools.toString());
      builder.environment().put("HOME", folder.toString());
      builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=tr -Duser.country=TR");
      builder.environment().put("CAPI_LOCAL_PORT_OFFSET", Integer.toString(OFFSET));
      Process process = builder.start();
      boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
      process.destroyForcibly();
      String said = Files.readString(output);
      assertThat(ended && process.exitValue() == 0).as(said).isTrue();
      return said;
    } finally {
      Files.delete(output);
      Files.delete(typed);
    }
  }

  private Path unpacked() {
    return folder.resolve("capi-" + Clusterctl.version());
  }

  /** A PATH with a Java runtime, kubectl and little else: no Maven, no compiler. */
  private Path tools() throws IOException {
    Path all = Files.createDirectory(temporary.resolve("tools"));
    Files.createSymbolicLink(
        all.resolve("java"), Path.of(System.getProperty("java.home"), "bin", "java"));
    // A copy, since the test's user may not enter the folder of the original.
    for (Path kubectl : WorkloadCluster.kubectl().stream().toList()) {
      Files.copy(kubectl, all.resolve("kubectl"), StandardCopyOption.COPY_ATTRIBUTES);
    }
    for (String tool : TOOLS) {
      Stream.of("/usr/bin", "/bin", "/usr/sbin")
          .map(part -> Path.of(part, tool))
          .filter(Files::isExecutable)
          .findFirst()
          .ifPresent(program -> link(all.resolve(tool), program));
    }
    return all;
  }

  private static void link(Path link, Path program) {
    try {
      Files.createSymbolicLink(link, program);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  private static final int OFFSET = Settings.freePortOffset();
}
