package io.clusterapi.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A heap with room for 100 MB of old objects. */
class HeapShortageTest {
  private final HeapShortage shortage =
      new HeapShortage("machine-svc", "capi.local.heap", 100L << 20);
  private Duration now = Duration.ZERO;

  @Test
  void twoFullCollectionsThatFreeLittleNameTheProcessTheFiguresAndTheSetting() {
    full(95, 600);
    assertThat(shortage.find()).isEmpty();
    assertThat(shortage.needsAnotherLook()).isTrue();

    full(97, 600);

    assertThat(shortage.find())
        .contains(
            "machine-svc is short of heap. A full garbage collection left 97 MB in use, and the heap has room for 100 MB of long-lived objects. Collections took 2 % of the last minute. Raise capi.local.heap.");
  }

  @Test
  void oneLargeRequestIsNoShortage() {
    for (int i = 0; i < 10; i++) {
      full(95, 300);
      full(65, 300);
      assertThat(shortage.find()).isEmpty();
    }
    assertThat(shortage.needsAnotherLook()).isFalse();
  }

  @Test
  void garbageThatYoungCollectionsLeaveIsNoShortage() {
    for (int i = 0; i < 100; i++) {
      collect(false, 99, 900);
      assertThat(shortage.find()).isEmpty();
    }
  }

  @Test
  void slowCollectionsOfAHalfEmptyHeapAreALackOfCpu() {
    for (int i = 0; i < 10; i++) {
      full(50, 8_000);
      assertThat(shortage.find()).isEmpty();
    }
  }

  @Test
  void aTightHeapIsShortWhileCollectionsTakeMuchOfTheTime() {
    for (int i = 0; i < 14; i++) {
      full(75, 1_000);
    }
    assertThat(shortage.find()).isEmpty();
    full(75, 1_000);
    assertThat(shortage.find().orElseThrow()).contains("75 MB in use", "took 25 %");

    now = now.plusMinutes(1);
    full(75, 1_000);

    assertThat(shortage.find()).isEmpty();
  }

  @Test
  void aShortageEndsOnlyWellBelowItsBeginning() {
    full(91, 100);
    full(91, 100);
    full(85, 100);
    assertThat(shortage.find()).isPresent();
    assertThat(shortage.needsAnotherLook()).isTrue();

    full(79, 100);

    assertThat(shortage.find()).isEmpty();
    assertThat(shortage.needsAnotherLook()).isFalse();
  }

  /** G1 frees old objects without a full collection. */
  @Test
  void anyCollectionThatLeavesPlentyOfRoomEndsAShortage() {
    full(95, 100);
    full(95, 100);

    collect(false, 40, 10);

    assertThat(shortage.find()).isEmpty();
  }

  private void full(long usedMegabytes, long pauseMillis) {
    collect(true, usedMegabytes, pauseMillis);
  }

  private void collect(boolean full, long usedMegabytes, long pauseMillis) {
    Duration pause = Duration.ofMillis(pauseMillis);
    now = now.plus(pause).plusSeconds(1);
    shortage.note(new HeapShortage.Collected(now, pause, full, usedMegabytes << 20));
  }
}
