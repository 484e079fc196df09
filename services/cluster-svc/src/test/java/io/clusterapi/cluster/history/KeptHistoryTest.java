package io.clusterapi.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.protocol.ApiFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeptHistoryTest {
  private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");
  private static final Lifetime EXPIRED = life("expired", 100, 60);
  private static final Lifetime FIRST = life("first", 50, 20);
  private static final Lifetime SECOND = new Lifetime("team", "demo", "second", ago(10), null);

  private final KeptHistory kept =
      new KeptHistory(
          "team",
          "demo",
          new Retention(Duration.ofDays(2), 1 << 20),
          NOW,
          ago(100),
          List.of(SECOND, EXPIRED, FIRST),
          7);

  @Test
  void aMomentIsATimeOrADurationAgo() {
    assertThat(kept.parseMoment("at", "1d2h30m5s")).isEqualTo(ago(26).minusSeconds(1805));
    assertThat(kept.parseMoment("at", "2d")).isEqualTo(kept.since());
    assertThat(kept.parseMoment("at", "2026-01-10T12:00:00.1234+02:00"))
        .isEqualTo(ago(2).plusMillis(123));
  }

  @Test
  void aRefusalSaysWhatIsKept() {
    for (String text :
        List.of("", "yesterday", "-5m", "10", "2026-01-10 11:00", "9".repeat(30) + "d")) {
      assertRefused(text, 400, "at: expected a time such as");
    }
    assertRefused("2026-01-10T12:01:00Z", 400, "is in the future");
    assertRefused("2d1s", 410, "2026-01-08T11:59:59.000Z is too early");
  }

  @Test
  void aMomentBelongsToTheClusterThatExistedThen() {
    assertThat(kept.findClusterAt(ago(30))).contains(FIRST);
    assertThat(kept.findClusterAt(ago(20))).isEmpty();
    assertThat(kept.findClusterAt(ago(10))).contains(SECOND);
  }

  @Test
  void aClusterThatEndedBeforeTheRetentionIsUnknown() {
    assertThat(kept.findCluster("")).isEqualTo(SECOND);
    assertThatThrownBy(() -> kept.findCluster("expired")).hasMessageEndingWith("first, second");
  }

  private void assertRefused(String text, int code, String reason) {
    assertThatThrownBy(() -> kept.parseMoment("at", text))
        .hasMessageContaining(reason)
        .hasMessageEndingWith(
            "the history of cluster team/demo covers the time from 2026-01-08T12:00:00.000Z until now (2026-01-10T12:00:00.000Z); history is limited to an age of 2d and a size of 1024 KiB")
        .isInstanceOfSatisfying(
            ApiFailure.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  private static Lifetime life(String uid, int createdHoursAgo, int deletedHoursAgo) {
    return new Lifetime("team", "demo", uid, ago(createdHoursAgo), ago(deletedHoursAgo));
  }

  private static Instant ago(int hours) {
    return NOW.minus(Duration.ofHours(hours));
  }
}
