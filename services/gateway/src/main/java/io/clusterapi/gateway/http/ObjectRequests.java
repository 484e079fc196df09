package io.clusterapi.gateway.http;

import static io.clusterapi.gateway.http.RequestSteps.continueAfter;
import static io.clusterapi.gateway.http.RequestSteps.respond;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.account.GrantingRights;
import io.clusterapi.gateway.account.TokenRequests;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.events.EventLists;
import io.clusterapi.gateway.installation.InstallationReader;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.routing.SocketWatch;
import io.clusterapi.gateway.write.CreationRight;
import io.clusterapi.gateway.write.DryRuns;
import io.clusterapi.gateway.write.NamespaceGuard;
import io.clusterapi.gateway.write.OwnershipGuard;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.load.LargeRequests;
import io.clusterapi.http.load.RequestMemory;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves the authorized requests for objects and events. */
final class ObjectRequests {
  private static final long BUFFERED_BYTES = 128 << 10;

  private final Vertx vertx;
  private final RequestMemory memory;
  private final Authorization authorization;
  private final Forwarding forwarding;
  private final Host host;
  private final long maxBody;
  private final List<UserReview> userReviews;
  private final Owners owners;
  private final Writes writes;
  private final NamespaceGuard namespaces;
  private final InstallationReader installation;
  private final EventLists events;
  private final TokenRequests tokens;
  private final Restarts restarts;
  private final LargeRequests large;

  ObjectRequests(Gateway.Parts parts, Restarts restarts, LargeRequests large) {
    this.large = large;
    this.vertx = parts.vertx();
    this.memory = RequestMemory.of(vertx);
    this.authorization = parts.authorization();
    this.forwarding = parts.forwarding();
    this.host = parts.host();
    this.maxBody = parts.maxBody();
    this.userReviews =
        Stream.concat(
                Stream.of(
                    new CreationRight(authorization),
                    new GrantingRights(authorization),
                    new OwnershipGuard(parts.forwarding())),
                parts.userReviews().stream())
            .toList();
    this.owners = parts.owners();
    this.writes = parts.writes();
    this.namespaces = new NamespaceGuard(parts.namespaces(), parts.forwarding());
    this.installation = parts.installation();
    this.events = parts.events();
    this.tokens = new TokenRequests(authorization, parts.tokens());
    this.restarts = restarts;
  }

  Future<Answer> tryAsUser(ApiCall call) {
    return new DryRuns(authorization, host, namespaces, this::findUserReviews, forwarding, writes)
        .send(call);
  }

  void serveObjects(RoutingContext context, ApiCall call, Right right) {
    HttpServerRequest request = context.request();
    Kind kind = call.kind();
    boolean watch = right.verb().equals("watch");
    if (RequestBody.declaredLength(request) > maxBody) {
      throw ApiFailure.tooLarge(maxBody);
    }
    boolean socket = watch && asksForWebSocket(request);
    // The host's discovery also has kinds without a configured service. Their lists are empty.
    boolean own =
        kind.owner().equals(Owner.GATEWAY) || (call.user().ofHost() && !owners.present(kind));
    if (socket && (own || !SocketWatch.isAskedFor(request))) {
      refuseWebSocket(request);
      return;
    }
    host.checkRequest(call);
    if (TokenRequests.serves(call)) {
      sendWhole(
          request,
          call,
          whole ->
              large.run(
                  RequestSteps.caller(call.user()),
                  whole.body().length,
                  _ -> tokens.answer(whole)));
      return;
    }
    if (!right.readOnly()) {
      context.addHeadersEndHandler(_ -> authorization.noteWrite(kind));
    }
    if (own) {
      installation
          .answer(request, kind, call.path(), call.query())
          .onFailure(failure -> Failures.answer(request, failure));
      return;
    }
    continueAfter(
        context,
        restarts
            .awaitOwner(context, call, right)
            .compose(_ -> namespaces.admit(context, call))
            .compose(_ -> findUserReviews(call)),
        reviews -> {
          if (socket) {
            forwarding.forwardSocketWatch(request, kind, call.user());
          } else if (watch) {
            forwarding.forwardWatch(request, kind, call.user());
          } else if (host.allowsEmptyAnswer(call)) {
            sendWhole(request, call, whole -> sendOrAnswerEmpty(request, whole));
          } else if (!right.readOnly() && (!reviews.isEmpty() || writes.intercepts(call))) {
            sendWhole(request, call, whole -> writes.send(whole, reviews));
          } else {
            forward(context, call, right);
          }
        });
  }

