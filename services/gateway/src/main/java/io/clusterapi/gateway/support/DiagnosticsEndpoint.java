package io.clusterapi.gateway.support;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.support.Diagnostics;
import io.vertx.core.Future;
import java.util.List;

/**
 * Serves {@code diagnostics}, {@code namespaces/NAME/diagnostics} and {@code
 * namespaces/NAME/diagnostics/CLUSTER}. A reader must be allowed to list both diagnostics and
 * Clusters there. Settings and lag need these rights in all namespaces.
 */
public final class DiagnosticsEndpoint implements Endpoint {
  private final Authorization authorization;
  private final PlaneProbes probes;

  public DiagnosticsEndpoint(Authorization authorization, PlaneProbes probes) {
    this.authorization = authorization;
    this.probes = probes;
  }

  /** A host cluster would let no viewer send a POST. */
  @Override
  public String method() {
    return "GET";
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(Diagnostics.API_VERSION)
        && path.resource().equals(Diagnostics.RESOURCE)
        && path.subresource().isEmpty()
        && (path.collection() || path.namespace().isPresent());
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return check(user, path, path.namespace().orElse(""))
        .compose(_ -> check(user, path, "").map(true).otherwise(false))
        .compose(plane -> gather(path, plane));
  }

  private Future<Void> check(User user, ApiPath path, String namespace) {
    return authorization
        .check(user, new Right("list", path.group(), path.resource(), "", namespace, ""))
        .compose(_ ->
            authorization.check(
                user, new Right("list", Groups.CLUSTER, "clusters", "", namespace, "")));
  }

  private Future<Answer> gather(ApiPath path, boolean plane) {
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", path.namespace().orElse("")).put("cluster", path.name());
    Future<List<ObjectNode>> services = probes.askServices(request.put("plane", plane));
    Future<ObjectNode> lag = plane ? probes.askBroker() : Future.succeededFuture();
    return Future.all(services, lag)
        .map(_ -> {
          ObjectNode answer = Mapper.json().createObjectNode().put("plane", plane);
          answer.putArray("services").addAll(services.result());
          if (plane) {
            answer.set("lag", lag.result());
          }
          return new Answer(200, answer);
        });
  }
}
