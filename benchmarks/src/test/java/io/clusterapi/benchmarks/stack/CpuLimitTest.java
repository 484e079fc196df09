package io.clusterapi.benchmarks.stack;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class CpuLimitTest {
  private static final Duration WORK = Duration.ofMillis(200);

  @Test
  void aBusyProcessGetsItsShareAndGoesOnAfterwards() throws Exception {
    Process busy = new ProcessBuilder("sh", "-c", "trap exit TERM; while :; do :; done").start();
    try {
      double share;
      try (CpuLimit _ = new CpuLimit(List.of(busy.toHandle()), 0.02)) {
        long start = System.nanoTime();
        long before = CpuLimit.cpuNanos(busy.toHandle());
        while (CpuLimit.cpuNanos(busy.toHandle()) - before < WORK.toNanos()) {
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        share = (double) WORK.toNanos() / (System.nanoTime() - start);
      }

      // The process runs ahead between two looks.
      assertThat(share).isLessThan(0.03);
      busy.destroy();
      assertThat(busy.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .as("it handles a signal")
          .isTrue();
    } finally {
      busy.destroyForcibly();
    }
  }
}
