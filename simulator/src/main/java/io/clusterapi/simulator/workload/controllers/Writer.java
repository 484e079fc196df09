package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.api.Admission;
import io.clusterapi.simulator.workload.api.ApiException;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.PodLife;
import io.clusterapi.simulator.workload.store.ResourceType;
import io.clusterapi.simulator.workload.store.ResourceTypes;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** How controllers and kubeadm write objects: completed as by a client, and only when changed. */
public final class Writer {
  /** On a Node: the container image whose Pods crash there. */
  public static final String CRASHES = "simulator.clusterapi.io/crashes";

  private final ObjectStore store;
  private final Admission admission;
  private long refusals;

  public Writer(ObjectStore store, Clock clock) {
    this.store = store;
    this.admission = new Admission(store, clock);
  }

  public ObjectStore store() {
    return store;
  }

  public String now() {
    return admission.now();
  }

  Optional<ObjectNode> get(ObjectKey key) {
    return store.get(key).map(StoredObject::node);
  }

  List<ObjectNode> list(String group, String plural) {
    return store.list(group, plural, null).stream().map(StoredObject::node).toList();
  }

  /** Creates the object unless one of its name exists. */
  public ObjectNode create(String group, String plural, String namespace, ObjectNode object) {
    ResourceType type = ResourceTypes.builtIn(group, plural);
    return store.exclusively(() -> {
      ObjectKey key = admission.admitNew(type, namespace, object);
      return store.get(key).orElseGet(() -> store.put(key, object)).node();
    });
  }

  /**
   * Creates a Pod of the owner, and notes at the owner why that was refused.
   *
   * @return whether there is such a Pod
   */
  boolean createPod(ObjectNode owner, ObjectNode pod) {
    String namespace = owner.at("/metadata/namespace").asText();
    try {
      create("", "pods", namespace, pod);
      return true;
    } catch (ApiException refused) {
      refusals++;
      String message = String.valueOf(refused.getMessage());
      ObjectNode event = Json.object();
      // One for each owner: each try refuses a Pod of another name.
      String name = owner.at("/metadata/uid").asText() + ".failed-create";
      event.putObject("metadata").put("name", name);
      ObjectNode involved = event.putObject("involvedObject");
      involved.put("apiVersion", owner.path("apiVersion").asText());
      involved.put("kind", owner.path("kind").asText()).put("namespace", namespace);
      involved.put("name", owner.at("/metadata/name").asText());
      involved.put("uid", owner.at("/metadata/uid").asText());
      event.put("type", "Warning").put("reason", "FailedCreate");
      event.put("message", "Error creating: " + message).put("count", 1);
      event.put("firstTimestamp", now()).put("lastTimestamp", now());
      create("", "events", namespace, event);
      return false;
    }
  }

  /** How many Pods were refused. Ask under the store's lock. */
  long countRefusals() {
    return refusals;
  }

  /** Applies the change to the stored object and stores it when it differs. */
  public void update(ObjectKey key, Consumer<ObjectNode> change) {
    store.exclusively(() -> {
      get(key)
          .ifPresent(before -> {
            ObjectNode after = before.deepCopy();
            change.accept(after);
            if (!after.equals(before)) {
              store.put(key, after);
            }
          });
      return null;
    });
  }

  /** The kubelet of this Node reports. A real one does so every ten seconds. */
  public void renewLease(String node) {
    ObjectNode lease = Json.object();
    lease.putObject("metadata").put("name", node);
    String time = now().replace("Z", ".000000Z");
    lease
        .putObject("spec")
        .put("holderIdentity", node)
        .put("leaseDurationSeconds", 40)
        .put("renewTime", time);
    ObjectKey key = ObjectKey.of("coordination.k8s.io", "leases", "kube-node-lease", node);
    store.exclusively(() -> {
      Optional<ObjectNode> stored = get(key);
      if (stored.isEmpty()) {
        return create(key.group(), key.plural(), key.namespace(), lease);
      }
      Json.child(stored.get(), "spec").put("renewTime", time);
      return store.put(key, stored.get());
    });
  }

  /** Ends a Pod: at once, or through its kubelet when it has processes. */
  void end(JsonNode pod) {
    if (!PodLife.hasProcesses(pod)) {
      remove(pod, "", "pods");
    } else if (!PodLife.leaving(pod)) {
      JsonNode metadata = pod.path("metadata");
      update(
          ObjectKey.core(
              "pods", metadata.path("namespace").asText(), metadata.path("name").asText()),
          stored -> PodLife.leave(stored, now(), -1));
    }
  }

  void remove(JsonNode object, String group, String plural) {
    store.remove(
        ObjectKey.of(
            group,
            plural,
            object.at("/metadata/namespace").asText(),
            object.at("/metadata/name").asText()));
  }

  /** Sets a condition; the time of its last transition changes with its status only. */
  public void condition(
      ObjectNode status, String type, String value, String reason, String message) {
    ArrayNode conditions = Json.items(status, "conditions");
    ObjectNode condition = null;
    for (JsonNode one : conditions) {
      if (one.path("type").asText().equals(type)) {
        condition = (ObjectNode) one;
      }
    }
    if (condition == null) {
      condition = conditions.addObject().put("type", type);
    }
    if (!condition.path("status").asText().equals(value)) {
      condition.put("status", value).put("lastTransitionTime", now());
    }
    if (reason.isEmpty()) {
      condition.remove(List.of("reason", "message"));
    } else {
      condition.put("reason", reason).put("message", message);
    }
  }

  static void own(ObjectNode object, JsonNode owner) {
    Json.child(object, "metadata")
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", owner.path("apiVersion").asText())
        .put("kind", owner.path("kind").asText())
        .put("name", owner.at("/metadata/name").asText())
        .put("uid", owner.at("/metadata/uid").asText())
        .put("controller", true)
        .put("blockOwnerDeletion", true);
  }

  static boolean owned(JsonNode object, JsonNode owner) {
    String uid = owner.at("/metadata/uid").asText();
    return Json.stream(object.at("/metadata/ownerReferences"))
        .anyMatch(reference ->
            reference.path("controller").asBoolean() && reference.path("uid").asText().equals(uid));
  }
}
