package io.clusterapi.controlplane.planning.state;

import io.clusterapi.controlplane.planning.state.EtcdObservation.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Predicts whether etcd keeps its quorum when a member is added or removed. A learner blocks both,
 * because etcd refuses further changes until the learner votes.
 */
public final class EtcdQuorum {
  private EtcdQuorum() {}

  /** The quorum of this many members. */
  public static int votes(int members) {
    return members / 2 + 1;
  }

  /**
   * Why no member may be added now; empty if that is safe. The new member counts as failed at
   * first, unless there is only one member: every way to three members leads through two, which
   * need both votes.
   *
   * @param healthy names of the Nodes whose member is healthy
   */
  public static Optional<String> blocksAdding(EtcdObservation etcd, Set<String> healthy) {
    return blocksAnyChange(etcd)
        .or(() -> {
          int members = etcd.members().size();
          int healthyCount = countHealthy(etcd.members(), healthy);
          if (members == 1) {
            return healthyCount == 1
                ? Optional.empty()
                : Optional.of("the only etcd member is not healthy");
          }
          return checkQuorum(healthyCount, members + 1, "adding an etcd member");
        });
  }

  /** Whether etcd keeps its quorum if one more member joins and then fails. */
  public static boolean survivesFailedJoin(EtcdObservation etcd, Set<String> healthy) {
    return countHealthy(etcd.members(), healthy) >= votes(etcd.members().size() + 1);
  }

  /** Why this Node's member may not be removed now; empty when it may. */
  public static Optional<String> blocksRemoving(
      EtcdObservation etcd, Set<String> healthy, String nodeName) {
    return etcd.member(nodeName)
        .map(member -> blocksRemoving(etcd, healthy, member))
        .orElseGet(() -> blocksRemoving(etcd, healthy, new Member("", nodeName, false, List.of())));
  }

  /**
   * Why a member may not be removed now; empty if that is safe. A learner may always be removed: it
   * has no vote, and it blocks every other change.
   */
  public static Optional<String> blocksRemoving(
      EtcdObservation etcd, Set<String> healthy, Member leaving) {
    if (leaving.learner() && etcd.quorate()) {
      return Optional.empty();
    }
    List<Member> rest =
        etcd.members().stream().filter(member -> !member.id().equals(leaving.id())).toList();
    String name = leaving.name().isEmpty() ? leaving.id() : leaving.name();
    return blocksAnyChange(etcd)
        .or(() ->
            checkQuorum(countHealthy(rest, healthy), rest.size(), "removing etcd member " + name));
  }

  private static Optional<String> blocksAnyChange(EtcdObservation etcd) {
    if (!etcd.quorate()) {
      return Optional.of("etcd has no quorum");
    }
    return etcd.members().stream()
        .filter(Member::learner)
        .findFirst()
        .map(learner ->
            "etcd member "
                + (learner.name().isEmpty() ? learner.id() : learner.name())
                + " is a learner, and must be promoted or removed first");
  }

  private static Optional<String> checkQuorum(int healthyCount, int members, String change) {
    return members > 0 && healthyCount >= votes(members)
        ? Optional.empty()
        : Optional.of(
            change
                + " would leave "
                + healthyCount
                + " of "
                + members
                + " members healthy, but quorum needs "
                + votes(members));
  }

  private static int countHealthy(List<Member> members, Set<String> healthy) {
    return (int)
        members.stream()
            .filter(member -> healthy.contains(member.name()) && member.alarms().isEmpty())
            .count();
  }
}
