package io.clusterapi.cluster.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;

/**
 * One of the clusters that had a name.
 *
 * @param createdAt the time of the Cluster's first entry
 * @param deletedAt when it was deleted or moved away; null while it exists
 */
public record Lifetime(
    String namespace, String name, String uid, Instant createdAt, Instant deletedAt) {

  boolean includes(Instant at) {
    return !at.isBefore(createdAt) && (deletedAt == null || at.isBefore(deletedAt));
  }

  public boolean endedBefore(Instant at) {
    return deletedAt != null && deletedAt.isBefore(at);
  }

  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("uid", uid).put("createdAt", Times.format(createdAt));
    return deletedAt == null ? json : json.put("deletedAt", Times.format(deletedAt));
  }
}
