package io.clusterapi.gateway.write;

import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Kind;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;

/**
 * Checks writes against the state of their namespace. The first object creates its namespace, and a
 * namespace that is being deleted takes no new objects.
 */
public final class NamespaceGuard {
  private final Namespaces namespaces;
  private final Forwarding forwarding;

  public NamespaceGuard(Namespaces namespaces, Forwarding forwarding) {
    this.namespaces = namespaces;
    this.forwarding = forwarding;
  }

  /** Checks a request, and records the use of its namespace if it creates an object. */
  public Future<Void> admit(RoutingContext context, ApiCall call) {
    String namespace = call.namespace();
    if (call.kind().namespaced()
        && !namespace.isEmpty()
        && call.mayCreate()
        && !call.isDryRun()
        && !namespaces.isTerminating(namespace)) {
      context.addEndHandler(_ -> {
        if (context.response().getStatusCode() < 300) {
          namespaces.recordUse(namespace, call.kind().owner());
        }
      });
    }
    return check(call);
  }

  /**
   * Checks a request before it is forwarded.
   *
   * @return usually complete; fails with 403 if the request would create an object in a namespace
   *     that is being deleted, 404 if there is no such namespace, 409 if the request would delete
   *     all objects of a kind too early
   */
  Future<Void> check(ApiCall call) {
    Kind kind = call.kind();
    String namespace = call.namespace();
    if (!kind.namespaced() || namespace.isEmpty()) {
      return kind.kind().equals("Namespace")
          ? namespaces.awaitCreations()
          : Future.succeededFuture();
    }
    if (call.method().equals("DELETE")
        && call.path().collection()
        && !namespaces.mayEmpty(namespace, kind)) {
      return Future.failedFuture(
          ApiFailure.conflict(
              kind,
              "",
              "%s can be deleted only after the namespace's clusters have been deleted"
                  .formatted(kind.resourceName())));
    }
    if (!call.mayCreate()) {
      return Future.succeededFuture();
    }
    if (namespaces.isTerminating(namespace)) {
      return refuseCreation(call);
    }
    return namespaces.checkExists(namespace);
  }

  /** Refuses a create, and an apply of an object that does not exist. */
  private Future<Void> refuseCreation(ApiCall call) {
    ApiPath path = call.path();
    Future<Void> refusal =
        Future.failedFuture(
            ApiFailure.forbidden(
                path.group(),
                path.resource(),
                path.name(),
                "unable to create new content in namespace %s because it is being terminated"
                    .formatted(call.namespace())));
    return call.isApply()
        ? forwarding
            .send(ApiCall.of("GET", call.kind(), path, call.user()))
            .compose(found -> found.code() == 404 ? refusal : Future.succeededFuture())
        : refusal;
  }
}
