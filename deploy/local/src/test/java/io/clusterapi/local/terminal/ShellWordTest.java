package io.clusterapi.local.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {
  @ParameterizedTest
  @ValueSource(strings = {"plain/config", "first hour/config", "Ann's $files/*"})
  void aShellReadsAPrintedPathAsOneWord(String path) throws Exception {
    String command = "printf '[%s]' " + ShellWord.of(Path.of(path));
    Process shell = new ProcessBuilder("sh", "-c", command).start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo("[" + path + "]");
  }
}