  private Future<List<WriteReview>> findUserReviews(ApiCall call) {
    List<Future<Optional<WriteReview>>> found =
        userReviews.stream().map(review -> review.find(call)).toList();
    return Future.all(found)
        .map(_ -> found.stream().flatMap(review -> review.result().stream()).toList());
  }

  /** Reads the body, sends the request, and writes the answer. */
  private void sendWhole(
      HttpServerRequest request, ApiCall call, Function<ApiCall, Future<Answer>> send) {
    Representation wanted = Representation.negotiate(request.getHeader("Accept"));
    String caller = RequestSteps.caller(call.user());
    Function<byte[], Future<Answer>> withBody =
        bytes -> send.apply(call.withBody(call.contentType(), bytes));
    Future<Answer> answered =
        request.isEnded()
            ? Future.succeededFuture(new byte[0]).compose(withBody)
            : memory.withBody(request, caller, maxBody, withBody);
    answered.onComplete(ended -> {
      Answer answer = ended.result();
      if (ended.failed() || !answer.ok()) {
        respond(vertx, request, wanted, answered);
      } else {
        memory
            .send(
                request.response(), caller, wanted, answer.code(), answer.body(), answer.warnings())
            .onFailure(failure -> Failures.answer(request, failure));
      }
    });
  }

  /** Streams a request to its owner. Its body needs room for what the connections buffer. */
  private void forward(RoutingContext context, ApiCall call, Right right) {
    if (!right.readOnly() && !context.response().closed()) {
      long declared = RequestBody.declaredLength(context.request());
      // Most deletions have neither a body nor a length.
      boolean streams = declared < 0 && !call.method().equals("DELETE");
      long buffered = streams ? BUFFERED_BYTES : Math.min(Math.max(0, declared), BUFFERED_BYTES);
      Runnable release = memory.reserve(RequestSteps.caller(call.user()), buffered);
      context.addEndHandler(_ -> release.run());
    }
    forwarding.forward(context.request(), call.kind(), call.user());
  }

  /** Sends a list or the deletion of a collection, and reports no objects if the owner is down. */
  private Future<Answer> sendOrAnswerEmpty(HttpServerRequest request, ApiCall call) {
    Representation wanted = Representation.negotiate(request.getHeader("Accept"));
    return (call.method().equals("GET") ? forwarding.send(call) : writes.send(call))
        .map(answer ->
            answer.ok() || answer.code() == 503
                ? new Answer(
                    200,
                    installation.shapeList(
                        call.kind(), call.path(), call.query(), wanted, answer.body()),
                    answer.warnings())
                : answer);
  }

  void serveEvents(
      HttpServerRequest request, User user, ApiPath path, Map<String, String> query, Right right) {
    Representation representation = Representation.negotiate(request.getHeader("Accept"));
    if (!right.verb().equals("watch") || !request.method().name().equals("GET")) {
      respond(
          vertx,
          request,
          representation,
          events.answer(request.method().name(), path, query, representation, user));
    } else if (asksForWebSocket(request)) {
      refuseWebSocket(request);
    } else {
      events.watch(request, path, query, representation, user);
    }
  }

  /**
   * The fabric8 client first tries to watch by WebSocket, without a subprotocol. After a 200 it
   * turns to plain HTTP at once. It would wait for an endless answer, and repeat a 5xx for minutes.
   */
  private static void refuseWebSocket(HttpServerRequest request) {
    request.response().putHeader("Connection", "close").end();
  }

  private static boolean asksForWebSocket(HttpServerRequest request) {
    return "websocket".equalsIgnoreCase(request.getHeader("Upgrade"));
  }
}
