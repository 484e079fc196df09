package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.clusterctl.Failure;
import java.time.Duration;
import picocli.CommandLine.Option;

/**
 * Waits until a stack has finished its one-time work. After a start or a busy time, the JVMs
 * compile and trim their heaps for about two minutes. After the simulator's address has changed,
 * the provider checks the account of each cluster once, which takes longer in a large fleet.
 */
final class Settling {
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  /** In a large fleet, some cluster always has a deadline. */
  private static final int CLUSTERS_PER_RECONCILIATION = 100;

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description =
          "The shortest wait before idle figures are measured. It continues until half of this time passes with hardly any reconciliation (default: ${DEFAULT-VALUE}).")
  private int seconds = 120;

  /** Returns the seconds that it waited. */
  long await(StackProbe probe, int clusters) throws InterruptedException {
    if (seconds < 0) {
      throw new Failure("Found --settle %d.".formatted(seconds), "Give a number from 0.");
    }
    long began = System.nanoTime();
    long windowMillis = seconds * 1000L / 2;
    Thread.sleep(windowMillis);
    while (true) {
      double before = countReconciliations(probe);
      Thread.sleep(windowMillis);
      double recent = countReconciliations(probe) - before;
      Duration waited = Duration.ofNanos(System.nanoTime() - began);
      if (recent * CLUSTERS_PER_RECONCILIATION <= clusters) {
        return waited.toSeconds();
      }
      if (waited.compareTo(PATIENCE) > 0) {
        throw new Failure(
            "The stack has not settled in %d minutes: it ran %.0f reconciliations in the last %d s."
                .formatted(waited.toMinutes(), recent, seconds / 2),
            "Look in the services' logs for objects that keep changing.");
      }
    }
  }

  private static double countReconciliations(StackProbe probe) {
    return probe.read().counter("capi_reconcile_total");
  }
}
