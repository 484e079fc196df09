package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.check.CheckRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Turns each failure of the {@link ServiceClient} into the Status that a user of the API gets. */
public final class OwnerClient {
  private final ServiceClient client;

  public OwnerClient(Vertx vertx, InternalTls tls, Owners owners, InternalToken token) {
    this.client =
        new ServiceClient(
            vertx,
            tls,
            owner ->
                Optional.of(owner)
                    .filter(owners.present()::contains)
                    .map(present ->
                        owners.replicas(present).stream()
                            .map(url -> url.getScheme() + "://" + url.getRawAuthority())
                            .collect(Collectors.joining(","))),
            () -> token);
  }

  /** The namespaces in which a service holds objects; fails if the service does not answer. */
  public Future<Set<String>> namespacesInUse(Owner owner) {
    return send(owner, HttpMethod.GET, "/internal/v1/namespaces", null, null, "gateway")
        .compose(reply -> {
          if (!reply.ok()) {
            return Future.failedFuture(owner + " answered " + reply.code());
          }
          Set<String> names = new TreeSet<>();
          reply.body().path("namespaces").forEach(name -> names.add(name.asText()));
          return Future.succeededFuture(names);
        });
  }

  /** Makes an {@link InternalCall}; fails with 503 if the service gives no result. */
  public Future<ObjectNode> call(Owner owner, String name, ObjectNode request) {
    return send(
            owner,
            HttpMethod.POST,
            InternalCall.PATH + name,
            ApiCall.JSON,
            Mapper.toBytes(request),
            "gateway")
        .compose(answer ->
            answer.ok()
                ? Future.succeededFuture(answer.body())
                : Future.failedFuture(Outages.passOn(answer)));
  }

  /**
   * Sends a request to a service. A service that cannot be reached gives an answer with 503.
   *
   * @param path path and query
   * @param contentType media type of the body, null for none
   */
  public Future<Answer> send(
      Owner owner, HttpMethod method, String path, String contentType, byte[] body, String user) {
    Map<String, String> headers = new HashMap<>();
    headers.put("User-Agent", "capi-gateway");
    headers.put("Accept", ApiCall.JSON);
    if (contentType != null) {
      headers.put("Content-Type", contentType);
    }
    return client
        .as(user)
        .send(owner, method, path, headers, body)
        .map(reply -> new Answer(reply.code(), reply.body()))
        .otherwise(_ -> Answer.of(Outages.unreachable(owner)));
  }

  /** Has a provider check a cluster, which takes longer than other calls. */
  public Future<Answer> check(Owner provider, CheckRequest request) {
    return client
        .waiting(CheckRequest.TIME_LIMIT.plusSeconds(5).toMillis())
        .send(
            provider,
            HttpMethod.POST,
            InternalCall.PATH + CheckRequest.CALL,
            Map.of("Content-Type", ApiCall.JSON),
            Mapper.toBytes(Mapper.valueToTree(request)))
        .map(reply -> new Answer(reply.code(), reply.body()))
        .otherwise(_ -> Answer.of(Outages.unreachable(provider)));
  }
}
