package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Derives the replica counters of {@code status.deprecated.v1beta1} from those of v1beta2. */
final class OlderCounters {
  private record Counter(String field, ToIntFunction<ObjectNode> value) {}

  private static final Counter UPDATED = copy("updatedReplicas", "upToDateReplicas");
  private static final Counter READY = copy("readyReplicas", "readyReplicas");
  private static final Counter AVAILABLE = copy("availableReplicas", "availableReplicas");

  private static final Map<String, List<Counter>> KINDS =
      Map.of(
          "MachineSet", List.of(copy("fullyLabeledReplicas", "replicas"), READY, AVAILABLE),
          "MachineDeployment", List.of(UPDATED, READY, AVAILABLE, unavailable("availableReplicas")),
          "MachinePool", List.of(READY, AVAILABLE, unavailable("availableReplicas")),
          "KubeadmControlPlane", List.of(UPDATED, READY, unavailable("readyReplicas")));

  private OlderCounters() {}

  static boolean existIn(String kind) {
    return KINDS.containsKey(kind);
  }

  static void fill(String kind, ObjectNode status) {
    for (Counter counter : KINDS.getOrDefault(kind, List.of())) {
      status
          .withObjectProperty("deprecated")
          .withObjectProperty("v1beta1")
          .put(counter.field(), counter.value().applyAsInt(status));
    }
  }

  /** The object with its counters. It shares all but its status with the argument. */
  static ObjectNode addedTo(ObjectNode stored) {
    String kind = stored.path("kind").asText();
    if (!existIn(kind) || !(stored.get("status") instanceof ObjectNode status)) {
      return stored;
    }
    ObjectNode counted = status.deepCopy();
    fill(kind, counted);
    ObjectNode shown = stored.objectNode();
    shown.setAll(stored);
    shown.set("status", counted);
    return shown;
  }

  private static Counter copy(String field, String source) {
    return new Counter(field, status -> status.path(source).asInt());
  }

  private static Counter unavailable(String usable) {
    return new Counter(
        "unavailableReplicas",
        status -> Math.max(0, status.path("replicas").asInt() - status.path(usable).asInt()));
  }
}
