package io.clusterapi.loop.messaging;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Divides partitions evenly among replicas, and moves as few as possible. Pure. */
final class PartitionShares {
  private PartitionShares() {}

  /**
   * @param generation of the group when the member got its partitions
   */
  record Member(String id, int generation, Set<Integer> owned) {}

  /**
   * The partitions of each member in this rebalance. A partition that changes its owner goes to
   * nobody: the owner gives it up first, and that starts the next rebalance.
   */
  static Map<String, Set<Integer>> divide(List<Member> members, int partitions) {
    Map<String, Set<Integer>> shares = new HashMap<>();
    members.forEach(member -> shares.put(member.id(), new TreeSet<>()));
    Deque<Integer> free = new ArrayDeque<>();
    for (int number = 0; number < partitions; number++) {
      int partition = number;
      members.stream()
          .filter(member -> member.owned().contains(partition))
          .max(Comparator.comparingInt(Member::generation).thenComparing(Member::id))
          .ifPresentOrElse(
              owner -> shares.get(owner.id()).add(partition), () -> free.add(partition));
    }
    // The members that have most get the remainder.
    List<String> ranked =
        shares.keySet().stream()
            .sorted(
                Comparator.<String>comparingInt(id -> -shares.get(id).size())
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    for (int rank = 0; rank < ranked.size(); rank++) {
      int fair = partitions / ranked.size() + (rank < partitions % ranked.size() ? 1 : 0);
      Set<Integer> share =
          new TreeSet<>(shares.get(ranked.get(rank)).stream().limit(fair).toList());
      while (share.size() < fair && !free.isEmpty()) {
        share.add(free.poll());
      }
      shares.put(ranked.get(rank), share);
    }
    return shares;
  }
}
