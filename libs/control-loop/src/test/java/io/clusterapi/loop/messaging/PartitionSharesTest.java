package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.messaging.PartitionShares.Member;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionSharesTest {
  @Test
  void aPartitionGoesToNobodyUntilItsOwnerHasGivenItUp() {
    Map<String, Set<Integer>> first = rebalance(Map.of("a", Set.of(0, 1, 2, 3), "b", Set.of()), 4);

    assertThat(first).isEqualTo(Map.of("a", Set.of(0, 1), "b", Set.of()));
    assertThat(rebalance(first, 4)).isEqualTo(Map.of("a", Set.of(0, 1), "b", Set.of(2, 3)));
  }

  @Test
  void theLaterGenerationKeepsAPartitionThatTwoMembersName() {
    List<Member> members = List.of(new Member("a", 5, Set.of(0)), new Member("b", 3, Set.of(0)));

    assertThat(PartitionShares.divide(members, 2))
        .isEqualTo(Map.of("a", Set.of(0), "b", Set.of(1)));
  }

  @Test
  void aReplicaThatComesOrGoesMovesOnlyItsShare() {
    for (int partitions = 1; partitions <= 24; partitions++) {
      Random random = new Random(partitions);
      Map<String, Set<Integer>> shares = Map.of();
      for (int change = 0; change < 50; change++) {
        Map<String, Set<Integer>> before = new HashMap<>(shares);
        String id = "replica-" + random.nextInt(6);
        boolean goes = before.size() > 1 && before.remove(id) != null;
        if (!goes) {
          before.putIfAbsent(id, Set.of());
        }

        shares = rebalance(rebalance(before, partitions), partitions);

        assertThat(shares.values().stream().flatMap(Set::stream).sorted().toList())
            .isEqualTo(IntStream.range(0, partitions).boxed().toList());
        IntSummaryStatistics sizes =
            shares.values().stream().mapToInt(Set::size).summaryStatistics();
        assertThat(sizes.getMax() - sizes.getMin()).isLessThanOrEqualTo(1);
        for (String other : shares.keySet()) {
          if (goes) {
            assertThat(shares.get(other).containsAll(before.get(other))).isTrue();
          } else if (!other.equals(id)) {
            assertThat(before.get(other).containsAll(shares.get(other))).isTrue();
          }
        }
      }
    }
  }

  private static Map<String, Set<Integer>> rebalance(Map<String, Set<Integer>> owned, int count) {
    return PartitionShares.divide(
        owned.keySet().stream().map(id -> new Member(id, 1, owned.get(id))).toList(), count);
  }
}
