package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./capi node-image} refuses before it downloads. The real lane boots its images. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NodeImageScriptTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --kubernetes-version latest | --kubernetes-version is "latest". Give a version such as v1.
          --kubernetes-version=1.34   | --kubernetes-version is "1.34".
          --kubernetes-version        | --kubernetes-version needs a value.
          --push                      | Unknown option "--push".
          --output missing/node.tar   | node.tar, but its folder does not exist.
          --kubernetes-version 1.34.3 | engine.sock does not answer. Start it, or give --output FILE.
          """)
  void aRefusalSaysWhatToDo(String arguments, String message) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("bash", System.getProperty("capi.root") + "/capi", "node-image"));
    command.addAll(List.of(arguments.split(" ")));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("XDG_CACHE_HOME", folder.toString());
    builder.environment().put("DOCKER_HOST", "unix://" + folder.resolve("engine.sock"));

    Process process = builder.start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith("error: ")
        .contains(message);
    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(folder).isEmptyDirectory();
  }
}
