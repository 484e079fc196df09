package io.clusterapi.controlplane.operation.members;

import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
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
import org.jboss.logging.Logger;

/**
 * Removes the etcd member of a deleted Machine, or a member without a Machine. It checks the quorum
 * again right before it acts, because a member may have failed since the planner's observation.
 */
@ApplicationScoped
class RemoveEtcdMember implements OperationHandler {
  private static final Logger LOG = Logger.getLogger(RemoveEtcdMember.class);

  private final WorkloadVisits workload;

  RemoveEtcdMember(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return EtcdMembers.REMOVE;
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
    // A member without a Machine is named by its id, because it has no name if it never started.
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
        .ifPresent(problem -> {
          throw OperationFailure.transientProblem("EtcdQuorumAtRisk", problem, null);
        });
    EtcdMember leaving = victim.orElseThrow();
    if (view.leaderId() == leaving.id()) {
      EtcdMember successor =
          view.members().stream()
              .filter(member -> member.id() != leaving.id() && healthy.contains(member.name()))
              .findFirst()
              .orElseThrow(() ->
                  OperationFailure.transientProblem(
                      "EtcdQuorumAtRisk",
                      "no healthy etcd member can take over leadership from " + name,
                      null));
      handOver(etcd, nodes, successor);
    }
    etcd.removeMember(nodes, leaving.id());
    withdrawApiServer(etcd, nodes.stream().filter(healthy::contains).toList(), leaving);
    return OperationResult.done();
  }

  /**
   * The member's API server has lost its store, but gets the Pods' calls until its lease ends. That
   * lease also expires within 15 s, so a failure here needs no second try.
   */
  private static void withdrawApiServer(Etcd etcd, List<String> nodes, EtcdMember removed) {
    try {
      etcd.endApiServerLease(nodes, removed);
    } catch (WorkloadException e) {
      LOG.debugf("The lease of API server %s must expire: %s", removed.name(), e.getMessage());
    }
  }

  /** Only the leader can hand over. If it does not answer, the others elect a new leader. */
  private static void handOver(Etcd etcd, List<String> nodes, EtcdMember successor) {
    try {
      etcd.moveLeader(nodes, successor.id());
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
            .map(member ->
                new EtcdObservation.Member(
                    member.hexId(), member.name(), member.learner(), view.alarmsOf(member)))
            .toList());
  }
}
