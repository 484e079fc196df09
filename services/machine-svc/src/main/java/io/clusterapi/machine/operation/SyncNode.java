package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.machine.planning.NodeSync;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeObservation.Taint;
import io.clusterapi.workload.node.Nodes;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes a Machine's labels, annotations and taints to its Node and removes the uninitialized
 * taint. The Node's own annotations tell what came from the Machine before, so what the Machine no
 * longer has is removed, and everything else stays. Idempotent.
 */
@ApplicationScoped
class SyncNode implements OperationHandler {
  private static final Taint UNINITIALIZED =
      new Taint("node.cluster.x-k8s.io/uninitialized", "", "NoSchedule");

  private static final Taint OUTDATED =
      new Taint("node.cluster.x-k8s.io/outdated-revision", "", "PreferNoSchedule");

  private final WorkloadAccess workload;

  SyncNode(WorkloadAccess workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return NodeSync.OPERATION;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, SyncNode::sync);
  }

  private static OperationResult sync(WorkloadConnection connection, JsonNode request) {
    String node = request.path("node").asText();
    if (connection.nodes().change(node, now -> change(request, now)).isEmpty()) {
      throw OperationFailure.terminal("NodeNotFound", "Node " + node + " does not exist");
    }
    return OperationResult.done();
  }

  static Nodes.Change change(JsonNode request, NodeObservation now) {
    Map<String, String> labels = strings(request.path("labels"));
    Map<String, String> annotations = strings(request.path("annotations"));
    Set<Taint> taints = new LinkedHashSet<>();
    Set<Taint> dropped = new LinkedHashSet<>(List.of(UNINITIALIZED));
    (request.path("outdated").asBoolean() ? taints : dropped).add(OUTDATED);
    annotations.put(
        NodeSync.TAINTS_FROM_MACHINE, taints(request.path("taints"), now, taints, dropped));
    return new Nodes.Change(
        labels,
        gone(now, NodeSync.LABELS_FROM_MACHINE, labels.keySet()),
        annotations,
        gone(now, NodeSync.ANNOTATIONS_FROM_MACHINE, annotations.keySet()),
        List.copyOf(taints),
        List.copyOf(dropped));
  }

  /** What came from the Machine before and does no longer. */
  private static Set<String> gone(NodeObservation now, String tracking, Set<String> wanted) {
    Set<String> gone = listed(now.annotations().get(tracking));
    gone.removeAll(wanted);
    return gone;
  }

  /**
   * Sets the Machine's taints. One with propagation OnInitialization is set only on a Node that was
   * never written to: a user may have removed it since.
   *
   * @return those to keep from now on, as the Node's annotation lists them
   */
  private static String taints(
      JsonNode wanted, NodeObservation now, Set<Taint> set, Set<Taint> dropped) {
    boolean first = !now.annotations().containsKey(NodeSync.TAINTS_FROM_MACHINE);
    Set<String> before = listed(now.annotations().get(NodeSync.TAINTS_FROM_MACHINE));
    Set<String> kept = new TreeSet<>();
    for (JsonNode taint : wanted) {
      String key = taint.path("key").asText();
      String effect = taint.path("effect").asText();
      boolean always = taint.path("propagation").asText().equals("Always");
      if (always) {
        kept.add(key + ":" + effect);
      }
      if (always || first) {
        set.add(new Taint(key, taint.path("value").asText(""), effect));
      }
      before.remove(key + ":" + effect);
    }
    for (String taint : before) {
      int colon = taint.lastIndexOf(':');
      dropped.add(new Taint(taint.substring(0, colon), "", taint.substring(colon + 1)));
    }
    return String.join(",", kept);
  }

  private static Set<String> listed(String annotation) {
    return annotation == null || annotation.isEmpty()
        ? new HashSet<>()
        : new HashSet<>(List.of(annotation.split(",")));
  }

  private static Map<String, String> strings(JsonNode object) {
    Map<String, String> values = new HashMap<>();
    object.properties().forEach(field -> values.put(field.getKey(), field.getValue().asText()));
    return values;
  }
}
