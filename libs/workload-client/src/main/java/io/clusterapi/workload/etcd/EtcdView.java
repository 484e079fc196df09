package io.clusterapi.workload.etcd;

import java.util.List;
import java.util.Optional;

/**
 * etcd as one member sees it.
 *
 * @param answeredBy the Node whose member was asked
 * @param leaderId 0 when there is no leader
 * @param quorate whether a linearizable read succeeded. If so, the member list is current. If not,
 *     it is the last list that this member knew
 * @param alarms raised by any member
 */
public record EtcdView(
    String answeredBy,
    long clusterId,
    long leaderId,
    boolean quorate,
    List<EtcdMember> members,
    List<Alarm> alarms) {
  public EtcdView {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
  }

  /** An alarm of a member; type is NOSPACE or CORRUPT. */
  public record Alarm(long memberId, String type) {
    public static final String NOSPACE = "NOSPACE";
    public static final String CORRUPT = "CORRUPT";
  }

  public Optional<EtcdMember> leader() {
    return members.stream().filter(m -> leaderId != 0 && m.id() == leaderId).findFirst();
  }

  public Optional<EtcdMember> member(String nodeName) {
    return members.stream().filter(m -> m.name().equals(nodeName)).findFirst();
  }

  /**
   * Types of the alarms a member has raised. An alarm outlives its member, also in a snapshot, and
   * still stops all writes. Such a NOSPACE counts for every member.
   */
  public List<String> alarmsOf(EtcdMember member) {
    return alarms.stream()
        .filter(alarm -> alarm.memberId() == member.id() || isLeftBehind(alarm))
        .map(Alarm::type)
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isLeftBehind(Alarm alarm) {
    return alarm.type().equals(Alarm.NOSPACE)
        && members.stream().noneMatch(member -> member.id() == alarm.memberId());
  }
}
