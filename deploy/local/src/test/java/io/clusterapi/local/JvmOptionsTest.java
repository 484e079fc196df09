package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.JavaCommand;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {
  @Test
  void thisJavaTakesThemWithoutAWarning() throws Exception {
    List<String> command = new ArrayList<>(List.of(JavaCommand.program()));
    command.addAll(JvmOptions.SERVICE);
    command.add("-version");

    Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(java.waitFor()).as(printed).isZero();
    assertThat(printed).doesNotContainIgnoringCase("warning");
    assertThat(command).contains("--enable-native-access=ALL-UNNAMED");
  }
}
