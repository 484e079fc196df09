package io.clusterapi.topology.proposal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import java.util.List;
import java.util.Optional;

/** The objects of a management plane, in their stored versions. No method writes. */
public interface StoredObjects {
  /** A management plane without objects. */
  StoredObjects NONE = new StoredObjects() {};

  default Optional<ObjectNode> find(Kind kind, String namespace, String name) {
    return Optional.empty();
  }

  /**
   * @param namespace empty for all namespaces
   */
  default List<ObjectNode> list(Kind kind, String namespace, String selector) {
    return List.of();
  }

  /** What the owner of an existing object would store if the topology applied these fields. */
  default ObjectNode tryApply(ObjectNode object) {
    return object;
  }
}
