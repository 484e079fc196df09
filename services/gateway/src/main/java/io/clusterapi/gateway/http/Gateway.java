package io.clusterapi.gateway.http;

import static io.clusterapi.gateway.http.RequestSteps.continueAfter;
import static io.clusterapi.gateway.http.RequestSteps.respond;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.AccountTokens;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Impersonation;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.events.EventLists;
import io.clusterapi.gateway.installation.InstallationReader;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Histories;
import io.clusterapi.gateway.routing.MoveSteps;
import io.clusterapi.gateway.routing.OwnerLimits;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.load.LargeRequests;
import io.clusterapi.http.load.RequestMemory;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Events;
import io.clusterapi.http.protocol.HistoryProtocol;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.serving.MoveApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * The API's single address. It authenticates and authorizes each request, answers those about the
 * API itself, and passes all others on to the owner of the kind.
 */
public final class Gateway {
  /** The paths that the gateway answers, for the router. */
  public static final List<String> PATHS =
      List.of(
          "/api",
          "/api/*",
          "/apis",
          "/apis/*",
          "/version",
          "/openapi",
          "/openapi/v2",
          "/openapi/v3",
          "/openapi/v3/*",
          "/healthz",
          "/livez",
          "/readyz",
          "/healthz/*",
          "/livez/*",
          "/readyz/*");

  private final Vertx vertx;
  private final Authentication authentication;
  private final Authorization authorization;
  private final SelfReviews selfReviews;
  private final Documents documents;
  private final Documents aggregatedDocuments;
  private final Forwarding forwarding;
  private final Impersonation impersonation;
  private final Histories histories;
  private final MoveSteps moves;
  private final AccessLog accessLog;
  private final Host host;
  private final Restarts restarts;
  private final ObjectRequests objects;
  private final long maxBody;

  /** For the gateway's own routes. Writes have another queue, since a plan waits for its writes. */
  private final LargeRequests large;

  private final List<Endpoint> endpoints = new CopyOnWriteArrayList<>();

  /**
   * The parts of a gateway.
   *
   * @param maxBody most bytes of a request body
   */
  public record Parts(
      MoveSteps moves,
      Vertx vertx,
      Authentication authentication,
      Authorization authorization,
      AccountTokens tokens,
      List<UserReview> userReviews,
      Owners owners,
      Forwarding forwarding,
      Namespaces namespaces,
      Writes writes,
      InstallationReader installation,
      EventLists events,
      AccessLog accessLog,
      Host host,
      long maxBody) {}

  public Gateway(Parts parts) {
    this.vertx = parts.vertx();
    this.authentication = parts.authentication();
    this.authorization = parts.authorization();
    this.documents = Documents.all(parts.vertx(), parts.owners(), parts.host());
    this.aggregatedDocuments =
        Documents.aggregated(parts.vertx(), parts.owners(), parts.host().groups());
    this.selfReviews = new SelfReviews(parts.authorization(), documents.discovery());
    this.impersonation = new Impersonation(parts.authorization());
    this.forwarding = parts.forwarding();
    this.histories = new Histories(authorization, parts.owners(), forwarding);
    this.moves = parts.moves();
    this.accessLog = parts.accessLog();
    this.host = parts.host();
    this.restarts = new Restarts(parts.owners(), forwarding, host);
    this.large = new LargeRequests(vertx);
    this.objects = new ObjectRequests(parts, restarts, large);
    this.maxBody = parts.maxBody();
  }

  /** Serves an endpoint too. Plans need {@link #tryAsUser}, so endpoints are added afterwards. */
  public void serve(Endpoint endpoint) {
    endpoints.add(endpoint);
  }

  /** Sends a read, or a write as a dry run, after all checks of a real request. */
  public Future<Answer> tryAsUser(ApiCall call) {
    return objects.tryAsUser(call);
  }

