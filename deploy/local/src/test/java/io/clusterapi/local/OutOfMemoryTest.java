package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.JavaCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutOfMemoryTest {
  /** Loses one thread to a full heap, and would end with 0. */
  static final class Greedy {
    public static void main(String[] arguments) throws InterruptedException {
      Thread worker = new Thread(() -> System.out.println(new long[64 << 20].length));
      worker.start();
      worker.join();
    }
  }

  @Test
  void aServiceThatRunsOutOfMemoryEnds() throws Exception {
    Path classes =
        Path.of(Greedy.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>(List.of(JavaCommand.program()));
    command.addAll(JvmOptions.SERVICE);
    command.addAll(List.of("-Xmx16m", "-cp", classes.toString(), Greedy.class.getName()));

    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("OutOfMemoryError");
    assertThat(process.waitFor()).isEqualTo(3);
  }
}
