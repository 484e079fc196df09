package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.Test;

class LogRateLimitTest {
  private Duration now = Duration.ofDays(-1);
  private final RepeatedEntries repeated = new RepeatedEntries(() -> now.toNanos());
  private final List<String> written = new ArrayList<>();

  private void log(Level level, String message) {
    ExtLogRecord entry = new ExtLogRecord(level, message, "");
    if (LogRateLimit.admit(entry, repeated)) {
      written.add(entry.getMessage());
    }
  }

  @Test
  void aRepeatedErrorIsLoggedOnceAMinuteWithItsCount() {
    for (int second = 0; second <= 3600; second++) {
      log(Level.SEVERE, "no metadata with correlation id " + second + " : unknown topic");
      now = now.plusSeconds(1);
    }

    assertThat(written)
        .hasSize(10 + 60)
        .last()
        .isEqualTo(
            "no metadata with correlation id 3600 : unknown topic (similar entries suppressed: 59)");
  }

  @Test
  void otherObjectsAndLowerLevelsAreNotSuppressed() {
    for (int i = 0; i < 100; i++) {
      log(Level.WARNING, "cannot reach default/shop-" + i);
      log(Level.WARNING, "cannot reach 192.0.2." + i);
      log(Level.INFO, "admin deleted a Secret");
    }

    assertThat(written).hasSize(300);
  }

  @Test
  void anAdmittedEntryIsRedacted() {
    ExtLogRecord entry =
        new ExtLogRecord(Level.SEVERE, "Authorization: Bearer abcdef0123456789abcdef", "");

    assertThat(new LogRateLimit().isLoggable(entry)).isTrue();
    assertThat(entry.getMessage()).doesNotContain("0123456789");
  }
}
