package io.clusterapi.controlplane.operation;

import io.clusterapi.controlplane.operation.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.EtcdObservation;
import io.clusterapi.controlplane.planning.EtcdQuorum;
import io.clusterapi.controlplane.planning.MemberRemoval;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.etcd.EtcdView;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes the etcd member of a Node that goes, or one that no Machine stands behind. Looks again
 * right before it acts: between the planner's look and this one a member may have failed.
 */
@ApplicationScoped
class RemoveEtcdMember implements OperationHandler {
  private final WorkloadVisits workload;

  RemoveEtcdMember(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return MemberRemoval.REMOVE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, this::remove);
  }

  private OperationResult remove(Visit visit) {
    Etcd etcd = workload.etcd(visit);
    List<String> nodes = visit.request().texts("nodes");
    String name = visit.request().text("member");
    String id = visit.request().text("memberId");
    EtcdView view = etcd.view(nodes);
    // One without a Machine is named by its id: it may never have started, and has no name then.
    Optional<EtcdMember> victim =
        id.isEmpty()
            ? view.member(name)
            : view.members().stream().filter(member -> member.hexId().equals(id)).findFirst();
    if (view.quorate() && victim.isEmpty()) {
      return OperationResult.done();
    }
    Set<String> healthy = etcd.answering(nodes);
    EtcdObservation seen = observation(view);
    Optional<EtcdObservation.Member> stray =
        seen.members().stream().filter(member -> member.id().equals(id)).findFirst();
    stray
        .map(member -> EtcdQuorum.blocksRemoving(seen, healthy, member))
        .orElseGet(() -> EtcdQuorum.blocksRemoving(seen, healthy, name))
        .ifPresent(
            problem -> {
              throw OperationFailure.transientProblem("EtcdQuorumAtRisk", problem, null);
            });
    EtcdMember gone = victim.orElseThrow();
    if (view.leaderId() == gone.id()) {
      EtcdMember heir =
          view.members().stream()
              .filter(member -> member.id() != gone.id() && healthy.contains(member.name()))
              .findFirst()
              .orElseThrow(
                  () ->
                      OperationFailure.transientProblem(
                          "EtcdQuorumAtRisk",
                          "no healthy member can take over from " + name,
                          null));
      handOver(etcd, nodes, heir);
    }
    etcd.removeMember(nodes, gone.id());
    return OperationResult.done();
  }

  /** Only the leader itself can hand over. Without its answer the others elect one. */
  private static void handOver(Etcd etcd, List<String> nodes, EtcdMember heir) {
    try {
      etcd.moveLeader(nodes, heir.id());
    } catch (WorkloadException e) {
      if (e.problem() != WorkloadException.Problem.UNREACHABLE) {
        throw e;
      }
    }
  }

  private static EtcdObservation observation(EtcdView view) {
    return new EtcdObservation(
        "",
        0,
        0,
        view.quorate(),
        view.leader().map(EtcdMember::name).orElse(""),
        view.members().stream()
            .map(
                member ->
                    new EtcdObservation.Member(
                        member.hexId(), member.name(), member.learner(), view.alarmsOf(member)))
            .toList());
  }
}
