package io.clusterapi.loop.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The queue here starts all that it may, and its work never ends by itself. */
class StormsTest {
  private static final Duration STEP = Duration.ofMillis(5);

  private record Timer(Duration due, Runnable task) {}

  private final List<Timer> timers = new ArrayList<>();
  private Duration now = Duration.ofDays(-1);
  private final Storms storms =
      new Storms(
          () -> now.toNanos(), (delay, task) -> timers.add(new Timer(now.plus(delay), task)));
  private final Limit pace = storms.pace(this::poll);
  private final QueueOrder<ClusterKey> queue = new QueueOrder<>();
  private final List<ClusterKey> started = new ArrayList<>();

  @Test
  void besideANeighbourAStormStartsOnePieceAfterEachPause() {
    plan(4);
    add("neighbour", 1);
    add("storm", 500);

    poll();
    assertThat(countStarted("neighbour")).isOne();
    assertThat(countStarted("storm")).isOne();
    assertThat(timers).hasSize(1);

    pass(storms.pause().multipliedBy(10));
    assertThat(countStarted("storm")).isEqualTo(11);
  }

  @Test
  void aNeighbourDoesNotWaitForThePauseAndDoesNotProlongIt() {
    plan(4);
    add("neighbour", 1);
    add("storm", 500);
    poll();
    Duration half = storms.pause().dividedBy(2);
    pass(half);

    add("other", Storms.LEAST_WORK - 1);
    poll();

    assertThat(countStarted("other")).isEqualTo(Storms.LEAST_WORK - 1);
    pass(half.plusNanos(1));
    assertThat(countStarted("storm")).isEqualTo(2);
  }

  @Test
  void aStormWithoutNeighboursTakesAllCores() {
    plan(4);
    // Objects of no namespace, such as identities, may be the storm's own.
    add("", 1);
    add("storm", 500);

    poll();

    assertThat(countStarted("storm")).isEqualTo(500);
    assertThat(storms.pause()).isZero();
  }

  @Test
  void aStormOnFreeCoresIsNotPaced() {
    plan(1.1);
    add("neighbour", 1);
    add("storm", 500);

    poll();

    assertThat(countStarted("storm")).isEqualTo(500);
  }

  @Test
  void thePausesEndWhenTheNeighbourRests() {
    plan(4);
    add("neighbour", 1);
    add("storm", 5_000);
    poll();

    pass(Storms.NEIGHBOUR_WORKS.minusSeconds(1));
    assertThat(countStarted("storm")).isLessThan(200);

    pass(Duration.ofSeconds(2));
    assertThat(countStarted("storm")).isEqualTo(5_000);
    assertThat(timers).isEmpty();
  }

  @Test
  void thePausesEndWhenCoresAreFreeAgain() {
    plan(4);
    add("neighbour", 1);
    add("storm", 500);
    poll();

    plan(1);
    pass(Duration.ofSeconds(1));

    assertThat(countStarted("storm")).isEqualTo(500);
  }

  @Test
  void aNamespaceWhoseWorkHasEndedIsNoStormAnyMore() {
    plan(4);
    add("storm", 500);
    poll();
    started.forEach(storms::leave);
    add("neighbour", 1);

    add("storm", 10);
    poll();

    assertThat(countStarted("storm")).isEqualTo(510);
  }

  @Test
  void twoStormsShareTheTurnsOfOne() {
    plan(4);
    add("first", 500);
    add("second", 500);
    add("neighbour", 1);
    poll();

    pass(storms.pause().multipliedBy(39));

    assertThat(countStarted("first") + countStarted("second")).isEqualTo(40);
    assertThat(countStarted("second")).isGreaterThanOrEqualTo(10);
  }

  @Test
  void thePauseGrowsWithTheShortageUpToALimit() {
    add("neighbour", 1);
    add("storm", 500);
    plan(1.5);
    Duration slight = storms.pause();
    plan(10);
    Duration severe = storms.pause();

    plan(1_000);

    assertThat(slight).isPositive().isLessThan(severe);
    assertThat(storms.pause()).isCloseTo(severe, Duration.ofMillis(1));
  }

  @Test
  void aCostlyStepStopsNoStormForLong() {
    add("neighbour", 1);
    add("storm", 500);

    storms.notePlanning(Duration.ofSeconds(10).toNanos(), Duration.ofSeconds(60).toNanos());

    assertThat(storms.pause()).isEqualTo(Duration.ofMillis(250));
  }

  /** Notes steps that each take so many times their CPU. */
  private void plan(double stretch) {
    for (int i = 0; i < 200; i++) {
      storms.notePlanning(STEP.toNanos(), (long) (STEP.toNanos() * stretch));
    }
  }

  private void add(String namespace, int clusters) {
    for (int i = 0; i < clusters; i++) {
      ClusterKey key = new ClusterKey(namespace, "c" + i);
      storms.enter(key);
      queue.add(key, new Rank(key, i));
    }
  }

  private void poll() {
    for (Optional<ClusterKey> next = queue.poll(pace); next.isPresent(); next = queue.poll(pace)) {
      started.add(next.get());
    }
  }

  private long countStarted(String namespace) {
    return started.stream().filter(key -> key.namespace().equals(namespace)).count();
  }

  private void pass(Duration time) {
    Duration end = now.plus(time);
    while (!timers.isEmpty() && timers.getFirst().due().compareTo(end) <= 0) {
      Timer next = timers.removeFirst();
      now = next.due();
      next.task().run();
    }
    now = end;
  }
}
