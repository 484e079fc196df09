package io.clusterapi.clusterctl.topology;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Kind;
import io.clusterapi.topology.plan.TopologyLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** Those behind an API. Each object is read once. */
  static StoredObjects of(ApiClient api) {
    return new StoredObjects() {
      private final Map<String, Optional<ObjectNode>> read = new HashMap<>();

      @Override
      public Optional<ObjectNode> find(Kind kind, String namespace, String name) {
        return read.computeIfAbsent(
            kind + "/" + namespace + "/" + name,
            key -> api.get(kind.apiVersion(), kind.kind(), namespace, name));
      }

      @Override
      public List<ObjectNode> list(Kind kind, String namespace, String selector) {
        return api.list(kind.apiVersion(), kind.kind(), namespace, selector).items();
      }

      @Override
      public ObjectNode tryApply(ObjectNode object) {
        return api.tryApplyAs(TopologyLabels.MANAGER, object);
      }
    };
  }
}
