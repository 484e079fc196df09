package io.clusterapi.local.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.local.StateFolder;
import io.clusterapi.local.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaCheckTest {
  @TempDir Path root;
  private final List<String> started = new ArrayList<>();
  private InstallLayout layout;
  private String javaHome = "/opt/good";
  private boolean userExists = true;

  /** Its systemd runs only the Java in /opt/good. */
  private final class Server implements Host {
    @Override
    public Result run(List<String> command) {
      String line = String.join(" ", command);
      if (line.startsWith("systemctl start")) {
        started.add(SettingsFile.read(layout.temporaryUnits().resolve(command.getLast())).text());
        return new Result(started.getLast().contains("/opt/good/bin/java") ? 0 : 1, "");
      } else if (line.contains("DropInPaths") && line.endsWith("capi-gateway.service")) {
        return new Result(0, root.resolve("override.conf") + "\n");
      } else if (line.startsWith("journalctl")) {
        return new Result(0, "Starting Check of Java...\nFailed at step EXEC\n");
      } else if (line.startsWith("getent")) {
        return new Result(userExists ? 0 : 2, "");
      }
      return new ScriptedHost(_ -> {}).run(command);
    }

    @Override
    public String user() {
      return "root";
    }

    @Override
    public Map<String, String> environment() {
      return Map.of("JAVA_HOME", javaHome);
    }

    @Override
    public long memoryMegabytes() {
      return 8192;
    }
  }

  @BeforeEach
  void describeServer() throws IOException {
    layout = new InstallLayout(root);
    Files.createDirectories(layout.temporaryUnits());
  }

  @Test
  void theUnitsGetTheJavaThatRanInTheirSandbox() {
    assertThat(check()).isEmpty();

    assertThat(started).singleElement().asString().contains("User=capi", "ProtectHome=yes");
    assertThat(layout.temporaryUnits()).isEmptyDirectory();
    assertThat(plan().units().get("capi-kafka.service")).contains("\"JAVA_HOME=/opt/good\"");
  }

  @Test
  void theSystemsJavaIsNamedByAPathThatOutlastsItsUpdates() throws IOException {
    Files.createSymbolicLink(
        Files.createDirectories(root.resolve("usr/bin")).resolve("java"),
        Path.of(System.getProperty("java.home"), "bin/java"));

    assertThat(plan().units().get("capi-kafka.service")).contains("JAVA_HOME=" + root + "/usr\"");
  }

  @Test
  void aJavaThatDoesNotRunIsAProblemEvenBeforeTheUserExists() {
    javaHome = "/root/jdk";
    userExists = false;

    assertThat(check())
        .singleElement()
        .asString()
        .contains("from /root/jdk", "Failed at step EXEC", "in /usr/lib/jvm");
    assertThat(started).singleElement().asString().contains("User=nobody");
    assertThat(layout.temporaryUnits()).isEmptyDirectory();
  }

  @Test
  void aJavaOfTheEnvironmentFileMustRunToo() {
    StateFolder.writePrivately(layout.environment(), "JAVA_HOME=/opt/old\n");

    assertThat(check())
        .singleElement()
        .asString()
        .contains("from /opt/old.", "Remove JAVA_HOME from " + layout.environment());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"JAVA_HOME=/opt/old", "A=b \"JAVA_HOME=/opt/old\"", "JAVA_HOME='/opt/old' A=b"})
  void aJavaOfADropInMustRunToo(String assignments) {
    StateFolder.writePrivately(
        root.resolve("override.conf"),
        "[Service]\nEnvironment=%s\n#Environment=JAVA_HOME=/opt/older\n".formatted(assignments));

    assertThat(check()).singleElement().asString().contains("from /opt/old.", "override.conf");
  }

  private List<String> check() {
    InstallPlan plan = plan();
    Preflight preflight = new Preflight(plan.installation());
    new JavaCheck().check(plan, preflight);
    return preflight.problems();
  }

  private InstallPlan plan() {
    return InstallPlan.of(
        new Installation(layout, new Server()),
        new Release(layout.systemPackage(), "1.0.0-abc"),
        SettingsFile.read(layout.settings()),
        EnvironmentFile.read(layout.environment()));
  }
}