  /** Handles a request under {@link #PATHS}. */
  public void handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    try {
      if (isHealth(request.path())) {
        request.response().putHeader("Content-Type", "text/plain").end("ok");
        return;
      }
      OwnerLimits.checkCredentials(request.headers());
      continueAfter(
          context,
          authentication
              .authenticate(request)
              .compose(user -> impersonation.actingUser(user, request.headers())),
          user -> route(context, user));
    } catch (RuntimeException e) {
      Failures.answer(request, e);
    }
  }

  private void route(RoutingContext context, User user) {
    OwnerLimits.checkHeaders(context.request().headers(), user);
    OwnerLimits.checkAddress(context.request().uri());
    Optional<ApiPath> path = ApiPath.parse(context.request().path());
    if (path.isEmpty()) {
      answerDocument(context, user);
    } else if (isSelfReview(path.get())) {
      answerSelfReview(context.request(), user, path.get());
    } else if (findEndpoint(path.get()).isPresent()) {
      callEndpoint(context, user, path.get());
    } else if (MoveSteps.isStep(path.get())) {
      forwardMoveStep(context, user, path.get());
    } else {
      authorizeAndServe(context, user, path.get());
    }
  }

  private void answerDocument(RoutingContext context, User user) {
    HttpServerRequest request = context.request();
    Documents visible = user.origin() == User.Origin.AGGREGATOR ? aggregatedDocuments : documents;
    continueAfter(
        context,
        authorization.checkDocument(user, request.method().name(), request.path()),
        _ -> {
          if (!List.of("GET", "HEAD").contains(request.method().name())
              || !visible.answer(request)) {
            throw ApiFailure.noSuchResource();
          }
        });
  }

  private void authorizeAndServe(RoutingContext context, User user, ApiPath path) {
    HttpServerRequest request = context.request();
    for (String warning : host.checkGroupVersion(user, path)) {
      // Added last, since the proxy replaces earlier headers.
      context.addHeadersEndHandler(_ -> ResponseWriter.warn(request.response(), warning));
    }
    Map<String, String> query = new LinkedHashMap<>();
    request.params().forEach(entry -> query.putIfAbsent(entry.getKey(), entry.getValue()));
    if (HistoryProtocol.isHistory(path)) {
      continueAfter(
          context,
          histories.authorize(request.method().name(), path, query, user),
          kinds -> {
            guard(context, current -> histories.confirm(path, query, current, kinds));
            histories.forward(request, query, user, kinds);
          });
      return;
    }
    Optional<Kind> anyVersion =
        Kinds.find(path.group(), path.resource())
            .filter(found -> found.plural().equals(path.resource()));
    Optional<Kind> kind =
        anyVersion
            .filter(found -> found.serves(path.version()))
            .or(() -> InstallationReader.find(path));
    if (kind.isEmpty() && !Events.isEvents(path)) {
      throw ApiFailure.noSuchResource(path, anyVersion.map(Kind::servedVersions).orElse(List.of()));
    }
    Right right = Right.of(request.method().name(), path, query);
    if (!right.readOnly() || right.ofSecrets()) {
      context.addEndHandler(_ -> audit(user, right, request.response().getStatusCode()));
    }
    continueAfter(
        context,
        authorization.check(user, right),
        _ -> {
          if (right.readOnly()) {
            guard(context, current -> authorization.check(current, right));
          }
          if (kind.isEmpty()) {
            objects.serveEvents(request, user, path, query, right);
          } else {
            objects.serveObjects(
                context, ApiCall.of(request, kind.get(), path, query, user), right);
          }
        });
  }

  private void guard(RoutingContext context, Function<User, Future<Void>> permission) {
    HttpServerRequest request = context.request();
    StreamGuard.start(
        context,
        forwarding.openWatches(),
        () ->
            authentication
                .confirm(request)
                .compose(user -> impersonation.actingUser(user, request.headers()))
                .compose(permission));
  }

  private Optional<Endpoint> findEndpoint(ApiPath path) {
    return endpoints.stream().filter(endpoint -> endpoint.serves(path)).findFirst();
  }

  private void callEndpoint(RoutingContext context, User user, ApiPath path) {
    HttpServerRequest request = context.request();
    Endpoint endpoint = findEndpoint(path).orElseThrow();
    boolean reads = endpoint.method().equals("GET");
    if (!request.method().name().equals(endpoint.method())) {
      throw ApiFailure.methodNotAllowed(
          path.resource() + (reads ? " are read-only" : " can only be created"));
    }
    respond(
        vertx,
        request,
        Representation.JSON,
        reads
            ? endpoint.answer(user, path, new byte[0])
            : withBody(
                request,
                user,
                maxBody,
                body ->
                    endpoint.repeatsAfterRestart()
                        ? restarts.repeatAfterRestart(
                            context, user, body.length, () -> endpoint.answer(user, path, body))
                        : endpoint.answer(user, path, body)));
  }

  private void forwardMoveStep(RoutingContext context, User user, ApiPath path) {
    HttpServerRequest request = context.request();
    List<Right> rights = MoveSteps.rights(path);
    context.addEndHandler(_ -> audit(user, rights.getFirst(), request.response().getStatusCode()));
    continueAfter(
        context,
        Future.all(rights.stream().map(right -> authorization.check(user, right)).toList()),
        _ ->
            respond(
                vertx,
                request,
                Representation.JSON,
                withBody(
                    request,
                    user,
                    MoveApi.limit(maxBody),
                    body -> moves.answer(request.method(), user, path, body))));
  }

  /** Records a request. An impersonation is a second entry. */
  private void audit(User user, Right right, int code) {
    user.impersonator()
        .ifPresent(real -> accessLog.record(real, Impersonation.ofUser(user.name()), code));
    accessLog.record(user, right, code);
  }

  private static boolean isSelfReview(ApiPath path) {
    return path.group().equals(SelfReviews.AUTHORIZATION)
        || path.group().equals(SelfReviews.AUTHENTICATION);
  }

  /** Every authenticated user may ask about their own rights. */
  private void answerSelfReview(HttpServerRequest request, User user, ApiPath path) {
    if (!request.method().name().equals("POST")) {
      throw ApiFailure.methodNotAllowed("reviews can only be created");
    }
    respond(
        vertx,
        request,
        Representation.JSON,
        withBody(
            request,
            user,
            maxBody,
            body -> {
              ObjectNode sent = Bodies.object(body, request.getHeader("Content-Type"));
              Bodies.matchType(sent, path.apiVersion(), documents.discovery().kindAt(path));
              return selfReviews
                  .answer(user, path.group(), path.resource(), sent)
                  .map(review -> new Answer(201, review));
            }));
  }

  /** Reads the body within the user's share of memory. A large body is used in its turn. */
  private Future<Answer> withBody(
      HttpServerRequest request, User user, long limit, Function<byte[], Future<Answer>> use) {
    String caller = RequestSteps.caller(user);
    return RequestMemory.of(vertx)
        .withBody(
            request, caller, limit, body -> large.run(caller, body.length, _ -> use.apply(body)));
  }

  private static boolean isHealth(String path) {
    return path.startsWith("/healthz") || path.startsWith("/livez") || path.startsWith("/readyz");
  }
}
