package io.clusterapi.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Turns each failure of the {@link ServiceClient} into the Status that a user of the API gets. */
public final class OwnerClient {
  private final ServiceClient client;
  private final Owners owners;

  public OwnerClient(Vertx vertx, InternalTls tls, Owners owners, InternalToken token) {
    this.client =
        new ServiceClient(
            vertx,
            tls,
            owner ->
                Optional.ofNullable(owners.of(owner))
                    .map(url -> url.getScheme() + "://" + url.getRawAuthority()),
            () -> token);
    this.owners = owners;
  }

  /**
   * What an owner answered.
   *
   * @param body an object or a {@code metav1.Status}
   */
  public record Reply(int code, ObjectNode body) {
    public boolean ok() {
      return code < 300;
    }
  }

  /**
   * Sends one request to the owner of a kind.
   *
   * @param path path and query
   * @param contentType media type of the body, null for none
   * @return an owner that does not answer is a Reply with 503
   */
  public Future<Reply> send(
      Kind kind, HttpMethod method, String path, String contentType, byte[] body, String user) {
    try {
      owners.of(kind);
    } catch (ApiFailure notHere) {
      return Future.succeededFuture(new Reply(notHere.code(), notHere.status()));
    }
    return send(kind.owner(), method, path, contentType, body, user);
  }

  /** Names of the namespaces a service holds objects in; fails when it does not answer. */
  public Future<Set<String>> namespacesInUse(Owner owner) {
    return send(owner, HttpMethod.GET, "/internal/v1/namespaces", null, null, "gateway")
        .compose(
            reply -> {
              if (!reply.ok()) {
                return Future.failedFuture(owner + " answered " + reply.code());
              }
              Set<String> names = new TreeSet<>();
              reply.body().path("namespaces").forEach(name -> names.add(name.asText()));
              return Future.succeededFuture(names);
            });
  }

  Future<Reply> send(
      Owner owner, HttpMethod method, String path, String contentType, byte[] body, String user) {
    return send(owner, method, path, contentType, body, user, "application/json");
  }

  Future<Reply> send(
      Owner owner,
      HttpMethod method,
      String path,
      String contentType,
      byte[] body,
      String user,
      String accept) {
    Map<String, String> headers = new HashMap<>();
    headers.put("User-Agent", "capi-gateway");
    headers.put("Accept", accept);
    if (contentType != null) {
      headers.put("Content-Type", contentType);
    }
    return client
        .as(user)
        .send(owner, method, path, headers, body)
        .map(reply -> new Reply(reply.code(), reply.body()))
        .otherwise(
            failure -> {
              ApiFailure away = Forwarding.away(owner);
              return new Reply(away.code(), away.status());
            });
  }
}
