package io.clusterapi.local.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scripts of {@code deploy/release} in a small repository whose version is 1.2.3. */
class ReleaseScriptsTest {
  /** Only the places marked OURS have the project's version. */
  private static final Map<String, String> FILES =
      Map.of(
          "pom.xml", "  <version>OURS</version>\n    <version>1.2.3</version>\n",
          "libs/a/pom.xml",
              "<artifactId>capi-parent</artifactId><version>OURS</version><version>1.2.3</version>",
          "deploy/kubernetes/base/a.yaml", "[clusterapi/capi-machine-svc:OURS, kafka:1.2.3]",
          "docs/guide/a.md", "capi_OURS_amd64.deb capi-OURS.tar.gz capi-1.2.30 proxmox:v1.2.3",
          "docs/releases.md", "capi-1.2.3",
          "clusterctl/src/test/resources/golden/a.txt", "runs vOURS. 1.2.3.4 11.2.3");

  @TempDir Path checkout;

  @BeforeEach
  void createRepository() throws Exception {
    FileUtils.copyDirectory(
        Path.of(System.getProperty("capi.root"), "deploy/release").toFile(),
        checkout.resolve("deploy/release").toFile());
    for (var file : FILES.entrySet()) {
      Path path = checkout.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue().replace("OURS", "1.2.3"));
    }
    run(0, "git init -q && git add .");
  }

  @Test
  void onlyTheProjectsOwnVersionChanges() throws Exception {
    run(0, "bash deploy/release/set-version 1.10.0");

    assertVersion("1.10.0");
  }

  @ParameterizedTest
  @CsvSource({
    "set-version, 2, Usage:",
    "set-version v1.3, 1, is not a valid version",
    "build, 1, uncommitted changes",
    "record-state missing.tar.gz state, 1, missing.tar.gz does not exist",
    "record-state pom.xml docs, 1, docs already exists"
  })
  void aMistakeIsExplained(String command, int exitCode, String message) throws Exception {
    assertThat(run(exitCode, "bash deploy/release/" + command)).contains(message);
    assertVersion("1.2.3");
  }

  private void assertVersion(String version) {
    FILES.forEach((name, text) ->
        assertThat(checkout.resolve(name)).hasContent(text.replace("OURS", version)));
  }

  private String run(int exitCode, String command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(checkout.toFile())
            .redirectErrorStream(true);
    // In a Git hook, these variables point to the project's own repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
