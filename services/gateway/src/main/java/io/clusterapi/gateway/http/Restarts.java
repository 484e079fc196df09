package io.clusterapi.gateway.http;

import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.SessionUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Outages;
import io.clusterapi.gateway.routing.OwnerWaits;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.GarbageCollector;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which requests wait while a service restarts, and for which services. */
record Restarts(Owners owners, Forwarding forwarding, Host host) {
  /** The server buffers at most this much of a body that nobody reads. */
  private static final long BUFFERED_BYTES = 256 << 10;

  private static final Pattern SECONDS = Pattern.compile("([1-9]\\d{0,5})s");

  /** Completes when a request on objects may go to their owner. Fails with 503. */
  Future<Void> awaitOwner(RoutingContext context, ApiCall call, Right right) {
    Owner owner = call.kind().owner();
    if (!owners.present(call.kind())) {
      return Future.succeededFuture();
    }
    if (!waits(context.request(), call, right)) {
      return forwarding.chooseReplica(owner);
    }
    long declared = RequestBody.declaredLength(context.request());
    long bytes =
        right.readOnly() ? 0 : declared < 0 ? BUFFERED_BYTES : Math.min(declared, BUFFERED_BYTES);
    OwnerWaits.Caller caller = newCaller(context, call.user(), bytes);
    // The preparation may copy Secrets. Often there are none, so the write goes on in any case.
    Future<Void> secrets =
        host.needsPreparation(call) && owners.present().contains(Owner.CONTROLPLANE)
            ? forwarding.waits().await(Owner.CONTROLPLANE, caller).otherwiseEmpty()
            : Future.succeededFuture();
    Future<Void> there = secrets.compose(_ -> forwarding.waits().await(owner, caller));
    context.addEndHandler(_ -> {
      if (!there.succeeded() && !context.response().headWritten()) {
        // The client has left, and nothing was sent. The audit must not record a success.
        context.response().setStatusCode(503);
      }
    });
    return there;
  }

  /**
   * Writes wait, and so do reads of one object, with which kubectl begins most writes. Lists and
   * watches do not: their clients often gather from several services. The page shows an outage, and
   * the host's controllers have few workers and try again by themselves.
   */
  private boolean waits(HttpServerRequest request, ApiCall call, Right right) {
    String user = call.user().name();
    if (GarbageCollector.hasSent(user, call.agent())
        || user.equals("system:kube-controller-manager")
        || user.equals("system:serviceaccount:kube-system:namespace-controller")
        || host.allowsEmptyAnswer(call)) {
      return false;
    }
    return !right.readOnly()
        || (right.verb().equals("get") && request.getHeader(SessionUsers.HEADER) == null);
  }

  /**
   * Runs a request that stores nothing. If it misses a service, it runs again when that is back.
   *
   * @param bytes of its body
   */
  Future<Answer> repeatAfterRestart(
      RoutingContext context, User user, long bytes, Supplier<Future<Answer>> run) {
    return repeat(newCaller(context, user, bytes), run, new HashSet<>());
  }

  private Future<Answer> repeat(
      OwnerWaits.Caller caller, Supplier<Future<Answer>> run, Set<Owner> awaited) {
    return run.get()
        .recover(failure -> {
          Optional<Owner> missed = Outages.findOwner(failure, owners.present());
          return missed.isPresent() && awaited.add(missed.get())
              ? forwarding
                  .waits()
                  .await(missed.get(), caller)
                  .compose(_ -> repeat(caller, run, awaited))
              : Future.failedFuture(failure);
        });
  }

  private static OwnerWaits.Caller newCaller(RoutingContext context, User user, long bytes) {
    Promise<Void> gone = Promise.promise();
    context.addEndHandler(ended -> {
      if (ended.failed()) {
        gone.tryComplete();
      }
    });
    if (context.response().closed()) {
      gone.tryComplete();
    }
    // Kubernetes' clients name their own limit in this parameter.
    Matcher timeout = SECONDS.matcher(context.request().getParam("timeout", ""));
    Duration limit =
        timeout.matches()
            ? Duration.ofSeconds(Long.parseLong(timeout.group(1)))
            : OwnerWaits.RESTART;
    // A user who may impersonate others has one share for all of them.
    String name = user.impersonator().orElse(user).name();
    return new OwnerWaits.Caller(name, bytes, limit, gone.future());
  }
}
