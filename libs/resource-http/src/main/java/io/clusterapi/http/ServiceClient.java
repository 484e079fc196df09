package io.clusterapi.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;

/**
 * The client for all calls from one service to another. It reads and writes objects at the service
 * that owns their kind. Secrets and templates may hold keys, so they travel on these connections
 * and never on Kafka.
 *
 * <p>Every method fails with {@link Failure} when the owner gives no usable answer within 10 s.
 */
@Singleton
public class ServiceClient {
  public static final String MERGE_PATCH = "application/merge-patch+json";

  private static final long TIMEOUT_MILLIS = 10_000;
  private static final String JSON = "application/json";
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  private final HttpClient client;
  private final ServiceContact contact;
  private final Supplier<InternalToken> token;
  private final String user;
  private final long timeoutMillis;

  @Inject
  ServiceClient(Vertx vertx, InternalTls tls, ServiceContact contact, Config config) {
    this(
        vertx,
        tls,
        contact,
        readOnce(config.getOptionalValue("capi.internal.token-file", String.class)));
  }

  /**
   * @param addresses the addresses of each service, separated by commas; empty when the
   *     installation lacks the service
   */
  public ServiceClient(
      Vertx vertx,
      InternalTls tls,
      Function<Owner, Optional<String>> addresses,
      Supplier<InternalToken> token) {
    this(vertx, tls, new ServiceContact(addresses, System::nanoTime), token);
  }

  ServiceClient(
      Vertx vertx, InternalTls tls, ServiceContact contact, Supplier<InternalToken> token) {
    this(
        tls.client(
            vertx,
            new HttpClientOptions().setConnectTimeout(2_000),
            new PoolOptions().setHttp1MaxSize(32)),
        contact,
        token,
        "system:capi:service",
        TIMEOUT_MILLIS);
  }

  private ServiceClient(
      HttpClient client,
      ServiceContact contact,
      Supplier<InternalToken> token,
      String user,
      long timeoutMillis) {
    this.timeoutMillis = timeoutMillis;
    this.client = client;
    this.contact = contact;
    this.token = token;
    this.user = user;
  }

  /** The setting with the address of a service. */
  public static String addressKey(Owner owner) {
    return "capi.services." + owner.name().toLowerCase(Locale.ROOT) + ".url";
  }

  /** A client on the same connections whose requests name another user. */
  public ServiceClient as(String otherUser) {
    return new ServiceClient(client, contact, token, otherUser, timeoutMillis);
  }

  /** A client on the same connections that waits this long for an answer. */
  public ServiceClient waiting(long millis) {
    return new ServiceClient(client, contact, token, user, millis);
  }

  /**
   * The answer of a service.
   *
   * @param body an object or a {@code metav1.Status}
   */
  public record Reply(int code, ObjectNode body) {
    public boolean ok() {
      return code < 300;
    }

    /** Leaves out the body, which may be a Secret. */
    @Override
    public String toString() {
      return "Reply " + code;
    }
  }

  /** Why a call failed. The names are the reasons that conditions show. */
  public enum Problem {
    /** The address of the owner is not set. */
    OwnerUnknown,
    /** The owner does not answer. */
    OwnerAway,
    /** The owner answers with an error that may pass. */
    OwnerFailed,
    /** The owner forbids the request for now, for example while a quota is full. */
    Forbidden,
    /** The owner refuses the request, and will refuse it again. */
    Refused
  }

  /** A call that failed. Its message never quotes a Secret. */
  public static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    public Failure(Problem problem, String message, Throwable cause) {
      super(message, cause);
      this.problem = problem;
    }

