package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.load.LargeRequests;
import io.clusterapi.http.load.RequestMemory;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.http.protocol.Events;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.protocol.WatchConnection;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.history.EventLog;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The Kubernetes-style API of one service: understands a request, runs its verb against the store
 * and writes the answer. Only the gateway and other services may call it, with the token they
 * share.
 */
public final class ResourceApi {
  public static final String USER_HEADER = "X-Remote-User";

  /** Answers {@code {"namespaces": [...]}}: those this service holds objects in. */
  public static final String NAMESPACES_PATH = "/internal/v1/namespaces";

  private final Vertx vertx;
  private final ResourceStore store;
  private final InternalToken token;
  private final long maxBody;
  private final RequestMemory memory;
  private final LargeRequests large;
  private final Map<String, Kind> kinds = new LinkedHashMap<>();
  private final Representing representing;
  private final EventLines lines = new EventLines();
  private final ReadHandler reading;
  private final WriteHandler writing;
  private final DeleteHandler deleting;
  private final ScaleHandler scaling;
  private final EventHandler eventing;
  private final Supplier<Duration> outage;
  private final OpenWatches watches = new OpenWatches();
  private final boolean hasQuota;
  private final Map<String, Buffer> documents = new ConcurrentHashMap<>();
  private final List<ExtraResource> extras = new CopyOnWriteArrayList<>();

  /**
   * The API over a store.
   *
   * @param events what was done to objects and why
   * @param service name of this service
   * @param kinds what this service owns
   * @param maxBody most bytes of a request body
   */
  public ResourceApi(
      Vertx vertx,
      ResourceStore store,
      EventLog events,
      String service,
      Collection<Kind> kinds,
      ObjectRules rules,
      DeletionGuard guard,
      InternalToken token,
      long maxBody,
      Clock clock) {
    this(
        vertx,
        store,
        events,
        service,
        kinds,
        rules,
        guard,
        token,
        maxBody,
        clock,
        () -> Duration.ZERO);
  }

  /**
   * The API over a store that may be away.
   *
   * @param outage how long the store has not answered
   */
  ResourceApi(
      Vertx vertx,
      ResourceStore store,
      EventLog events,
      String service,
      Collection<Kind> kinds,
      ObjectRules rules,
      DeletionGuard guard,
      InternalToken token,
      long maxBody,
      Clock clock,
      Supplier<Duration> outage) {
    this.outage = outage;
    this.vertx = vertx;
    this.store = store;
    this.hasQuota = rules.hasQuota();
    this.token = token;
    this.maxBody = maxBody;
    this.memory = RequestMemory.of(vertx);
    this.large = new LargeRequests(vertx);
    kinds.forEach(kind -> this.kinds.put(kind.group() + "/" + kind.plural(), kind));
    this.representing = new Representing(rules, clock);
    this.reading = new ReadHandler(vertx, store, representing, new Readers(clock));
    this.writing = new WriteHandler(store, rules, guard.keys(), clock);
    this.deleting = new DeleteHandler(store, rules, guard, reading, representing);
    this.scaling = new ScaleHandler(store, writing);
    this.eventing = new EventHandler(events, service);
  }

  /** Answers a request under {@code /api}, {@code /apis} or {@code /openapi}. */
  public void handle(HttpServerRequest request) {
    Representation representation = Representation.JSON;
    try {
      if (request.path().startsWith("/openapi")) {
        openApi(request);
        return;
      }
      if (!token.matches(request.getHeader("Authorization"))) {
        throw ApiFailure.unknownService("capi.internal.token-file");
      }
      if (request.path().equals(NAMESPACES_PATH)) {
        namespaces(request);
        return;
      }
      ApiPath path = ApiPath.parse(request.path()).orElseThrow(ApiFailure::noSuchResource);
      if (Events.isEvents(path)) {
        events(request, path);
        return;
      }
      for (ExtraResource extra : extras) {
        if (extra.serves(path)) {
          extra.handle(
              new ExtraResource.Request(
                  request, path, query(request), watches, failure -> explain(request, failure)));
          return;
        }
      }
      Kind kind = kinds.get(path.group() + "/" + path.resource());
      if (kind == null || !kind.serves(path.version())) {
        throw ApiFailure.noSuchResource(path, kind == null ? List.of() : kind.servedVersions());
      }
      checkScope(kind, path);
      representation = Representation.negotiate(request.getHeader("Accept"));
      Call call = call(request, kind, path, representation);
      if (request.method().name().equals("GET") && path.subresource().isEmpty()) {
        boolean watch = ListOptions.watch(call.query());
        if (watch || path.collection()) {
          ListOptions.check(call.query());
        }
        if (watch) {
          WatchConnection.prepare(request);
          new WatchStream(vertx, watchCall(call), store, representing, lines, request.response())
              .start(reading, watches);
          return;
        }
      }
      respond(request, call);
    } catch (RuntimeException e) {
      ResponseWriter.failure(request.response(), representation, explain(request, e));
    }
  }

