package io.clusterapi.workload.etcd;

import com.google.protobuf.ByteString;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.api.WorkloadSettings;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The etcd cluster of a stacked control plane. Every call opens a session to the first member that
 * answers, and closes it afterwards. Such calls are rare, and an idle session would cost two
 * sockets and three threads per cluster.
 */
public final class Etcd {
  private static final RangeRequest ANY_KEY =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFromUtf8("/cluster-api/quorum"))
          .setCountOnly(true)
          .build();

  /**
   * Each API server renews a key here, named by its address, to stay in the Service "kubernetes".
   */
  private static final String API_SERVER_LEASES = "/registry/masterleases/";

  private static final Pattern PEER_ADDRESS = Pattern.compile("https://\\[?([0-9a-f.:]+)]?:\\d+");

  /** The number of this alarm. These Java classes of the protocol have no name for it. */
  private static final int CORRUPT = 2;

  private final String cluster;
  private final EtcdTunnels tunnels;
  private final EtcdIdentity identity;
  private final ExecutorService executor;
  private final WorkloadSettings settings;

  public Etcd(
      String cluster,
      EtcdTunnels tunnels,
      EtcdIdentity identity,
      ExecutorService executor,
      WorkloadSettings settings) {
    this.cluster = cluster;
    this.tunnels = tunnels;
    this.identity = identity;
    this.executor = executor;
    this.settings = settings;
  }

  /**
   * Reads members, leader and alarms. A member without quorum may be cut off or just removed, so
   * its view counts only if no other member has a quorum.
   *
   * @param nodeNames control-plane Nodes, tried in this order: put those last known healthy first
   * @throws WorkloadException UNREACHABLE, with a reason for each Node, when none answers
   */
  public EtcdView view(List<String> nodeNames) {
    List<EtcdView> withoutQuorum = new ArrayList<>();
    try {
      return callAnyMember(
          nodeNames,
          session -> {
            EtcdView view = view(session);
            if (!view.quorate()) {
              withoutQuorum.add(view);
              throw new WorkloadException(
                  Problem.OTHER, "etcd member " + session.nodeName() + " has no quorum");
            }
            return view;
          });
    } catch (WorkloadException failure) {
      return withoutQuorum.stream().findFirst().orElseThrow(() -> failure);
    }
  }

  /**
   * Asks each member directly, because the member list does not show whether a member runs. Returns
   * the Nodes whose member answers, votes and knows a leader.
   */
  public Set<String> answering(List<String> nodeNames) {
    return databases(nodeNames).keySet();
  }

  /** The databases of the members that are {@link #answering}, by their Nodes. */
  public Map<String, EtcdDatabase> databases(List<String> nodeNames) {
    Map<String, EtcdDatabase> databases = new TreeMap<>();
    for (String nodeName : nodeNames) {
      try (EtcdSession session = open(nodeName)) {
        StatusResponse status = session.status();
        if (status.getLeader() != 0 && !status.getIsLearner()) {
          databases.put(nodeName, new EtcdDatabase(status.getDbSize(), status.getDbSizeInUse()));
        }
      } catch (WorkloadException _) {
        // A silent member is left out of the result.
      }
    }
    return databases;
  }

  /**
   * Opens a snapshot, which the caller closes. A follower sends it if one can, to spare the leader.
   * A snapshot is only one member's database, so that member first proves by a linearizable read
   * that it has every change. A member that etcd found corrupt is never asked.
   *
   * @param nodeNames as for {@link #view}
   */
  public SnapshotStream snapshot(List<String> nodeNames) {
    EtcdView view = view(nodeNames);
    if (!view.quorate()) {
      throw new WorkloadException(Problem.OTHER, "etcd of " + cluster + " has no quorum");
    }
    String leader = view.leader().map(EtcdMember::name).orElse("");
    List<String> failures = new ArrayList<>();
    for (String nodeName :
        nodeNames.stream().sorted(Comparator.comparing(leader::equals)).toList()) {
      if (view.member(nodeName)
          .map(view::alarmsOf)
          .orElse(List.of())
          .contains(EtcdView.Alarm.CORRUPT)) {
        failures.add(nodeName + " reports alarm CORRUPT");
        continue;
      }
      try {
        return snapshot(open(nodeName));
      } catch (WorkloadException refused) {
        failures.add(refused.getMessage());
      }
    }
    throw new WorkloadException(
        Problem.OTHER,
        "no etcd member of %s could provide a snapshot (%s)"
            .formatted(cluster, String.join("; ", failures)));
  }

  private SnapshotStream snapshot(EtcdSession session) {
    try {
      return new SnapshotStream(session, session.read(ANY_KEY), settings.etcdCallTimeout());
    } catch (RuntimeException failure) {
      session.close();
      throw failure;
    }
  }

  /** Drops the old revisions of all members, and waits until this Node's member has done so. */
  public void compact(String nodeName) {
    try (EtcdSession session = open(nodeName)) {
      session.compact(session.read(ANY_KEY));
    }
  }

  /** Rewrites one member's database without its free pages. Meanwhile the member serves nobody. */
  public void defragment(String nodeName) {
    try (EtcdSession session = open(nodeName)) {
      session.defragment();
    }
  }

  /**
   * Disarms a member's alarm NOSPACE, if it is still raised.
   *
   * @param nodeNames as for {@link #view}
   */
  public void disarmNoSpace(List<String> nodeNames, long memberId) {
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setMemberID(memberId)
            .setAlarm(AlarmType.NOSPACE)
            .build();
    callAnyMember(
        nodeNames,
        session -> session.maintenance("disarm etcd's alarm", stub -> stub.alarm(request)));
  }

  /**
   * Hands leadership to another member. Does nothing when it already leads.
   *
   * @param nodeNames as for {@link #view}
   * @param targetMemberId a started, voting member
   */
  public void moveLeader(List<String> nodeNames, long targetMemberId) {
    EtcdView view = view(nodeNames);
    if (view.leaderId() == targetMemberId) {
      return;
    }
    EtcdMember leader =
        view.leader()
            .orElseThrow(() ->
                new WorkloadException(Problem.OTHER, "etcd of " + cluster + " has no leader"));
    // Only the leader accepts this request.
    callAnyMember(
        List.of(leader.name()),
        session ->
            session.maintenance(
                "move etcd leadership to member " + Long.toHexString(targetMemberId),
                stub ->
                    stub.moveLeader(
                        MoveLeaderRequest.newBuilder().setTargetID(targetMemberId).build())));
  }

  /**
   * Removes a member.
   *
   * @param nodeNames as for {@link #view}, without the Node of the member to remove
   * @return false when there was no such member
   */
  public boolean removeMember(List<String> nodeNames, long memberId) {
    return callAnyMember(
        nodeNames,
        session -> {
          // The member is not looked up first, because a lagging member would not know a new
          // member. The removal itself goes through consensus.
          try {
            session.cluster(
                "remove etcd member " + Long.toHexString(memberId),
                stub ->
                    stub.memberRemove(MemberRemoveRequest.newBuilder().setID(memberId).build()));
            return true;
          } catch (WorkloadException refused) {
            if (refused.problem() == Problem.NOT_FOUND) {
              return false;
            }
            throw refused;
          }
        });
  }

  /**
   * Ends the lease of the API server beside a removed member, as that server would at a clean stop.
   * kubeadm gives both the same address. A server that still reaches etcd makes a new lease.
   *
   * @param nodeNames as for {@link #view}
   */
  public void endApiServerLease(List<String> nodeNames, EtcdMember removed) {
    removed.peerUrls().stream()
        .map(PEER_ADDRESS::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(address -> ByteString.copyFromUtf8(API_SERVER_LEASES + address.group(1)))
        .map(key -> DeleteRangeRequest.newBuilder().setKey(key).build())
        .ifPresent(request -> callAnyMember(nodeNames, session -> session.delete(request)));
  }

  private static EtcdView view(EtcdSession session) {
    // etcd fails the reads that are under way when the leader changes, so one failure proves
    // nothing.
    boolean quorate = readLinearizably(session, true);
    MemberListResponse list = memberList(session);
    List<EtcdView.Alarm> alarms =
        session
            .maintenance(
                "list etcd alarms",
                stub ->
                    stub.alarm(
                        AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build()))
            .getAlarmsList()
            .stream()
            .filter(a -> a.getAlarm() != AlarmType.NONE)
            .map(a ->
                new EtcdView.Alarm(
                    a.getMemberID(),
                    a.getAlarmValue() == CORRUPT ? EtcdView.Alarm.CORRUPT : a.getAlarm().name()))
            .toList();
    return new EtcdView(
        session.nodeName(),
        list.getHeader().getClusterId(),
        session.status().getLeader(),
        quorate,
        list.getMembersList().stream().map(Etcd::member).toList(),
        alarms);
  }

  // A lagging member returns an old member list, and these Java classes of the protocol cannot ask
  // for a linearizable list. A linearizable read first makes the member catch up with every
  // committed change.
  private static boolean readLinearizably(EtcdSession session, boolean mayRetry) {
    try {
      session.read(ANY_KEY);
      return true;
    } catch (WorkloadException failure) {
      // etcd gives all its passing failures one gRPC code.
      return mayRetry
          && failure.getMessage().contains("leader changed")
          && readLinearizably(session, false);
    }
  }

  private static MemberListResponse memberList(EtcdSession session) {
    return session.cluster(
        "list etcd members", stub -> stub.memberList(MemberListRequest.getDefaultInstance()));
  }

  private EtcdSession open(String nodeName) {
    return EtcdSession.open(nodeName, tunnels, identity, executor, settings);
  }

  private <T> T callAnyMember(List<String> nodeNames, Function<EtcdSession, T> work) {
    List<String> failures = new ArrayList<>();
    WorkloadException refusal = null;
    for (String nodeName : nodeNames) {
      EtcdSession session;
      try {
        session = open(nodeName);
      } catch (WorkloadException unreachable) {
        failures.add(nodeName + ": " + unreachable.getMessage());
        continue;
      }
      try (session) {
        return work.apply(session);
      } catch (WorkloadException refused) {
        // Another member may accept the call: a learner or an isolated member refuses it.
        refusal = refusal == null ? refused : refusal;
      }
    }
    if (refusal != null) {
      throw refusal;
    }
    throw new WorkloadException(
        Problem.UNREACHABLE,
        "no etcd member of "
            + cluster
            + " answers"
            + (failures.isEmpty()
                ? ": no control-plane Node to ask"
                : " (" + String.join("; ", failures) + ")"));
  }

  private static EtcdMember member(Member member) {
    return new EtcdMember(
        member.getID(),
        member.getName(),
        List.copyOf(member.getPeerURLsList()),
        List.copyOf(member.getClientURLsList()),
        member.getIsLearner());
  }
}
