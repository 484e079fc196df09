package io.clusterapi.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.management.NotificationEmitter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM of its own with a heap of 96 MB fills it and empties it again. */
class HeapWatchTest {
  static final class Hoarder {
    private static final List<byte[]> KEPT = new ArrayList<>();
    private static final Semaphore HEARD = new Semaphore(0);
    private static long heard;

    public static void main(String[] arguments) throws InterruptedException {
      try (HeapWatch watch = HeapWatch.start("The hoarder", "-Xmx")) {
        // The JVM calls the listeners in the order in which they were added.
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
          ((NotificationEmitter) collector)
              .addNotificationListener((_, _) -> HEARD.release(), null, null);
        }
        tell("new", watch);
        while (KEPT.size() < Integer.parseInt(arguments[0]) * 256) {
          KEPT.add(new byte[4_080]);
        }
        tell("full", watch);
        KEPT.clear();
        tell("emptied", watch);
      }
    }

    private static void tell(String when, HeapWatch watch) throws InterruptedException {
      System.gc();
      System.gc();
      long collections =
          ManagementFactory.getGarbageCollectorMXBeans().stream()
              .mapToLong(collector -> collector.getCollectionCount())
              .sum();
      while (heard < collections && HEARD.tryAcquire(3, TimeUnit.MINUTES)) {
        heard++;
      }
      System.out.println(
          when + ": " + watch.trouble().map(HealthIndicator.Trouble::text).orElse("healthy"));
    }
  }

  @ParameterizedTest
  @CsvSource({"Serial, 60, 64", "G1, 86, 96"})
  void aFullHeapIsATroubleUntilItIsEmptied(String collector, String kept, int room)
      throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms96m",
                "-Xmx96m",
                "-XX:+Use" + collector + "GC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folderOf(HeapWatch.class) + File.pathSeparator + folderOf(Hoarder.class),
                Hoarder.class.getName(),
                kept)
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsSubsequence(
            "new: healthy",
            "full: The hoarder is short of heap.",
            "room for " + room + " MB",
            "Raise -Xmx.",
            "emptied: healthy");
    assertThat(process.waitFor()).isZero();
  }

  private static Path folderOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}
