package io.clusterapi.loop.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueOrderTest {
  private final QueueOrder<String> order = new QueueOrder<>();

  @Test
  void theOlderGoesFirstAndOfOneAgeWhoCameFirst() {
    add("young", 7);
    add("old", 3);
    add("as old", 3);
    assertThat(rest()).containsExactly("old", "as old", "young");
  }

  @Test
  void everyFourthTurnIsForWhoHasWaitedLongest() {
    add("young", 100);
    List<String> turns = new ArrayList<>();
    // An older cluster that is never at rest.
    for (int i = 0; i < 4; i++) {
      add("old " + i, 1);
      order.poll().ifPresent(turns::add);
    }
    assertThat(turns).containsExactly("old 0", "old 1", "old 2", "young");
    assertThat(rest()).containsExactly("old 3");
  }

  @Test
  void whoWaitsKeepsItsPlace() {
    add("first", 1);
    add("second", 1);
    add("first", 1);
    assertThat(order.size()).isEqualTo(2);
    assertThat(rest()).containsExactly("first", "second");
  }

  @Test
  void whatWasTakenOutGetsNoTurn() {
    add("gone", 1);
    add("there", 2);
    assertThat(order.remove("gone")).isTrue();
    assertThat(order.remove("gone")).isFalse();
    assertThat(rest()).containsExactly("there");
    assertThat(order.isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void fiveHundredOlderClustersPutAtMostTwoTurnsBeforeAnotherNamespace(int earlierTurns) {
    for (int i = 0; i < 500; i++) {
      add("storm " + i, i);
    }
    skip(earlierTurns);
    order.add("neighbour", rank("other", "young", 1_000));
    assertThat(rest().indexOf("neighbour")).isBetween(0, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void anOlderClusterWithTwoThousandItemsPutsAtMostFourBeforeItsSibling(int earlierTurns) {
    for (int i = 0; i < 2_000; i++) {
      order.add("machine " + i, rank("default", "large", 1));
    }
    skip(earlierTurns);
    add("sibling", 2);
    assertThat(rest().indexOf("sibling")).isBetween(0, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anOldClusterDoesNotWaitForFiveHundredNewNamespaces(int earlierTurns) {
    for (int i = 0; i < 500; i++) {
      order.add("storm " + i, rank("n" + i, "c", 10 + i));
    }
    skip(earlierTurns);
    add("old", 1);
    assertThat(rest().indexOf("old")).isBetween(0, 1);
  }

  @Test
  void everyItemComesOnceAndInTheOrderOfItsClusterWithinTheLimit() {
    Random random = new Random(7);
    Places places = new Places(16);
    Map<String, ClusterKey> waiting = new LinkedHashMap<>();
    List<ClusterKey> running = new ArrayList<>();
    for (int step = 0; step < 5_000 || !waiting.isEmpty(); step++) {
      int action = random.nextInt(10);
      if (action < 3 && step < 5_000) {
        int cluster = random.nextInt(1 + random.nextInt(30));
        Rank rank = rank("n" + cluster % 4, "c" + cluster, cluster % 7);
        order.add("item " + step, rank);
        waiting.put("item " + step, rank.cluster());
      } else if (action == 3) {
        String item = "item " + random.nextInt(step + 1);
        assertThat(order.remove(item)).isEqualTo(waiting.remove(item) != null);
      } else if (action < 6 && !running.isEmpty()) {
        places.free(running.remove(random.nextInt(running.size())));
      } else {
        Optional<String> next = order.poll(places);
        assertThat(next.isPresent() || waiting.isEmpty() || running.size() >= 12).isTrue();
        next.ifPresent(item -> {
          ClusterKey key = waiting.get(item);
          assertThat(
                  waiting.keySet().stream().filter(one -> waiting.get(one).equals(key)).findFirst())
              .contains(item);
          running.add(waiting.remove(item));
        });
      }
      assertThat(running.size()).isLessThanOrEqualTo(16);
      assertThat(order.size()).isEqualTo(waiting.size());
    }
  }

  private void skip(int turns) {
    for (int i = 0; i < turns; i++) {
      assertThat(order.poll()).isPresent();
    }
  }

  /** Adds the only item of a cluster. */
  private void add(String item, long seniority) {
    order.add(item, rank("default", item, seniority));
  }

  private static Rank rank(String namespace, String cluster, long seniority) {
    return new Rank(new ClusterKey(namespace, cluster), seniority);
  }

  private List<String> rest() {
    List<String> all = new ArrayList<>();
    Optional<String> next = order.poll();
    while (next.isPresent()) {
      all.add(next.get());
      next = order.poll();
    }
    return all;
  }
}
