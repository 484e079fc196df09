package io.clusterapi.clusterctl.topology;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Kind;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.proposal.StoredObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The objects behind an API. Each object is read once. */
public final class ApiObjects implements StoredObjects {
  private final ApiClient api;
  private final Map<String, Optional<ObjectNode>> read = new HashMap<>();

  public ApiObjects(ApiClient api) {
    this.api = api;
  }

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
}
