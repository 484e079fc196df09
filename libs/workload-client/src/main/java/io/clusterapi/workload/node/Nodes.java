package io.clusterapi.workload.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.node.NodeObservation.Taint;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads and changes Nodes. A change patches only the fields that differ. */
public final class Nodes {
  // Taints can only be replaced as a whole list, so their patch names the resource version. It may
  // conflict with the kubelet and cloud controllers, mostly while a Node starts.
  private static final int CONFLICT_ATTEMPTS = 5;

  private final ApiConnection connection;

  public Nodes(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * A wanted change of a Node.
   *
   * @param setLabels added or overwritten
   * @param removeLabels removed where present
   * @param setAnnotations added or overwritten
   * @param removeAnnotations removed where present
   * @param setTaints added, or their value overwritten; key and effect identify a taint
   * @param removeTaints removed where present; their values do not matter
   */
  public record Change(
      Map<String, String> setLabels,
      Set<String> removeLabels,
      Map<String, String> setAnnotations,
      Set<String> removeAnnotations,
      List<Taint> setTaints,
      List<Taint> removeTaints) {
    public Change {
      setLabels = Map.copyOf(setLabels);
      removeLabels = Set.copyOf(removeLabels);
      setAnnotations = Map.copyOf(setAnnotations);
      removeAnnotations = Set.copyOf(removeAnnotations);
      setTaints = List.copyOf(setTaints);
      removeTaints = List.copyOf(removeTaints);
    }
  }

  /** All Nodes, without the health of control-plane components. */
  public List<NodeObservation> list() {
    List<NodeObservation> nodes = new ArrayList<>();
    connection.listInPages(
        "list nodes", connection.client().nodes(), node -> nodes.add(NodeObservation.of(node)));
    return nodes;
  }

  public Optional<NodeObservation> get(String name) {
    return Optional.ofNullable(read(name)).map(NodeObservation::of);
  }

  /**
   * Applies a change.
   *
   * @return the changed Node; empty when there is no such Node
   * @throws WorkloadException CONFLICT when others kept changing the Node's taints
   */
  public Optional<NodeObservation> change(String name, Change change) {
    return change(name, _ -> change);
  }

  /**
   * Applies a change that is computed from the Node's current state.
   *
   * @return the changed Node; empty when there is no such Node
   * @throws WorkloadException CONFLICT when others kept changing the Node's taints
   */
  public Optional<NodeObservation> change(String name, Function<NodeObservation, Change> wanted) {
    for (int attempt = 1; ; attempt++) {
      Node node = read(name);
      if (node == null) {
        return Optional.empty();
      }
      ObjectNode patch = patchOf(node, wanted.apply(NodeObservation.of(node)));
      if (patch.isEmpty()) {
        return Optional.of(NodeObservation.of(node));
      }
      try {
        return Optional.of(NodeObservation.of(patch(name, patch)));
      } catch (WorkloadException e) {
        if (e.problem() == Problem.NOT_FOUND) {
          return Optional.empty();
        }
        if (e.problem() != Problem.CONFLICT || attempt == CONFLICT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * Cordons or uncordons a Node.
   *
   * @return false when there is no such Node
   */
  public boolean setUnschedulable(String name, boolean unschedulable) {
    Node node = read(name);
    if (node == null) {
      return false;
    }
    boolean current =
        node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    if (current == unschedulable) {
      return true;
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("unschedulable", unschedulable);
    return connection.callIfPresent("cordon node " + name, () -> patch(name, patch));
  }

  /**
   * Deletes a Node object.
   *
   * @return false when it was already gone
   */
  public boolean delete(String name) {
    return connection.call(
        "delete node " + name,
        () -> !connection.client().nodes().withName(name).delete().isEmpty());
  }

  /**
   * Deletes the Node of a host that has ended. A reused host may have registered the name again.
   * Its Node stays, and loses the cordon if it has taken over the drained object.
   *
   * @param uid of the Node that is meant; empty for any
   * @param bootId of the host that has ended; empty for any
   * @return false when that Node was already gone
   */
  public boolean deleteOfHost(String name, String uid, String bootId) {
    Node node = read(name);
    if (node == null || !(uid.isEmpty() || uid.equals(node.getMetadata().getUid()))) {
      return false;
    }
    if (!bootId.isEmpty() && !bootId.equals(NodeObservation.of(node).info().bootId())) {
      setUnschedulable(name, false);
      return false;
    }
    String version = node.getMetadata().getResourceVersion();
    return connection.call(
        "delete node " + name,
        () ->
            !connection
                .client()
                .nodes()
                .withName(name)
                .lockResourceVersion(version)
                .delete()
                .isEmpty());
  }

  /**
   * Sets a Node's spec.providerID, for clouds without a cloud controller.
   *
   * @return false when there is no such Node
   * @throws WorkloadException CONFLICT when the Node has another provider ID, which Kubernetes lets
   *     nobody change
   */
  public boolean providerId(String name, String providerId) {
    Node node = read(name);
    if (node == null) {
      return false;
    }
    String current = node.getSpec() == null ? null : node.getSpec().getProviderID();
    if (providerId.equals(current)) {
      return true;
    }
    if (current != null && !current.isEmpty()) {
      throw new WorkloadException(
          Problem.CONFLICT,
          ("node %s of %s has providerID %s, expected %s: delete the Node so that its kubelet"
                  + " registers again")
              .formatted(name, connection.cluster(), current, providerId));
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("providerID", providerId);
    return connection.callIfPresent("set providerID of node " + name, () -> patch(name, patch));
  }

  /** As {@link #providerId(String, String)}, for a Node that has one of these names. */
  public boolean providerId(List<String> names, String providerId) {
    return names.stream().anyMatch(name -> providerId(name, providerId));
  }

  private Node read(String name) {
    return connection.call(
        "get node " + name, () -> connection.client().nodes().withName(name).get());
  }

  private Node patch(String name, ObjectNode patch) {
    return connection.call(
        "patch node " + name,
        () ->
            connection
                .client()
                .nodes()
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
  }

  static ObjectNode patchOf(Node node, Change change) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata = JsonNodeFactory.instance.objectNode();
    ObjectNode labels =
        difference(node.getMetadata().getLabels(), change.setLabels(), change.removeLabels());
    if (!labels.isEmpty()) {
      metadata.set("labels", labels);
    }
    ObjectNode annotations =
        difference(
            node.getMetadata().getAnnotations(),
            change.setAnnotations(),
            change.removeAnnotations());
    if (!annotations.isEmpty()) {
      metadata.set("annotations", annotations);
    }
    List<Taint> before = NodeObservation.of(node).taints();
    List<Taint> after = taints(before, change);
    if (!after.equals(before)) {
      metadata.put("resourceVersion", node.getMetadata().getResourceVersion());
      ArrayNode list = patch.putObject("spec").putArray("taints");
      for (Taint taint : after) {
        ObjectNode entry = list.addObject().put("key", taint.key()).put("effect", taint.effect());
        if (!taint.value().isEmpty()) {
          entry.put("value", taint.value());
        }
        // The server sets timeAdded, and NoExecute evictions depend on it.
        originalTimeAdded(node, taint).ifPresent(time -> entry.put("timeAdded", time));
      }
    }
    if (!metadata.isEmpty()) {
      patch.set("metadata", metadata);
    }
    return patch;
  }

  private static Optional<String> originalTimeAdded(Node node, Taint taint) {
    if (node.getSpec() == null || node.getSpec().getTaints() == null) {
      return Optional.empty();
    }
    return node.getSpec().getTaints().stream()
        .filter(t -> taint.key().equals(t.getKey()) && taint.effect().equals(t.getEffect()))
        .map(t -> t.getTimeAdded())
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static List<Taint> taints(List<Taint> before, Change change) {
    List<Taint> after =
        new java.util.ArrayList<>(
            before.stream()
                .filter(t -> change.removeTaints().stream().noneMatch(same(t)))
                .toList());
    for (Taint wanted : change.setTaints()) {
      int at = -1;
      for (int i = 0; i < after.size(); i++) {
        if (same(wanted).test(after.get(i))) {
          at = i;
        }
      }
      if (at < 0) {
        after.add(wanted);
      } else {
        after.set(at, wanted);
      }
    }
    return after;
  }

  private static java.util.function.Predicate<Taint> same(Taint taint) {
    return other -> other.key().equals(taint.key()) && other.effect().equals(taint.effect());
  }

  private static ObjectNode difference(
      Map<String, String> stored, Map<String, String> set, Set<String> remove) {
    Map<String, String> current = stored == null ? Map.of() : stored;
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    for (String key : remove) {
      if (current.containsKey(key) && !set.containsKey(key)) {
        patch.putNull(key);
      }
    }
    set.forEach((key, value) -> {
      if (!value.equals(current.get(key))) {
        patch.put(key, value);
      }
    });
    return patch;
  }
}
