package io.clusterapi.controlplane.operation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.EtcdWatch;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.etcd.EtcdView;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lists etcd's members, their alarms and the leader. */
@ApplicationScoped
class ObserveEtcd implements OperationHandler {
  private final WorkloadVisits workload;

  ObserveEtcd(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return EtcdWatch.OBSERVE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, this::observe);
  }

  private OperationResult observe(Visit visit) {
    Etcd etcd = workload.etcd(visit);
    List<String> nodes = visit.request().texts("nodes");
    EtcdView view = etcd.view(nodes);
    boolean each = visit.request().json().path("each").asBoolean();
    Set<String> answering = each ? answering(etcd, view, nodes) : Set.of();
    ObjectNode result = Mapper.json().createObjectNode();
    result.put("quorate", view.quorate());
    result.put("leader", view.leader().map(EtcdMember::name).orElse(""));
    ArrayNode members = result.putArray("members");
    for (EtcdMember member : view.members()) {
      ObjectNode entry = members.addObject();
      entry.put("id", member.hexId());
      entry.put("name", member.name());
      entry.put("learner", member.learner());
      if (each) {
        entry.put("answers", answering.contains(member.name()));
      }
      ArrayNode alarms = entry.putArray("alarms");
      view.alarmsOf(member).forEach(alarms::add);
    }
    return OperationResult.of(result.toString());
  }

  /** The members that answer a direct call. The member that gave the view is not asked again. */
  private static Set<String> answering(Etcd etcd, EtcdView view, List<String> nodes) {
    Set<String> answering =
        new HashSet<>(
            etcd.answering(
                nodes.stream().filter(node -> !node.equals(view.answeredBy())).toList()));
    if (view.leaderId() != 0) {
      answering.add(view.answeredBy());
    }
    return answering;
  }
}