  /** Whether only one process may answer: the leader counts quotas and keeps extra resources. */
  boolean needsLeader(HttpServerRequest request) {
    if (hasQuota && !request.method().equals(HttpMethod.GET)) {
      return true;
    }
    return isExtra(request.path());
  }

  private boolean isExtra(String address) {
    return !extras.isEmpty()
        && ApiPath.parse(address)
            .filter(path -> extras.stream().anyMatch(extra -> extra.serves(path)))
            .isPresent();
  }

  void add(ExtraResource extra) {
    extras.add(extra);
  }

  OpenWatches watches() {
    return watches;
  }

  private ApiFailure explain(HttpServerRequest request, Throwable failure) {
    return Failures.of("answer " + request.method() + " " + request.path(), failure, outage.get());
  }

  private void respond(HttpServerRequest request, Call call) {
    Context context = vertx.getOrCreateContext();
    String method = request.method().name();
    if (method.equals("GET") && call.path().collection()) {
      // Only a connection that is read tells that its client has gone.
      request.resume();
      reading
          .list(call, request.response())
          .onFailure(failure ->
              ResponseWriter.failure(
                  request.response(), call.representation(), explain(request, failure)));
      return;
    }
    Future<Void> answered =
        method.equals("GET")
            ? run(request, call, context, new byte[0])
            : memory.withBody(
                request, call.user(), maxBody, body -> run(request, call, context, body));
    answered.onFailure(failure ->
        ResponseWriter.failure(
            request.response(), call.representation(), explain(request, failure)));
  }

  private Future<Void> run(HttpServerRequest request, Call call, Context context, byte[] body) {
    return large.run(
        call.user(),
        body.length,
        load ->
            runVerb(request, call.with(load), context, body)
                .compose(answer ->
                    memory.send(
                        request.response(),
                        call.user(),
                        call.representation(),
                        answer.code(),
                        answer.body(),
                        answer.warnings())));
  }

  private Future<Answer> runVerb(
      HttpServerRequest request, Call call, Context context, byte[] body) {
    String method = request.method().name();
    Uni<Answer> work = Uni.createFrom().deferred(() -> verb(method, call, body));
    // The writes of other services are effects of a change, and begin no trace.
    boolean change = !method.equals("GET") && !call.dryRun() && !call.isOfService();
    Promise<Answer> done = Promise.promise();
    (change ? Traces.get().request(method, call.kind().plural(), request::getHeader, work) : work)
        .subscribe()
        .with(
            answer -> context.runOnContext(_ -> done.complete(answer)),
            failure -> context.runOnContext(_ -> done.fail(failure)));
    return done.future();
  }

  private Uni<Answer> verb(String method, Call call, byte[] body) {
    ApiPath path = call.path();
    if (path.subresource().equals("scale")) {
      return switch (method) {
        case "GET" -> scaling.get(call);
        case "PUT" -> scaling.replace(call, body);
        case "PATCH" -> scaling.patch(call, body);
        default -> throw notAllowed(method, call);
      };
    }
    if (path.collection()) {
      return switch (method) {
        case "POST" -> writing.create(call, body);
        case "DELETE" -> {
          if (NamespaceObjects.isNamespace(call.kind())) {
            throw notAllowed(method, call);
          }
          yield deleting.deleteAll(call, body);
        }
        default -> throw notAllowed(method, call);
      };
    }
    boolean whole = path.subresource().isEmpty();
    if (path.subresource().equals(NamespaceObjects.FINALIZE) && !method.equals("PUT")) {
      throw notAllowed(method, call);
    }
    return switch (method) {
      case "GET" -> reading.get(call);
      case "PUT" -> writing.replace(call, body);
      case "PATCH" -> writing.patch(call, body);
      case "DELETE" -> {
        if (!whole) {
          throw notAllowed(method, call);
        }
        yield deleting.delete(call, body);
      }
      default -> throw notAllowed(method, call);
    };
  }

  private static ApiFailure notAllowed(String method, Call call) {
    return ApiFailure.methodNotAllowed(
        "%s is not allowed on %s%s"
            .formatted(
                method,
                call.kind().resourceName(),
                call.path().subresource().isEmpty() ? "" : "/" + call.path().subresource()));
  }

