package io.clusterapi.gateway.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.follow.CollectionApi;
import io.clusterapi.gateway.follow.FollowedCollection;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Namespaces of the host cluster, which are those of the objects, too. */
final class HostNamespaces implements FollowedCollection.Listener {
  private final Consumer<String> leaving;
  private final Consumer<String> seen;
  private final FollowedCollection namespaces;

  /** Whether each is being deleted. */
  private final Map<String, Boolean> known = new ConcurrentHashMap<>();

  private final Map<String, JsonNode> labels = new ConcurrentHashMap<>();
  private volatile boolean listed;

  /**
   * @param leaving told of each that is being deleted
   * @param seen told of each that is new or has changed
   */
  HostNamespaces(Vertx vertx, CollectionApi host, Consumer<String> leaving, Consumer<String> seen) {
    this.seen = seen;
    this.leaving = leaving;
    this.namespaces =
        new FollowedCollection(
            vertx, host, "/api/v1/namespaces", CollectionApi.Content.METADATA, this);
  }

  void start() {
    namespaces.follow();
  }

  void stop() {
    namespaces.stop();
  }

  /** Whether the host has no such namespace; false while that is not known. */
  boolean isMissing(String namespace) {
    return listed && !known.containsKey(namespace);
  }

  boolean isListed() {
    return listed;
  }

  /** Empty for a namespace that the host is not known to have. */
  Optional<JsonNode> labels(String namespace) {
    return Optional.ofNullable(labels.get(namespace));
  }

  boolean isLeaving(String namespace) {
    return known.getOrDefault(namespace, false);
  }

  @Override
  public void changed(ObjectNode namespace) {
    String name = FollowedCollection.key(namespace);
    boolean leaves = namespace.path("metadata").has("deletionTimestamp");
    labels.put(name, namespace.at("/metadata/labels"));
    seen.accept(name);
    Boolean before = known.put(name, leaves);
    if (leaves && !Boolean.TRUE.equals(before)) {
      leaving.accept(name);
    }
  }

  @Override
  public void deleted(ObjectNode namespace) {
    labels.remove(FollowedCollection.key(namespace));
    known.remove(FollowedCollection.key(namespace));
  }

  /**
   * One that is gone without having been seen to leave empties nothing here: a gateway that was
   * moved to another cluster would find all of them gone.
   */
  @Override
  public void listed(Set<String> all) {
    known.keySet().retainAll(all);
    labels.keySet().retainAll(all);
    listed = true;
  }
}
