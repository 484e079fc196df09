package io.clusterapi.gateway.routing;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.HistoryProtocol;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Passes reads of the history on to cluster-svc, with the kinds that the user may read. */
public final class Histories {
  private static final Kind CLUSTER = Kinds.of(Cluster.class);

  private final Authorization authorization;
  private final Forwarding forwarding;

  /** The other kinds whose objects may belong to a cluster. */
  private final List<Kind> parts;

  public Histories(Authorization authorization, Owners owners, Forwarding forwarding) {
    this.authorization = authorization;
    this.forwarding = forwarding;
    this.parts =
        Kinds.all().stream()
            .filter(kind -> kind.namespaced() && !kind.ofKubernetes() && !kind.equals(CLUSTER))
            .filter(kind -> !kind.kind().endsWith("Template"))
            .filter(kind -> !OperationKinds.isShared(kind.kind()))
            .filter(kind -> owners.present(kind) && !kind.owner().equals(Owner.GATEWAY))
            .toList();
  }

  /**
   * Checks that the user may read both the history and the Cluster.
   *
   * @return the kinds that the user may see in the history; fails with 403 without these rights
   */
  public Future<List<Kind>> authorize(
      String method, ApiPath path, Map<String, String> query, User user) {
    HistoryProtocol.checkReading(method);
    Right right = Right.of(method, path, query);
    return authorization
        .check(user, right)
        .compose(_ ->
            authorization.check(
                user, rightOn(CLUSTER, right.verb(), right.namespace(), right.name())))
        .compose(_ ->
            right.verb().equals("list")
                ? Future.succeededFuture(List.of(CLUSTER))
                : findReadableKinds(user, right.namespace()));
  }

  /** Fails unless the user may still read the history, with all kinds that it shows. */
  public Future<Void> confirm(
      ApiPath path, Map<String, String> query, User user, List<Kind> shown) {
    return authorize("GET", path, query, user)
        .compose(readable ->
            readable.containsAll(shown)
                ? Future.succeededFuture()
                : Future.failedFuture(
                    "the user no longer has permission to read every kind of object that this cluster's history shows"));
  }

  public void forward(
      HttpServerRequest request, Map<String, String> query, User user, List<Kind> kinds) {
    // This replaces a header that the client sent.
    request
        .headers()
        .set(
            HistoryProtocol.KINDS_HEADER,
            kinds.stream().map(Kind::toString).collect(Collectors.joining(",")));
    if (ListOptions.watch(query)) {
      forwarding.forwardWatch(request, CLUSTER, user);
    } else {
      forwarding.forward(request, CLUSTER, user);
    }
  }

  private Future<List<Kind>> findReadableKinds(User user, String namespace) {
    List<Future<Boolean>> answers =
        parts.stream()
            .map(kind -> authorization.allows(user, rightOn(kind, "list", namespace, "")))
            .toList();
    return Future.all(answers)
        .map(_ -> {
          List<Kind> readable = new ArrayList<>(List.of(CLUSTER));
          for (int i = 0; i < parts.size(); i++) {
            if (answers.get(i).result()) {
              readable.add(parts.get(i));
            }
          }
          return readable;
        });
  }

  private static Right rightOn(Kind kind, String verb, String namespace, String name) {
    return new Right(verb, kind.group(), kind.storageVersion(), kind.plural(), "", namespace, name);
  }
}
