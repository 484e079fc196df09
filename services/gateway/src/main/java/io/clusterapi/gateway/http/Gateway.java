package io.clusterapi.gateway.http;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Impersonation;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.installation.InstallationReader;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Events;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * The one address: finds out who asks and whether they may, answers what is the gateway's own, and
 * passes everything else on to the owner of the kind.
 */
public final class Gateway {
  private static final Logger LOG = Logger.getLogger(Gateway.class);

  private static final int RETRY_AFTER_SECONDS = 2;

  private final Vertx vertx;
  private final Authentication authentication;
  private final Authorization authorization;
  private final SelfReviews reviews;
  private final Documents documents;
  private final Documents aggregated;
  private final Owners owners;
  private final Forwarding forwarding;
  private final NamespaceGuard namespaces;
  private final InstallationReader installation;
  private final Impersonation impersonation;
  private final EventLists events;
  private final MoveSteps moves;
  private final AccessLog accessLog;
  private final Optional<HostObjects> host;
  private final long maxBody;

  /** Told of every access that changes something or reads a Secret, when it was answered. */
  public interface AccessLog {
    void accessed(User user, Right right, int code);
  }

  /**
   * The parts a gateway is made of.
   *
   * @param host empty without a host cluster
   * @param maxBody most bytes of a request body
   */
  public record Parts(
      MoveSteps moves,
      Vertx vertx,
      Authentication authentication,
      Authorization authorization,
      Owners owners,
      Forwarding forwarding,
      Namespaces namespaces,
      OwnerClient client,
      InstallationReader installation,
      EventLists events,
      AccessLog accessLog,
      Optional<HostObjects> host,
      long maxBody) {}

  public Gateway(Parts parts) {
    this.vertx = parts.vertx();
    this.authentication = parts.authentication();
    this.authorization = parts.authorization();
    this.documents = Documents.all(parts.vertx(), parts.owners());
    this.aggregated = Documents.aggregated(parts.vertx(), parts.owners());
    this.reviews = new SelfReviews(parts.authorization(), documents.discovery());
    this.impersonation = new Impersonation(parts.authorization());
    this.owners = parts.owners();
    this.forwarding = parts.forwarding();
    this.namespaces = new NamespaceGuard(parts.namespaces(), parts.client());
    this.installation = parts.installation();
    this.events = parts.events();
    this.moves = parts.moves();
    this.accessLog = parts.accessLog();
    this.host = parts.host();
    this.maxBody = parts.maxBody();
  }

