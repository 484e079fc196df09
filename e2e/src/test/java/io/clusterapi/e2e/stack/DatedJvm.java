package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.embedded.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Runs a class, and all processes that it starts, at another date. It needs Linux and gcc. */
public final class DatedJvm {
  private DatedJvm() {}

  /** Fails unless the class's {@code main} exits with 0. */
  public static void run(Instant date, Path log, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    String source = Settings.root().resolve("e2e/src/test/c/shift-clock.c").toString();
    String library = log.resolveSibling("shift-clock.so").toString();
    Commands.run(new ProcessBuilder("gcc", "-shared", "-fPIC", "-O2", "-o", library, source));
    ProcessBuilder java =
        new ProcessBuilder(
            JavaCommand.program(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"));
    java.environment().put("LD_PRELOAD", library);
    java.environment()
        .put("CAPI_TEST_CLOCK_SHIFT", Long.toString(date.getEpochSecond() - readRealClock()));
    System.getProperties().stringPropertyNames().stream()
        .filter(key -> key.startsWith("capi."))
        .forEach(key -> java.command().add("-D" + key + "=" + System.getProperty(key)));
    java.command().add(main.getName());
    java.command().addAll(List.of(arguments));
    Process process = java.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor()).as(() -> LogFile.tail(log, 30)).isZero();
    } finally {
      process.destroy();
      System.out.print(Files.readString(log));
    }
  }

  /** The clock of this JVM may be shifted too. */
  private static long readRealClock() {
    ProcessBuilder date = new ProcessBuilder("date", "+%s");
    date.environment().remove("LD_PRELOAD");
    return Long.parseLong(Commands.run(date).strip());
  }
}
