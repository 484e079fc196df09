package io.clusterapi.controlplane.operation.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdDatabase;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.etcd.EtcdView;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists etcd's members, their alarms and the leader. */
@ApplicationScoped
class ObserveEtcd implements OperationHandler {
  /** A smaller database is not worth blocking its member. */
  private static final long MIN_FRAGMENTED_SIZE = 100 << 20;

  private final WorkloadVisits workload;

  ObserveEtcd(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return EtcdMembers.OBSERVE;
  }

  @Override
  public boolean writesOutside(OperationIntent intent) {
    return false;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    String request = attempt.intent().request();
    boolean expiring = Request.of(request).json().path("expiring").asBoolean();
    return ask(request).map(expiring ? OperationResult::ofExpiring : OperationResult::of);
  }

  Uni<String> ask(String request) {
    return workload.visit(
        Request.of(request), visit -> observe(workload.etcd(visit), visit.request()));
  }

  static String observe(Etcd etcd, Request request) {
    List<String> nodes = request.texts("nodes");
    EtcdView view = etcd.view(nodes);
    ObjectNode result = Mapper.json().createObjectNode();
    boolean each = request.json().path("each").asBoolean();
    int unusedPercent = request.json().path("unusedPercent").asInt();
    Set<String> answering = Set.of();
    if (unusedPercent > 0) {
      Map<String, EtcdDatabase> databases = etcd.databases(nodes);
      answering = databases.keySet();
      answering.stream()
          .filter(node -> databases.get(node).size() >= MIN_FRAGMENTED_SIZE)
          .filter(node -> databases.get(node).unusedPercent() >= unusedPercent)
          .forEach(result.putArray("fragmented")::add);
    } else if (each) {
      answering = answering(etcd, view, nodes);
    }
    // Stamped after the calls: the wait for a dead member must not use up the result's lifetime.
    result.put("at", Instant.now().toEpochMilli());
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
    return result.toString();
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