  /** Handles a request under one of {@link #PATHS}. */
  public void handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    try {
      if (isHealth(request.path())) {
        request.response().putHeader("Content-Type", "text/plain").end("ok");
        return;
      }
      next(
          context,
          authentication
              .authenticate(request)
              .compose(known -> impersonation.actingUser(known, request.headers())),
          user -> answer(context, user));
    } catch (RuntimeException e) {
      fail(request, e);
    }
  }

  /** Goes on with a request when something is known, which it mostly is at once. */
  private static <T> void next(RoutingContext context, Future<T> known, Consumer<T> then) {
    HttpServerRequest request = context.request();
    if (!known.isComplete()) {
      // Nobody reads the body meanwhile; what of it nobody wants must not block the connection.
      request.pause();
      context.addEndHandler(
          done -> {
            if (!request.isEnded()) {
              request.resume();
            }
          });
    }
    known
        .onSuccess(
            result -> {
              try {
                then.accept(result);
              } catch (RuntimeException e) {
                fail(request, e);
              }
            })
        .onFailure(failure -> fail(request, failure));
  }

  private void answer(RoutingContext context, User user) {
    HttpServerRequest request = context.request();
    Optional<ApiPath> path = ApiPath.parse(request.path());
    if (path.isPresent()) {
      resource(context, user, path.get());
      return;
    }
    Documents known = user.origin() == User.Origin.AGGREGATOR ? aggregated : documents;
    next(
        context,
        authorization.checkDocument(user, request.method().name(), request.path()),
        allowed -> {
          if (!request.method().name().equals("GET") || !known.answer(request)) {
            throw ApiFailure.noSuchResource();
          }
        });
  }

  /** Paths the gateway answers, for the router. */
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

  private void resource(RoutingContext context, User user, ApiPath path) {
    HttpServerRequest request = context.request();
    Map<String, String> query = new LinkedHashMap<>();
    request.params().forEach(entry -> query.putIfAbsent(entry.getKey(), entry.getValue()));
    if (isReview(path)) {
      review(request, user, path);
      return;
    }
    if (MoveSteps.isStep(path)) {
      move(context, user, path);
      return;
    }
    Optional<Kind> kind =
        Kinds.find(path.group(), path.resource())
            .filter(found -> found.plural().equals(path.resource()))
            .filter(found -> found.serves(path.version()))
            .or(() -> InstallationReader.find(path));
    if (kind.isEmpty() && !Events.isEvents(path)) {
      throw ApiFailure.noSuchResource(path, servedVersions(path));
    }
    Right right = Right.of(request.method().name(), path, query);
    if (!right.readOnly() || right.ofSecrets()) {
      context.addEndHandler(done -> log(user, right, request.response().getStatusCode()));
    }
    next(
        context,
        authorization.check(user, right),
        allowed -> {
          if (kind.isEmpty()) {
            events(request, user, path, query, right);
          } else {
            object(context, user, path, query, kind.get(), right);
          }
        });
  }

  private void move(RoutingContext context, User user, ApiPath path) {
    HttpServerRequest request = context.request();
    List<Right> rights = MoveSteps.rights(path);
    context.addEndHandler(done -> log(user, rights.get(0), request.response().getStatusCode()));
    next(
        context,
        Future.all(rights.stream().map(right -> authorization.check(user, right)).toList()),
        allowed ->
            moves
                .answer(request, user, path, maxBody)
                .onSuccess(
                    reply ->
                        write(
                            request,
                            Representation.JSON,
                            new Answered(reply.code(), reply.body(), List.of())))
                .onFailure(failure -> fail(request, failure)));
  }

  /** Logs the request. If another user acted as this one, that is a second event. */
  private void log(User user, Right right, int code) {
    user.impersonator()
        .ifPresent(real -> accessLog.accessed(real, Impersonation.ofUser(user.name()), code));
    accessLog.accessed(user, right, code);
  }

  private static List<String> servedVersions(ApiPath path) {
    return Kinds.find(path.group(), path.resource())
        .filter(found -> found.plural().equals(path.resource()))
        .map(Kind::servedVersions)
        .orElse(List.of());
  }

  private void object(
      RoutingContext context,
      User user,
      ApiPath path,
      Map<String, String> query,
      Kind kind,
      Right right) {
    HttpServerRequest request = context.request();
    if (RequestBody.declaredLength(request) > maxBody) {
      throw ApiFailure.tooLarge(maxBody);
    }
    if (right.verb().equals("watch") && asksForWebSocket(request)) {
      refuseWebSocket(request);
      return;
    }
    if (kind.owner() == Owner.GATEWAY) {
      installation.answer(request, kind, path, query).onFailure(failure -> fail(request, failure));
      return;
    }
    if (user.ofHost() && !owners.present(kind)) {
      if (!path.collection() || !right.readOnly()) {
        // The host's garbage collector would take a 404 for the loss of an owner.
        throw ApiFailure.unavailable(
            RETRY_AFTER_SECONDS,
            "no service for %s is configured (%s)"
                .formatted(kind.resourceName(), Owners.key(kind.owner())));
      }
      installation.answer(request, kind, path, query).onFailure(failure -> fail(request, failure));
      return;
    }
    if (host.isPresent() && kind.group().equals(Groups.CORE) && !right.readOnly()) {
      throw ApiFailure.methodNotAllowed(
          "%s are those of the host cluster: change them there".formatted(kind.plural()));
    }
    next(
        context,
        namespaces.admit(context, kind, path, right, user),
        admitted -> {
          if (right.verb().equals("watch")) {
            forwarding.forwardWatch(request, kind, user);
          } else if (host.isPresent() && isWritten(kind, right)) {
            cluster(request, user, path, kind, host.get());
          } else {
            forwarding.forward(request, kind, user);
          }
        });
  }

  private static boolean isWritten(Kind kind, Right right) {
    return kind.kind().equals("Cluster")
        && right.subresource().isEmpty()
        && List.of("create", "update", "patch").contains(right.verb());
  }

  /** A Cluster uses the certificates its user has made in the host cluster, if there are any. */
  private void cluster(
      HttpServerRequest request, User user, ApiPath path, Kind kind, HostObjects objects) {
    RequestBody.read(request, maxBody)
        .compose(
            body ->
                objects
                    .beforeCluster(path.namespace().orElse(""), name(path, request, body))
                    .recover(Gateway::hostIsAway)
                    .map(body))
        .map(
            body -> {
              forwarding.forwardRead(request, Buffer.buffer(body), kind, user);
              return body;
            })
        .onFailure(failure -> fail(request, failure));
  }

  private static String name(ApiPath path, HttpServerRequest request, byte[] body) {
    if (!path.collection()) {
      return path.name();
    }
    try {
      return Bodies.object(body, request.getHeader("Content-Type")).at("/metadata/name").asText();
    } catch (ApiFailure unreadable) {
      // The owner of the kind says what is wrong.
      return "";
    }
  }

  private static Future<Void> hostIsAway(Throwable failure) {
    return Future.failedFuture(
        ApiFailure.unavailable(
            RETRY_AFTER_SECONDS,
            "cannot look for the cluster's certificates in the host cluster (%s); try again shortly"
                .formatted(failure.getMessage())));
  }

  private void events(
      HttpServerRequest request, User user, ApiPath path, Map<String, String> query, Right right) {
    Representation representation = Representation.negotiate(request.getHeader("Accept"));
    if (right.verb().equals("watch") && request.method().name().equals("GET")) {
      if (asksForWebSocket(request)) {
        refuseWebSocket(request);
      } else {
        events.watch(request, path, query, representation, user);
      }
      return;
    }
    events
        .answer(request.method().name(), path, query, representation, user)
        .onSuccess(answer -> write(request, representation, answer))
        .onFailure(failure -> fail(request, failure));
  }

  private void write(HttpServerRequest request, Representation representation, Answered answer) {
    ResponseWriter.write(
        vertx, request.response(), representation, answer.code(), answer.body(), answer.warnings());
  }

  /**
   * The fabric8 client tries its watches as web sockets first. On a 200 it turns to plain HTTP at
   * once; an endless answer would leave it waiting, a 5xx would be tried again for minutes.
   */
  private static void refuseWebSocket(HttpServerRequest request) {
    request.response().putHeader("Connection", "close").end();
  }

  private static boolean asksForWebSocket(HttpServerRequest request) {
    return "websocket".equalsIgnoreCase(request.getHeader("Upgrade"));
  }

  private static boolean isReview(ApiPath path) {
    return path.group().equals(SelfReviews.AUTHORIZATION)
        || path.group().equals(SelfReviews.AUTHENTICATION);
  }

  /** Everybody who is known may ask about themselves. */
  private void review(HttpServerRequest request, User user, ApiPath path) {
    if (!request.method().name().equals("POST")) {
      throw ApiFailure.methodNotAllowed("reviews are created, not read");
    }
    RequestBody.read(request, maxBody)
        .map(body -> Bodies.object(body, request.getHeader("Content-Type")))
        .compose(sent -> reviews.answer(user, path.group(), path.resource(), sent))
        .onSuccess(
            answer ->
                ResponseWriter.write(
                    vertx, request.response(), Representation.JSON, 201, answer, List.of()))
        .onFailure(failure -> fail(request, failure));
  }

  private static boolean isHealth(String path) {
    return path.startsWith("/healthz") || path.startsWith("/livez") || path.startsWith("/readyz");
  }

  private static void fail(HttpServerRequest request, Throwable failure) {
    ApiFailure status;
    if (failure instanceof ApiFailure known) {
      status = known;
    } else {
      String reference = UUID.randomUUID().toString();
      LOG.errorf(failure, "request failed, reference %s", reference);
      status = ApiFailure.internal(reference);
    }
    if (status.code() == 413 && request.version() != io.vertx.core.http.HttpVersion.HTTP_2) {
      request.response().putHeader("Connection", "close");
    }
    Optional<Representation> wanted = Optional.empty();
    try {
      wanted = Optional.of(Representation.negotiate(request.getHeader("Accept")));
    } catch (ApiFailure notAcceptable) {
      // A failure is told in JSON to a client that reads neither JSON nor YAML.
    }
    // Without this a body on its way would block the connection.
    if (!request.isEnded()) {
      request.resume();
    }
    ResponseWriter.failure(request.response(), wanted.orElse(Representation.JSON), status);
  }
}
