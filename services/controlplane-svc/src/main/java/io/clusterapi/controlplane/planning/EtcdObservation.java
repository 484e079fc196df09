package io.clusterapi.controlplane.planning;

import java.util.List;
import java.util.Optional;

/**
 * etcd's members as they were at one moment.
 *
 * @param key identifies the purpose and the Nodes of the observation; see {@link EtcdWatch#key}
 * @param since epoch milliseconds of the first observation for this key
 * @param observedAt epoch milliseconds
 * @param quorate a linearizable read succeeded
 * @param leader name of the leading member; empty when there is none
 */
public record EtcdObservation(
    String key, long since, long observedAt, boolean quorate, String leader, List<Member> members) {

  /**
   * A member.
   *
   * @param name the name of its Node; empty if the member never started
   * @param alarms types of the alarms it raised
   * @param answers whether it answered a direct call and knew a leader; null if it was not asked
   */
  public record Member(
      String id, String name, boolean learner, List<String> alarms, Boolean answers) {

    /** A member that was not asked directly. */
    public Member(String id, String name, boolean learner, List<String> alarms) {
      this(id, name, learner, alarms, null);
    }

    /** Whether it was asked and gave no answer. */
    boolean isSilent() {
      return Boolean.FALSE.equals(answers);
    }
  }

  /** A copy without a removed member. */
  EtcdObservation without(String memberId) {
    return new EtcdObservation(
        key,
        since,
        observedAt,
        quorate,
        leader,
        members.stream().filter(member -> !member.id().equals(memberId)).toList());
  }

  public Optional<Member> member(String nodeName) {
    return members.stream().filter(member -> member.name().equals(nodeName)).findFirst();
  }
}
