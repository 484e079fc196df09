package io.clusterapi.gateway.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.parsetools.RecordParser;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Empties namespaces that are being deleted, and then releases them. It stores nothing: each step
 * reads the current state. So a new gateway continues the work of a dead gateway, and two gateways
 * may work at the same time.
 */
final class NamespaceDeletion {
  private static final Logger LOG = Logger.getLogger(NamespaceDeletion.class);
  private static final long RETRY_MILLIS = 1_000;

  /** The pause while only a service that is down keeps an otherwise empty namespace. */
  private static final long UNCONFIRMED_RETRY_MILLIS = 5_000;

  /** The result of a pass over some kinds. A later constant outweighs an earlier constant. */
  private enum Pass {
    /** There were no objects. */
    EMPTY,
    /** There were no objects, but a service that never used the namespace is down. */
    UNCONFIRMED,
    /** There were objects, or there may be some. */
    NOT_EMPTY;

    Pass and(Pass other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  private final Vertx vertx;
  private final Forwarding forwarding;
  private final Writes writes;
  private final NamespaceSource source;
  private final List<List<Kind>> stages;
  private final Duration grace;
  private final Clock clock;

  /** UIDs of the namespaces that are being emptied. */
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  /** The stage that each of these namespaces has reached. */
  private final Map<String, Integer> reached = new ConcurrentHashMap<>();

  /**
   * @param kinds the served kinds
   * @param grace how long a namespace keeps its contents. In that time every gateway hears of the
   *     deletion, and {@code kubectl delete -k} still finds the objects listed after the Namespace.
   */
  NamespaceDeletion(
      Vertx vertx,
      Forwarding forwarding,
      Writes writes,
      NamespaceSource source,
      List<Kind> kinds,
      Duration grace,
      Clock clock) {
    this.vertx = vertx;
    this.forwarding = forwarding;
    this.writes = writes;
    this.source = source;
    this.stages = DeletionOrder.stages(kinds);
    this.grace = grace;
    this.clock = clock;
  }

  /** Begins to empty a namespace, unless that is under way. */
  void begin(String namespace, String uid) {
    if (running.add(uid)) {
      pause(grace.toMillis()).onComplete(_ -> empty(namespace, uid));
    }
  }

  /** Whether the deletion has reached the stage of a kind. */
  boolean hasReached(String namespace, Kind kind) {
    int stage = reached.getOrDefault(namespace, 0);
    return stages.subList(0, stage + 1).stream().anyMatch(kinds -> kinds.contains(kind));
  }

  /** Passes through all stages, and repeats that until every service reports no objects. */
  private void empty(String namespace, String uid) {
    Future<Pass> result = Future.succeededFuture(Pass.EMPTY);
    for (int i = 0; i < stages.size(); i++) {
      int stage = i;
      result =
          result.compose(before -> {
            reached.merge(namespace, stage, Math::max);
            Promise<Pass> cleared = Promise.promise();
            clearStage(namespace, uid, stages.get(stage), Pass.EMPTY, cleared);
            return cleared.future().map(before::and);
          });
    }
    result
        .compose(pass ->
            isTerminating(namespace, uid)
                .compose(
                    still -> still ? conclude(namespace, uid, pass) : Future.succeededFuture(true)))
        .onFailure(failure -> logFailure(namespace, failure))
        .otherwise(true)
        .onSuccess(finished -> {
          if (finished) {
            running.remove(uid);
            reached.remove(namespace);
          } else {
            empty(namespace, uid);
          }
        });
  }

  /** The pauses of a gateway that stops are cancelled, which is no fault. */
  private static void logFailure(String namespace, Throwable failure) {
    if (!(failure instanceof CancellationException)) {
      LOG.errorf(failure, "cannot delete the contents of namespace %s", namespace);
    }
  }

  /** Acts on the result of a pass through all stages, and returns whether the deletion is over. */
  private Future<Boolean> conclude(String namespace, String uid, Pass pass) {
    return switch (pass) {
      case EMPTY -> release(namespace, uid).map(true);
      case UNCONFIRMED -> pause(UNCONFIRMED_RETRY_MILLIS).map(false);
      case NOT_EMPTY -> Future.succeededFuture(false);
    };
  }

  /**
   * Whether the namespace with this UID is still being deleted. This is asked before each deletion:
   * a user may have released the namespace by hand and created it again.
   */
  private Future<Boolean> isTerminating(String namespace, String uid) {
    return forwarding
        .send(newCall("GET", namespace, ""))
        .compose(answer -> {
          if (!answer.ok() && answer.code() != 404) {
            return pause(RETRY_MILLIS).compose(_ -> isTerminating(namespace, uid));
          }
          JsonNode metadata = answer.body().path("metadata");
          return Future.succeededFuture(
              metadata.path("uid").asText().equals(uid) && metadata.has("deletionTimestamp"));
        });
  }

  /** Deletes the objects of a stage until none is left. */
  private void clearStage(
      String namespace, String uid, List<Kind> stage, Pass before, Promise<Pass> done) {
    isTerminating(namespace, uid)
        .onSuccess(still -> {
          if (!still) {
            done.complete(Pass.NOT_EMPTY);
            return;
          }
          List<Future<Pass>> kinds =
              stage.stream().map(kind -> clearKind(namespace, kind)).toList();
          Future.join(kinds)
              .onFailure(done::fail)
              .onSuccess(_ -> {
                Pass pass = kinds.stream().map(Future::result).reduce(Pass.EMPTY, Pass::and);
                if (pass == Pass.NOT_EMPTY) {
                  clearStage(namespace, uid, stage, pass, done);
                } else {
                  done.complete(before.and(pass));
                }
              });
        });
  }

  /** Deletes the objects of a kind and waits until they are gone. The host's admission applies. */
  private Future<Pass> clearKind(String namespace, Kind kind) {
    ApiPath collection = ApiPaths.of(kind, namespace, "");
    return writes
        .send(
            ApiCall.of("DELETE", kind, collection, KnownNamespaces.SELF)
                .withParameter("propagationPolicy", "Background"))
        .compose(answer -> {
          if (answer.code() == 503 && !source.mayHoldObjectsOf(namespace, kind.owner())) {
            return Future.succeededFuture(Pass.UNCONFIRMED);
          }
          if (!answer.ok()) {
            return pause(RETRY_MILLIS).map(Pass.NOT_EMPTY);
          }
          Set<String> held = new HashSet<>();
          for (JsonNode item : answer.body().path("items")) {
            if (!item.at("/metadata/finalizers").isEmpty()) {
              held.add(item.at("/metadata/name").asText());
            }
          }
          if (held.isEmpty()) {
            return Future.succeededFuture(
                answer.body().path("items").isEmpty() ? Pass.EMPTY : Pass.NOT_EMPTY);
          }
          reportRemaining(namespace, kind, held);
          String revision = answer.body().at("/metadata/resourceVersion").asText();
          return awaitRemoval(kind, collection, revision, held).map(Pass.NOT_EMPTY);
        });
  }

  /** Completes when all named objects are gone, or when the watch ends. */
  private Future<Void> awaitRemoval(
      Kind kind, ApiPath collection, String revision, Set<String> held) {
    Promise<Void> gone = Promise.promise();
    Runnable giveUp = () -> pause(RETRY_MILLIS).onComplete(_ -> gone.tryComplete());
    forwarding
        .openWatch(
            kind.owner(),
            ApiPaths.format(collection) + "?watch=true&resourceVersion=" + revision,
            KnownNamespaces.SELF)
        .onSuccess(response -> {
          response.handler(
              RecordParser.newDelimited(
                  "\n",
                  line -> {
                    removeIfDeleted(line, held);
                    if (held.isEmpty() && gone.tryComplete()) {
                      response.request().reset();
                    }
                  }));
          response.exceptionHandler(_ -> giveUp.run());
          response.endHandler(_ -> giveUp.run());
          response.resume();
        })
        .onFailure(_ -> giveUp.run());
    return gone.future();
  }

  private static void removeIfDeleted(Buffer line, Set<String> held) {
    JsonNode event = Answer.parse(200, line.getBytes(), List.of()).body();
    // The next pass deletes an object again whose deletion an apply has canceled.
    if (event.path("type").asText().equals("DELETED")
        || !event.at("/object/metadata").has("deletionTimestamp")) {
      held.remove(event.at("/object/metadata/name").asText());
    }
  }

  /** Names the remaining objects in a condition of the namespace, as Kubernetes does. */
  private void reportRemaining(String namespace, Kind kind, Set<String> held) {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch
        .putObject("status")
        .putArray("conditions")
        .addObject()
        .put("type", "NamespaceContentRemaining")
        .put("status", "True")
        .put("reason", "SomeResourcesRemain")
        .put(
            "message",
            "waiting for %d %s to be deleted, such as %s"
                .formatted(held.size(), kind.resourceName(), held.iterator().next()))
        .put("lastTransitionTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    forwarding.send(newCall("PATCH", namespace, "status").withBody(ApiCall.MERGE_PATCH, patch));
  }

  /** Removes the finalizer, which removes the namespace. */
  private Future<Void> release(String namespace, String uid) {
    ObjectNode empty = Mapper.json().createObjectNode();
    empty.put("apiVersion", "v1").put("kind", "Namespace");
    empty.putObject("metadata").put("name", namespace).put("uid", uid);
    empty.putObject("spec").putArray("finalizers");
    return forwarding
        .send(newCall("PUT", namespace, "finalize").withBody(ApiCall.JSON, empty))
        .compose(answer ->
            answer.ok() || answer.code() == 404 || answer.code() == 409
                ? Future.succeededFuture()
                : pause(RETRY_MILLIS).compose(_ -> release(namespace, uid)));
  }

  private Future<Void> pause(long millis) {
    return millis <= 0 ? Future.succeededFuture() : vertx.timer(millis);
  }

  private static ApiCall newCall(String method, String namespace, String subresource) {
    ApiPath path = new ApiPath("", "v1", Optional.empty(), "namespaces", namespace, subresource);
    return ApiCall.of(method, KnownNamespaces.KIND, path, KnownNamespaces.SELF);
  }
}
