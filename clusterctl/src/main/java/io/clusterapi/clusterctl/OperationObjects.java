package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Orders;
import io.clusterapi.safety.ClusterGuards;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the objects of {@code operations.clusterapi.io}. Pure. */
public final class OperationObjects {
  public static final String API_VERSION = Groups.OPERATIONS + "/" + Groups.V1ALPHA1;

  /** An imported snapshot is older than its object. */
  public static final Comparator<JsonNode> OLDEST_FIRST =
      Comparator.comparing(OperationObjects::takenAt);

  private OperationObjects() {}

  public static Progress progress(JsonNode object) {
    return Progress.among(Conditions.read(object));
  }

  /** The reason and the message of the object's state, on one line. */
  public static String describe(JsonNode object) {
    Progress progress = progress(object);
    return progress.message().isEmpty()
        ? progress.reason()
        : progress.reason() + ": " + progress.message().replace('\n', ' ');
  }

  public static boolean isRunningRestore(JsonNode object) {
    return object.path("kind").asText().equals("EtcdRestore")
        && !object.path("status").has("finishedAt")
        && !isHeld(object);
  }

  /** Whether it is an order from a file that waits for its release. */
  public static boolean isHeld(JsonNode object) {
    return Orders.isHeld(object) && Orders.canBeHeld(object.path("kind").asText(), object);
  }

  public static boolean isUnfinishedRotation(JsonNode object) {
    return object.path("kind").asText().equals("CredentialRotation")
        && ClusterGuards.isUnfinished(object);
  }

  /** When a snapshot was taken; until then, when it was ordered. */
  public static Instant takenAt(JsonNode snapshot) {
    return ClusterGuards.takenAt(snapshot);
  }

  /** False for a snapshot of an earlier Cluster of the same name, which cannot restore this one. */
  public static boolean isOf(JsonNode snapshot, JsonNode cluster) {
    return ClusterGuards.isSnapshotOf(snapshot, cluster.at("/metadata/uid").asText());
  }

  /** Such a snapshot holds the state that somebody wanted to leave, so it is no default. */
  public static boolean isTakenByRestore(JsonNode snapshot) {
    return snapshot.at("/metadata/annotations").has(EtcdSnapshot.BEFORE_RESTORE);
  }

  /** The newest verified snapshot that is not being deleted. */
  public static Optional<ObjectNode> findNewest(List<ObjectNode> snapshots) {
    return snapshots.stream().filter(ClusterGuards::isReadable).max(OLDEST_FIRST);
  }

  public static String describeSelector(JsonNode object) {
    LabelSelector selector = Mapper.value(object.at("/spec/clusterSelector"), LabelSelector.class);
    return LabelSelectors.isEmpty(selector) ? "all" : LabelSelectors.format(selector);
  }

  /**
   * Whether a shared object, such as a schedule, selects a Cluster. A policy does so by its stages.
   */
  public static boolean selects(JsonNode object, JsonNode cluster) {
    return object.path("spec").findValues("clusterSelector").stream()
        .anyMatch(selector ->
            LabelSelectors.selects(Mapper.value(selector, LabelSelector.class), cluster));
  }
}
