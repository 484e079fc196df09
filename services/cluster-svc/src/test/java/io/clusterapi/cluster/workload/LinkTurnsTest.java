package io.clusterapi.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LinkTurnsTest {
  private record Timer(Duration due, Runnable action) {}

  private final Queue<Timer> timers = new ArrayDeque<>();
  private final List<String> opened = new ArrayList<>();
  private Duration now = Duration.ZERO;
  private final LinkTurns turns =
      new LinkTurns((delay, action) -> {
        timers.add(new Timer(now.plus(delay), action));
        return () -> {};
      });

  @Test
  void tenThousandLinksOpenAtTheRateOfAHundredAndBeforeTheAlertFires() {
    for (int i = 0; i < 10_000; i++) {
      await("c" + i);
    }

    runUntil(Duration.ofSeconds(1));
    assertThat(opened).hasSize(40);

    runUntil(Duration.ofMinutes(5));
    assertThat(opened).hasSize(10_000).doesNotHaveDuplicates();
    assertThat(timers).isEmpty();
  }

  @Test
  void aLinkThatHasLeftTakesNoTurnAndIsOpenedOnlyOnce() {
    await("busy");
    await("resting");

    assertThat(turns.leave("busy")).isTrue();
    runUntil(Duration.ofMillis(25));

    assertThat(opened).containsExactly("resting");
    assertThat(turns.leave("resting")).isFalse();
    assertThat(turns.size()).isZero();
  }

  private void await(String link) {
    turns.await(link, () -> opened.add(link));
  }

  private void runUntil(Duration end) {
    while (!timers.isEmpty() && timers.peek().due().compareTo(end) <= 0) {
      Timer next = timers.remove();
      now = next.due();
      next.action().run();
    }
  }
}