    public Problem problem() {
      return problem;
    }
  }

  /** Reads a Secret; empty when it does not exist. */
  public Uni<Optional<Secret>> secret(String namespace, String name) {
    return findTyped(Secret.class, namespace, name);
  }

  /** Reads a ConfigMap; empty when it does not exist. */
  public Uni<Optional<ConfigMap>> configMap(String namespace, String name) {
    return findTyped(ConfigMap.class, namespace, name);
  }

  /** Reads an object in a served version; empty when it does not exist. */
  public Uni<Optional<ObjectNode>> find(Kind kind, String version, String namespace, String name) {
    return call(new Target(kind, version, namespace, name), HttpMethod.GET, "", null, 200, 404)
        .map(reply -> reply.ok() ? Optional.of(reply.body()) : Optional.empty());
  }

  /** Lists the objects that a label selector selects, in their stored version. */
  public Uni<List<ObjectNode>> list(Kind kind, String namespace, String labels) {
    String query = "?labelSelector=" + encode(labels);
    return call(new Target(kind, namespace, null), HttpMethod.GET, query, null, 200)
        .map(reply -> {
          List<ObjectNode> items = new ArrayList<>();
          for (JsonNode item : reply.body().path("items")) {
            items.add(
                ((ObjectNode) item).put("apiVersion", kind.apiVersion()).put("kind", kind.kind()));
          }
          return items;
        });
  }

  /** Creates an object; false when an object of that name exists. */
  public Uni<Boolean> create(HasMetadata object) {
    return call(Target.of(object), HttpMethod.POST, "", Mapper.toTree(object), 201, 409)
        .map(Reply::ok);
  }

  /** Replaces an object; false when it is gone, or has changed since its resource version. */
  public Uni<Boolean> replace(HasMetadata object) {
    return call(Target.of(object), HttpMethod.PUT, "", Mapper.toTree(object), 200, 404, 409)
        .map(Reply::ok);
  }

  /** Applies the fields of an object by force, and returns the whole object. */
  public Uni<ObjectNode> apply(Kind kind, ObjectNode object, String fieldManager) {
    return sendApply(kind, object, fieldManager, "");
  }

  /** Returns the object that {@link #apply} would store. */
  public Uni<ObjectNode> previewApply(Kind kind, ObjectNode object, String fieldManager) {
    return sendApply(kind, object, fieldManager, "&dryRun=All");
  }

  private Uni<ObjectNode> sendApply(
      Kind kind, ObjectNode object, String fieldManager, String options) {
    JsonNode metadata = object.path("metadata");
    Target target =
        new Target(kind, metadata.path("namespace").asText(), metadata.path("name").asText());
    String query = "?force=true&fieldManager=" + encode(fieldManager) + options;
    return call(target, HttpMethod.PATCH, query, object, 200, 201).map(Reply::body);
  }

  /**
   * Replaces a list in the metadata of an object that was read. Fails if the object has changed
   * since. An object that is gone needs no change.
   */
  public Uni<Void> patchMetadata(Kind kind, JsonNode read, String field, List<JsonNode> values) {
    JsonNode metadata = read.path("metadata");
    ObjectNode patch = Mapper.json().createObjectNode();
    patch
        .putObject("metadata")
        .put("resourceVersion", metadata.path("resourceVersion").asText())
        .putArray(field)
        .addAll(values);
    Target target =
        new Target(kind, metadata.path("namespace").asText(), metadata.path("name").asText());
    return call(target, HttpMethod.PATCH, "", MERGE_PATCH, patch, 200, 404).replaceWithVoid();
  }

  /** Applies a merge patch, and returns the whole object. A dry run stores nothing. */
  public Uni<ObjectNode> patch(
      Kind kind, String namespace, String name, ObjectNode patch, boolean dryRun) {
    return call(
            new Target(kind, namespace, name),
            HttpMethod.PATCH,
            dryRun ? "?dryRun=All" : "",
            MERGE_PATCH,
            patch,
            200)
        .map(Reply::body);
  }

  /** Requests the deletion of an object. An object that does not exist counts as deleted. */
  public Uni<Void> delete(Kind kind, String namespace, String name) {
    return call(
            new Target(kind, namespace, name),
            HttpMethod.DELETE,
            "?propagationPolicy=Background",
            null,
            200,
            202,
            404)
        .replaceWithVoid();
  }

  /**
   * Sends any request, and returns the answer whatever its status is.
   *
   * @param path path and query
   * @param headers such as {@code Content-Type}; {@code Accept} is JSON unless it is given
   * @param body null for none
   */
  public Future<Reply> send(
      Owner owner, HttpMethod method, String path, Map<String, String> headers, byte[] body) {
    Optional<String> address = contact.address(owner);
    if (address.isEmpty()) {
      return Future.failedFuture(
          new Failure(
              Problem.OwnerUnknown,
              addressKey(owner)
                  + " is not set. Set it to the address of the service that owns the object",
              null));
    }
    Future<WholeAnswer> sent = Future.failedFuture(new ConnectException("no address was tried"));
    for (String replica : address.get().split(",", -1)) {
      // Only a request that found no connection goes to the next address.
      sent =
          sent.recover(failure ->
              failure instanceof ConnectException
                  ? sendTo(replica.strip(), method, path, headers, body)
                  : Future.failedFuture(failure));
    }
    return sent.andThen(call -> contact.note(owner, call.succeeded()))
        .recover(failure ->
            Future.failedFuture(
                new Failure(
                    Problem.OwnerAway,
                    "the service that owns the object does not answer: " + PlainWords.of(failure),
                    failure)))
        .map(answer -> new Reply(answer.code(), parse(answer.body())));
  }

  private Future<WholeAnswer> sendTo(
      String address, HttpMethod method, String path, Map<String, String> headers, byte[] body) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(method)
            .setAbsoluteURI(address.replaceAll("/+$", "") + path)
            .setTimeout(timeoutMillis)
            .putHeader("Accept", JSON)
            .putHeader("Authorization", token.get().authorization())
            .putHeader("X-Remote-User", user);
    headers.forEach(options::putHeader);
    if (!options.isSsl()) {
      // With capi.internal.tls.*, the token never travels without TLS, whatever the address says.
      options.setSsl(null);
    }
    return WholeAnswer.of(client, options, body == null ? null : Buffer.buffer(body));
  }

  @PreDestroy
  void close() {
    client.close();
  }

  /** An object, or the collection of its kind when the name is null. */
  private record Target(Kind kind, String version, String namespace, String name) {
    Target(Kind kind, String namespace, String name) {
      this(kind, kind.storageVersion(), namespace, name);
    }

    static Target of(HasMetadata object) {
      return new Target(
          Kinds.of(object.getClass()),
          object.getMetadata().getNamespace(),
          object.getMetadata().getName());
    }

    String path(HttpMethod method) {
      return (kind.group().isEmpty() ? "/api/" : "/apis/" + kind.group() + "/")
          + encode(version)
          + (kind.namespaced() ? "/namespaces/" + encode(namespace) : "")
          + "/"
          + kind.plural()
          + (name == null || method.equals(HttpMethod.POST) ? "" : "/" + encode(name));
    }

    @Override
    public String toString() {
      return kind.kind() + (name == null ? "s" : " " + name);
    }
  }

  private <T extends HasMetadata> Uni<Optional<T>> findTyped(
      Class<T> type, String namespace, String name) {
    Kind kind = Kinds.of(type);
    return find(kind, kind.storageVersion(), namespace, name)
        .map(found -> found.map(tree -> Mapper.fromTree(tree, type)));
  }

  private Uni<Reply> call(
      Target target, HttpMethod method, String query, ObjectNode body, int... expected) {
    String type = method.equals(HttpMethod.PATCH) ? "application/apply-patch+yaml" : JSON;
    return call(target, method, query, type, body, expected);
  }

  private Uni<Reply> call(
      Target target,
      HttpMethod method,
      String query,
      String type,
      ObjectNode body,
      int... expected) {
    // A user's reference may name any kind, and no gateway checks this call.
    if (AccessKinds.ALL.contains(target.kind())) {
      return Uni.createFrom()
          .failure(
              new Failure(
                  Problem.Refused,
                  target
                      + ": the management plane's services are not allowed to access ServiceAccounts or RBAC"
                      + " objects; reference an object of another kind",
                  null));
    }
    return Uni.createFrom()
        .completionStage(() ->
            send(
                    target.kind().owner(),
                    method,
                    target.path(method) + query,
                    body == null ? Map.of() : Map.of("Content-Type", type),
                    body == null ? null : Mapper.toBytes(body))
                .toCompletionStage())
        .onFailure(Failure.class)
        .transform(failure ->
            new Failure(
                failure.problem(), target + ": " + failure.getMessage(), failure.getCause()))
        .invoke(reply -> {
          if (Arrays.stream(expected).noneMatch(code -> code == reply.code())) {
            throw unexpected(target, reply);
          }
        });
  }

  private static Failure unexpected(Target target, Reply reply) {
    String plain = "the service that owns the object answered with HTTP status " + reply.code();
    // The refusal of a Secret may quote the Secret.
    String message =
        target.kind().type() == Secret.class ? plain : reply.body().path("message").asText(plain);
    boolean refused = REFUSALS.contains(reply.code());
    String kind = target.kind().kind();
    boolean namesTarget = refused && message.regionMatches(true, 0, kind, 0, kind.length());
    Problem refusal = reply.code() == 403 ? Problem.Forbidden : Problem.Refused;
    return new Failure(
        refused ? refusal : Problem.OwnerFailed,
        namesTarget ? message : target + ": " + message,
        null);
  }

  private static ObjectNode parse(Buffer body) {
    try {
      return Mapper.json().readTree(body.getBytes()) instanceof ObjectNode object
          ? object
          : Mapper.json().createObjectNode();
    } catch (IOException _) {
      // The parser's message quotes the answer, which may be a Secret.
      throw new Failure(
          Problem.OwnerFailed,
          "the response from the service that owns the object is not JSON",
          null);
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Reads the file at the first call, since a service may never call another. */
  private static Supplier<InternalToken> readOnce(Optional<String> file) {
    return new Supplier<>() {
      private InternalToken token;

      @Override
      public synchronized InternalToken get() {
        if (token == null) {
          token = InternalToken.read(file);
        }
        return token;
      }
    };
  }
}
