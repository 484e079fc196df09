package io.clusterapi.cluster.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ChangeType;
import io.clusterapi.events.ObjectChanged;
import java.util.Optional;

/** A record of the history's topic, with its object parsed. */
public record Change(ObjectChanged event, ObjectNode object) {

  /**
   * @throws IllegalArgumentException if the record names no object
   */
  public static Change of(ObjectChanged event) {
    Change change = new Change(event, Entry.parse(event.getObject()));
    boolean complete =
        change.endsNamespace()
            || !(event.getCluster().isEmpty()
                || event.getUid().isEmpty()
                || change.object().path("kind").asText().isEmpty());
    if (event.getNamespace().isEmpty() || !complete) {
      throw new IllegalArgumentException(
          "the history record has no namespace, cluster, uid or kind");
    }
    return change;
  }

  public boolean endsNamespace() {
    return event.getCluster().isEmpty() && event.getType() == ChangeType.DELETED;
  }

  public ObjectKey key() {
    return new ObjectKey(event.getNamespace(), event.getCluster(), event.getUid());
  }

  /** The object's controller, or else its first owner. */
  public Optional<ObjectKey> owner() {
    JsonNode owners = object.at("/metadata/ownerReferences");
    JsonNode chosen = owners.path(0);
    for (JsonNode owner : owners) {
      if (owner.path("controller").asBoolean()) {
        chosen = owner;
      }
    }
    return Optional.of(chosen.path("uid").asText())
        .filter(uid -> !uid.isEmpty() && uid.indexOf('\0') < 0)
        .map(uid -> new ObjectKey(event.getNamespace(), event.getCluster(), uid));
  }

  /** Whether the object is no longer part of the cluster. */
  boolean isEnd() {
    return event.getType() == ChangeType.DELETED || event.getType() == ChangeType.LEFT;
  }

  /** The object's identity as the API shows it. */
  ObjectNode reference() {
    return object
        .objectNode()
        .put("apiVersion", object.path("apiVersion").asText())
        .put("kind", object.path("kind").asText())
        .put("name", object.at("/metadata/name").asText())
        .put("uid", event.getUid());
  }
}
