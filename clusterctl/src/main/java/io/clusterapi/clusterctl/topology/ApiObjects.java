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
  private final String scope;
  private final Map<String, Optional<ObjectNode>> read = new HashMap<>();

  public ApiObjects(ApiClient api) {
    this(api, "");
  }

  /**
   * @param scope the namespace that stands for all in a list; empty for all
   */
  public ApiObjects(ApiClient api, String scope) {
    this.api = api;
    this.scope = scope;
  }

  @Override
  public Optional<ObjectNode> find(Kind kind, String namespace, String name) {
    return read.computeIfAbsent(
        kind + "/" + namespace + "/" + name,
        _ -> api.get(kind.apiVersion(), kind.kind(), namespace, name));
  }

  @Override
  public List<ObjectNode> list(Kind kind, String namespace, String selector) {
    return api.list(
            kind.apiVersion(), kind.kind(), namespace.isEmpty() ? scope : namespace, selector)
        .items();
  }

  @Override
  public ObjectNode tryApply(ObjectNode object) {
    return api.tryApplyAs(TopologyLabels.MANAGER, object);
  }
}
