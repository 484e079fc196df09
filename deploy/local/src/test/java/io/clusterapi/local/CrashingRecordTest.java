package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.schemas.kafka.CrashGuard;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real JVMs with the options of a service die while they read a record. */
@Tag("ci")
class CrashingRecordTest {
  @TempDir private Path directory;

  /** Reads one record. It exhausts the heap, or waits for its end. */
  static final class Consumer {
    public static void main(String[] arguments) throws IOException {
      try {
        CrashGuard.Reading reading =
            CrashGuard.ofProcess().begin(new ConsumerRecord<>("topic", 0, 7, "key", "value"));
        System.out.println("reading");
        System.out.println(
            arguments[0].equals("greedy") ? new long[64 << 20].length : System.in.read());
        reading.close();
      } catch (CrashGuard.FatalRecord _) {
        System.out.println("dead letter");
      }
    }
  }

  @Test
  void killsNeverCountAndTheSecondOutOfMemoryErrorIsTheLast() throws Exception {
    for (int crash = 0; crash < 2; crash++) {
      for (int kill = 0; kill < 3; kill++) {
        assertThat(run("waiting")).isEqualTo("reading, exit code 137");
      }
      assertThat(run("greedy")).isEqualTo("reading, exit code 3");
    }
    assertThat(run("greedy")).isEqualTo("dead letter, exit code 0");
  }

  private String run(String behavior) throws Exception {
    List<String> command = new ArrayList<>(List.of(JavaCommand.program(), "-Xmx32m"));
    command.addAll(JvmOptions.SERVICE);
    command.addAll(JvmOptions.crashLog(directory.resolve("consumer.jvm").toString()));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), Consumer.class.getName(), behavior));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      String first = output.readLine();
      if (behavior.equals("waiting")) {
        process.toHandle().destroyForcibly();
      }
      return first + ", exit code " + process.waitFor();
    } finally {
      process.destroyForcibly();
    }
  }
}
