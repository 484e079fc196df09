package io.clusterapi.controlplane.operation.members;

import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.planning.members.Defragmentation;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdDatabase;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.etcd.EtcdView;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;

/**
 * Defragments one member, after it has checked the planner's reasons again. A request with a quota
 * is the last of a pass for the alarm NOSPACE, and clears that alarm.
 */
@ApplicationScoped
class DefragmentEtcdMember implements OperationHandler {
  /** etcd raises the alarm before a database reaches its quota, and would do so again at once. */
  private static final double FULL = 0.95;

  private final WorkloadVisits workload;

  DefragmentEtcdMember(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return Defragmentation.DEFRAGMENT;
  }

  /** Each try may hold a thread for minutes. */
  @Override
  public int atOnce() {
    return 4;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, visit -> run(workload.etcd(visit), visit.request()));
  }

  static OperationResult run(Etcd etcd, Request request) {
    List<String> nodes = request.texts("nodes");
    String member = request.text("member");
    EtcdView view = etcd.view(nodes);
    if (view.alarms().stream().anyMatch(alarm -> !alarm.type().equals(EtcdView.Alarm.NOSPACE))) {
      throw OperationFailure.terminal(
          "EtcdCorrupt",
          "etcd reports alarm CORRUPT. Replace the corrupt member, or restore a snapshot");
    }
    if (!request.json().path("forAlarm").asBoolean()) {
      requireAllInSync(etcd, view);
      etcd.defragment(member);
    } else if (!view.alarms().isEmpty()) {
      // A dead member can be replaced only after the alarm. If it returns, it raises its own.
      if (!etcd.answering(List.of(member)).isEmpty()) {
        etcd.compact(member);
        // etcd counts freed pages as in use until later writes, so the sizes prove nothing here.
        etcd.defragment(member);
      }
      if (request.json().has("quota")) {
        disarm(etcd, nodes, request.json().path("quota").asLong());
      }
    }
    return OperationResult.done();
  }

  /** A linearizable read on each member proves that the one before this has caught up. */
  private static void requireAllInSync(Etcd etcd, EtcdView view) {
    if (view.members().size() < Defragmentation.MIN_MEMBERS) {
      throw OperationFailure.terminal(
          "EtcdQuorumAtRisk", "etcd has too few members to take one offline for defragmentation");
    }
    for (EtcdMember member : view.members()) {
      if (member.learner() || !etcd.view(List.of(member.name())).quorate()) {
        throw OperationFailure.terminal(
            "EtcdQuorumAtRisk", "etcd member " + member.name() + " is not in sync with the others");
      }
    }
  }

  private static void disarm(Etcd etcd, List<String> nodes, long quota) {
    for (Map.Entry<String, EtcdDatabase> member : etcd.databases(nodes).entrySet()) {
      long size = member.getValue().size();
      if (size >= quota * FULL) {
        throw OperationFailure.terminal(
            "EtcdFull",
            ("etcd member %s still uses %d MiB after its defragmentation, and its quota is %d MiB."
                    + " Delete keys with etcdctl, or raise quota-backend-bytes both on the running control"
                    + " plane instances and in spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.extraArgs")
                .formatted(member.getKey(), size >> 20, quota >> 20));
      }
    }
    etcd.view(nodes).alarms().forEach(alarm -> etcd.disarmNoSpace(nodes, alarm.memberId()));
  }
}
