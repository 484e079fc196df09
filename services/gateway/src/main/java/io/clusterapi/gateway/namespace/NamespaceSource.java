package io.clusterapi.gateway.namespace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The place where namespaces are created and deleted, if that is a host cluster. The defaults hold
 * without a host.
 */
public interface NamespaceSource {
  NamespaceSource NONE = new NamespaceSource() {};

  /** Whether the source's namespaces are known. */
  default boolean isListed() {
    return true;
  }

  /** Fails with 404 if the source has no such namespace. */
  default Future<Void> checkExists(String namespace) {
    return Future.succeededFuture();
  }

  default boolean isDeleting(String namespace) {
    return false;
  }

  /** The labels that the Namespace object must have; empty if the source sets none. */
  default Optional<ObjectNode> labels(String namespace) {
    return Optional.empty();
  }

  /** Records that a service has stored an object in a namespace. */
  default void recordUse(String namespace, Owner owner) {}

  /** False only if the records show that the service never stored an object in the namespace. */
  default boolean mayHoldObjectsOf(String namespace, Owner owner) {
    return true;
  }
}
