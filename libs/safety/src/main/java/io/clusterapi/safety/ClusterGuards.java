package io.clusterapi.safety;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;

/** Which snapshots and orders count for a Cluster. They outlive it, so its name is not enough. */
public final class ClusterGuards {
  private ClusterGuards() {}

  /** Whether a snapshot is verified, can be read now, and is not being deleted. */
  public static boolean isReadable(JsonNode snapshot) {
    return condition(snapshot, "Ready").path("status").asText().equals("True")
        && !snapshot.at("/status/holdsAlarm").asBoolean()
        && !isDeleting(snapshot);
  }

  /** When a snapshot was taken; until then, when it was ordered. */
  public static Instant takenAt(JsonNode snapshot) {
    return Instant.parse(
        snapshot.at("/status/takenAt").asText(snapshot.at("/metadata/creationTimestamp").asText()));
  }

  /** False for a snapshot of an earlier Cluster of the same name, which cannot restore this one. */
  public static boolean isSnapshotOf(JsonNode snapshot, String clusterUid) {
    return snapshot.at("/status/clusterUID").asText(clusterUid).equals(clusterUid);
  }

  static boolean isOrderFor(JsonNode order, String clusterUid) {
    return order.at("/spec/clusterUID").asText(clusterUid).equals(clusterUid);
  }

  public static boolean isUnfinished(JsonNode order) {
    return !order.path("status").has("finishedAt");
  }

  static boolean isDeleting(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  static String namespace(JsonNode object) {
    return object.at("/metadata/namespace").asText();
  }

  /** Converts nothing, since a fleet has 100,000 snapshots. A missing node stands for none. */
  static JsonNode condition(JsonNode object, String type) {
    for (JsonNode condition : object.path("status").path("conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition;
      }
    }
    return MissingNode.getInstance();
  }
}
