package io.clusterapi.benchmarks.observation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A command that has run to its end.
 *
 * @param peakBytes the most resident memory that it had, as of shortly before its end
 */
public record CommandUse(int exitCode, String output, double seconds, long peakBytes) {
  private static final long POLL_MILLIS = 20;

  /**
   * @param log receives its output
   */
  public static CommandUse run(ProcessBuilder command, Path log)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      long peak = 0;
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        peak = Math.max(peak, readPeak(process));
      }
      return new CommandUse(
          process.exitValue(), Files.readString(log), (System.nanoTime() - start) / 1e9, peak);
    } finally {
      process.destroyForcibly();
    }
  }

  private static long readPeak(Process process) {
    try {
      return ProcessUse.peakBytes(process.pid());
    } catch (IllegalStateException _) {
      return 0;
    }
  }
}
