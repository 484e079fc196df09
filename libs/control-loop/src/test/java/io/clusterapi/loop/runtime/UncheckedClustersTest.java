package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.ClusterRows.Survey;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.UncheckedClusters.Next;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The order and the pace in which a new owner checks its clusters. */
class UncheckedClustersTest {
  private static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");
  private static final int LONG_AGO = UncheckedClusters.RECENT_TRANSACTIONS;
  private static final Predicate<ClusterKey> ALL = _ -> true;

  private final UncheckedClusters unchecked = new UncheckedClusters();

  @Test
  void dueDeadlinesGoFirstThenRecentWritesAndSharedObjectsThenTheRest() {
    unchecked.expect(ALL);
    List<ClusterKey> withWork =
        unchecked.add(
            ALL,
            List.of(
                resting("a/", 9 * LONG_AGO),
                resting("a/due", 8 * LONG_AGO),
                resting("a/not-due", 7 * LONG_AGO),
                new Survey(key("a/work"), true, 6 * LONG_AGO),
                resting("a/old", 5 * LONG_AGO),
                resting("a/recent", 10)),
            Map.of(key("a/due"), NOW, key("a/not-due"), NOW.plusSeconds(1)));
    withWork.forEach(unchecked::take);

    assertThat(withWork).containsExactly(key("a/work"));
    assertThat(checkAll())
        .containsExactly(
            new Next(key("a/due"), true),
            new Next(key("a/recent"), true),
            new Next(key("a/"), true),
            new Next(key("a/old"), false),
            new Next(key("a/not-due"), false));
  }

  @Test
  void aDeadlineThatComesDuringTheCheckGoesAhead() {
    unchecked.expect(ALL);
    unchecked.add(
        ALL,
        List.of(resting("a/1", 0), resting("a/2", LONG_AGO)),
        Map.of(key("a/2"), NOW.plusSeconds(5)));

    assertThat(unchecked.next(NOW)).contains(new Next(key("a/1"), true));
    assertThat(unchecked.next(NOW.plusSeconds(5))).contains(new Next(key("a/2"), true));
  }

  @Test
  void aChangedSharedObjectMovesItsNamespaceAhead() {
    unchecked.expect(ALL);
    unchecked.add(
        ALL,
        List.of(
            resting("a/1", 0),
            resting("a/2", LONG_AGO),
            resting("b/1", 2 * LONG_AGO),
            resting("b/2", 3 * LONG_AGO)),
        Map.of());

    unchecked.sharedChanged("b");

    assertThat(checkAll())
        .extracting(Next::key)
        .containsExactly(key("a/1"), key("b/1"), key("b/2"), key("a/2"));
  }

  @Test
  void theFirstInputPlansEverythingAlsoBeforeTheSurvey() {
    Predicate<ClusterKey> own = key -> key.namespace().equals("a");
    unchecked.expect(own);

    assertThat(unchecked.count()).isPositive();
    assertThat(unchecked.take(key("a/1"))).isTrue();
    assertThat(unchecked.take(key("a/1"))).isFalse();
    assertThat(unchecked.take(key("b/1"))).as("of another partition").isFalse();

    unchecked.add(own, List.of(resting("a/1", 0), resting("a/2", 0)), Map.of());
    assertThat(unchecked.keys()).containsExactly(key("a/2"));
    assertThat(unchecked.take(key("a/2"))).isTrue();
    assertThat(unchecked.take(key("a/new"))).isFalse();
    assertThat(unchecked.count()).isZero();
  }

  @Test
  void aClusterThatLeavesAndComesBackIsCheckedAgain() {
    Predicate<ClusterKey> again = _ -> true;
    unchecked.expect(ALL);
    unchecked.take(key("a/1"));
    unchecked.forget(ALL);

    unchecked.expect(again);
    unchecked.add(ALL, List.of(resting("a/1", 0)), Map.of());
    unchecked.add(again, List.of(resting("a/1", 0)), Map.of());

    assertThat(checkAll()).extracting(Next::key).containsExactly(key("a/1"));
  }

  @Test
  void whateverHappensMeanwhileEachClusterIsPlannedExactlyOnce() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Survey> stored = new ArrayList<>();
      Map<ClusterKey, Instant> hints = new HashMap<>();
      for (int i = 0; i < 30; i++) {
        stored.add(resting("n%d/%d".formatted(i % 4, i), random.nextInt(5 * LONG_AGO)));
        hints.put(key("n%d/%d".formatted(i % 4, random.nextInt(60))), NOW.plusSeconds(i));
      }
      List<ClusterKey> planned = new ArrayList<>();
      unchecked.expect(ALL);
      int surveyAt = random.nextInt(10);
      for (int step = 0; unchecked.count() > 0; step++) {
        if (step == surveyAt) {
          unchecked.add(ALL, stored, hints);
        }
        unchecked.sharedChanged("n" + random.nextInt(20));
        Optional<ClusterKey> input =
            random.nextBoolean()
                ? Optional.of(stored.get(random.nextInt(stored.size())).key())
                : unchecked.next(NOW.plusSeconds(step)).map(Next::key);
        input.filter(unchecked::take).ifPresent(planned::add);
      }

      assertThat(planned)
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(stored.stream().map(Survey::key).toList());
    }
  }

  @Test
  void theCheckRestsOnlyInABusyServiceAndNeverForLong() {
    Next resting = new Next(key("a/1"), false);
    Duration took = Duration.ofMillis(10);

    assertThat(BackgroundCheck.restAfter(resting, took, Duration.ZERO)).hasMillis(40);
    assertThat(BackgroundCheck.restAfter(resting, Duration.ofHours(1), Duration.ZERO))
        .hasSeconds(1);
    assertThat(BackgroundCheck.restAfter(resting, took, Duration.ofMinutes(1))).isZero();
    assertThat(BackgroundCheck.restAfter(new Next(key("a/1"), true), took, Duration.ZERO)).isZero();
  }

  private List<Next> checkAll() {
    List<Next> order = new ArrayList<>();
    for (Optional<Next> next = unchecked.next(NOW); next.isPresent(); next = unchecked.next(NOW)) {
      order.add(next.get());
      unchecked.take(next.get().key());
    }
    return order;
  }

  private static Survey resting(String name, int rest) {
    return new Survey(key(name), false, rest);
  }

  private static ClusterKey key(String name) {
    String[] parts = name.split("/", -1);
    return new ClusterKey(parts[0], parts[1]);
  }
}