  /** A namespaced kind is only named inside a namespace, another one never. */
  private static void checkScope(Kind kind, ApiPath path) {
    boolean inNamespace = path.namespace().isPresent();
    if (inNamespace && !kind.namespaced()) {
      throw ApiFailure.noSuchResource(path, List.of());
    }
    if (kind.namespaced() && !inNamespace && !path.collection()) {
      throw ApiFailure.noSuchResource(path, List.of());
    }
    switch (path.subresource()) {
      case "":
        return;
      case "status":
        if (kind.statusSubresource()) {
          return;
        }
        break;
      case "scale":
        if (kind.scale().isPresent()) {
          return;
        }
        break;
      case NamespaceObjects.FINALIZE:
        if (NamespaceObjects.isNamespace(kind)) {
          return;
        }
        break;
      default:
        break;
    }
    throw ApiFailure.noSuchResource(path, List.of());
  }

  private static Call call(
      HttpServerRequest request, Kind kind, ApiPath path, Representation representation) {
    Map<String, String> query = query(request);
    String user = request.getHeader(USER_HEADER);
    String agent = request.getHeader("User-Agent");
    if (kind.namespaced() && path.namespace().isEmpty()) {
      refuseWritesEverywhere(request.method().name(), kind);
    }
    return new Call(
        kind,
        path,
        query,
        representation,
        request.getHeader("Content-Type"),
        user == null ? "unknown" : user,
        agent == null ? "" : agent);
  }

  /**
   * Only reads span all namespaces. A script whose namespace is empty would delete all Clusters of
   * everybody.
   */
  private static void refuseWritesEverywhere(String method, Kind kind) {
    if (method.equals("POST") || method.equals("DELETE")) {
      throw ApiFailure.methodNotAllowed(
          "%s can only be %s in a namespace: send the %s request to /namespaces/NAMESPACE/%s"
              .formatted(
                  kind.resourceName(),
                  method.equals("POST") ? "created" : "deleted",
                  method,
                  kind.plural()));
    }
  }

  private static Map<String, String> query(HttpServerRequest request) {
    Map<String, String> query = new LinkedHashMap<>();
    request.params().forEach(entry -> query.putIfAbsent(entry.getKey(), entry.getValue()));
    return query;
  }

  /** A watch of one object is a watch of its collection that selects its name. */
  private static Call watchCall(Call call) {
    if (call.path().collection()) {
      return call;
    }
    Map<String, String> query = new LinkedHashMap<>(call.query());
    query.put("fieldSelector", "metadata.name=" + call.name());
    return new Call(
        call.kind(),
        call.path(),
        query,
        call.representation(),
        call.contentType(),
        call.user(),
        call.agent());
  }

  private void namespaces(HttpServerRequest request) {
    answer(
        request,
        reading
            .namespaces(kinds.values())
            .map(names -> {
              ObjectNode answer = JsonNodeFactory.instance.objectNode();
              ArrayNode array = answer.putArray("namespaces");
              names.forEach(array::add);
              return answer;
            }));
  }

  private void events(HttpServerRequest request, ApiPath path) {
    Map<String, String> query = query(request);
    Events.checkReading(request.method().name());
    if (ListOptions.watch(query)) {
      WatchConnection.prepare(request);
      new EventWatchStream(vertx, eventing, path, query, request.response())
          .start(
              Call.number(query, "resourceVersion", 0),
              Call.number(query, "timeoutSeconds", 0),
              watches);
      return;
    }
    answer(request, eventing.list(path, query));
  }

  private void answer(HttpServerRequest request, Uni<ObjectNode> document) {
    Context context = vertx.getOrCreateContext();
    document
        .subscribe()
        .with(
            answer ->
                context.runOnContext(_ ->
                    ResponseWriter.write(
                        vertx, request.response(), Representation.JSON, 200, answer, List.of())),
            failure ->
                context.runOnContext(_ ->
                    ResponseWriter.failure(
                        request.response(), Representation.JSON, explain(request, failure))));
  }

  /** Anybody may ask, so each document is built once, off the event loop. */
  private void openApi(HttpServerRequest request) {
    vertx
        .executeBlocking(() -> documents.computeIfAbsent(request.path(), this::buildOpenApi), false)
        .onSuccess(text -> ResponseWriter.writeText(request.response(), 200, text))
        .onFailure(failure ->
            ResponseWriter.failure(
                request.response(), Representation.JSON, explain(request, failure)));
  }

  private Buffer buildOpenApi(String address) {
    OpenApi api =
        new OpenApi(
            kinds.values(),
            new Discovery(kinds.values()).addEvents(),
            path -> path.matches("/q/.*|/openapi(/v3/.*)?") || isExtra(path));
    return Buffer.buffer(
        Mapper.toBytes(
            address.equals("/openapi")
                ? api.whole()
                : api.of(address.replaceFirst("^/openapi/v3/", ""))));
  }
}
