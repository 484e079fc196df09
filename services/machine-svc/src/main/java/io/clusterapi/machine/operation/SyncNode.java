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
 * Writes a Machine's labels, annotations and taints to its Node, and removes the uninitialized
 * taint. The Node's annotations list the keys that came from the Machine. A listed key that the
 * Machine has lost is removed, and all other keys stay. Idempotent.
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
    if (connection.nodes().change(node, observed -> change(request, observed)).isEmpty()) {
      throw OperationFailure.terminal("NodeNotFound", "Node " + node + " does not exist");
    }
    return OperationResult.done();
  }

  static Nodes.Change change(JsonNode request, NodeObservation observed) {
    Map<String, String> labels = strings(request.path("labels"));
    Map<String, String> annotations = strings(request.path("annotations"));
    Set<Taint> taints = new LinkedHashSet<>();
    Set<Taint> dropped = new LinkedHashSet<>(List.of(UNINITIALIZED));
    (request.path("outdated").asBoolean() ? taints : dropped).add(OUTDATED);
    annotations.put(
        NodeSync.TAINTS_FROM_MACHINE,
        collectTaints(request.path("taints"), observed, taints, dropped));
    return new Nodes.Change(
        labels,
        staleKeys(observed, NodeSync.LABELS_FROM_MACHINE, labels.keySet()),
        annotations,
        staleKeys(observed, NodeSync.ANNOTATIONS_FROM_MACHINE, annotations.keySet()),
        List.copyOf(taints),
        List.copyOf(dropped));
  }

  /** The keys that came from the Machine and that the Machine no longer has. */
  private static Set<String> staleKeys(
      NodeObservation observed, String tracking, Set<String> wanted) {
    Set<String> gone = splitKeys(observed.annotations().get(tracking));
    gone.removeAll(wanted);
    return gone;
  }

  /**
   * Collects the taints to set and to drop. A taint with propagation OnInitialization is set only
   * at the first write to the Node, because a user may have removed it since.
   *
   * @return the taints to keep from now on, as the Node's annotation lists them
   */
  private static String collectTaints(
      JsonNode wanted, NodeObservation observed, Set<Taint> set, Set<Taint> dropped) {
    boolean first = !observed.annotations().containsKey(NodeSync.TAINTS_FROM_MACHINE);
    Set<String> before = splitKeys(observed.annotations().get(NodeSync.TAINTS_FROM_MACHINE));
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

  private static Set<String> splitKeys(String annotation) {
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
