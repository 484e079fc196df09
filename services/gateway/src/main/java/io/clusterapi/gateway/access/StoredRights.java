package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A gateway's copy of the stored accounts, Roles and RoleBindings (ADR 0074). A yes rests on a
 * reading that began at most a second before the question, and a no on a reading that began after
 * it.
 */
public final class StoredRights {
  private static final Duration FRESH = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private record Stored(long revision, JsonNode object) {}

  private record Copy(Bindings bindings, String stamp, long askedAt, long writes) {}

  private final Function<ObjectNode, Future<ObjectNode>> owner;
  private final LongSupplier nanos;
  private final AtomicLong writes = new AtomicLong();

  /** By UID. Only the running reading uses the map. */
  private final Map<String, Stored> objects = new HashMap<>();

  private volatile Copy copy = new Copy(Bindings.NONE, "", 0, -1);
  private volatile boolean cutOff;
  private boolean reading;
  private CompletableFuture<Bindings> next;

  /**
   * @param owner makes the call {@link AccessKinds#CALL}
   */
  public StoredRights(Function<ObjectNode, Future<ObjectNode>> owner, LongSupplier nanos) {
    this.owner = owner;
    this.nanos = nanos;
  }

  /** For a gateway that serves none of these kinds. */
  public static StoredRights none() {
    return new StoredRights(
        request -> Future.succeededFuture(request.objectNode()), System::nanoTime);
  }

  /** Makes a write through this gateway count for its next request. */
  void noteWrite() {
    writes.incrementAndGet();
  }

  /** The last copy, however old it is. It must allow nothing. */
  Bindings lastKnown() {
    return copy.bindings();
  }

  /** Whether the last reading failed. */
  boolean isCutOff() {
    return cutOff;
  }

  /** Answers a question; fails with 503 if that needs a reading, and the owner gives none. */
  Future<Boolean> test(Predicate<Bindings> question) {
    Copy known = copy;
    boolean fresh =
        known.writes() == writes.get() && nanos.getAsLong() - known.askedAt() < FRESH.toNanos();
    return fresh && question.test(known.bindings())
        ? Future.succeededFuture(true)
        : read().map(question::test);
  }

  /**
   * A copy with all writes that ended before this call. One reading runs at a time, and all callers
   * meanwhile share the next.
   */
  Future<Bindings> read() {
    CompletableFuture<Bindings> result;
    synchronized (this) {
      if (next == null) {
        next = new CompletableFuture<>();
      }
      result = next;
    }
    startNext();
    Context caller = Vertx.currentContext();
    return caller == null || result.isDone()
        ? Future.fromCompletionStage(result)
        : Future.fromCompletionStage(result, caller);
  }

  static ApiFailure describeOutage() {
    return ApiFailure.unavailable(
        1,
        "the gateway cannot read the current ServiceAccounts and RoleBindings, because"
            + " controlplane-svc does not answer; try again shortly");
  }

  private void startNext() {
    CompletableFuture<Bindings> result;
    synchronized (this) {
      if (reading || next == null) {
        return;
      }
      reading = true;
      result = next;
      next = null;
    }
    Future.succeededFuture()
        .compose(_ -> ask(copy.stamp(), Long.MAX_VALUE))
        .onComplete(read -> {
          cutOff = read.failed();
          if (read.succeeded()) {
            copy = read.result();
          }
          synchronized (this) {
            reading = false;
          }
          if (read.succeeded()) {
            result.complete(read.result().bindings());
          } else {
            result.completeExceptionally(describeOutage());
          }
          startNext();
        });
  }

  /** The first answer has only revisions. They show which objects the next answers must bring. */
  private Future<Copy> ask(String knownStamp, long after) {
    long askedAt = nanos.getAsLong();
    long seenWrites = writes.get();
    Future<ObjectNode> call =
        owner.apply(Mapper.json().createObjectNode().put("stamp", knownStamp).put("after", after));
    return (call.isComplete() ? call : call.timeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS))
        .compose(answer -> {
          String stamp = answer.path("stamp").asText();
          if (!answer.has("revisions")) {
            return stamp.equals(copy.stamp())
                ? Future.succeededFuture(new Copy(copy.bindings(), stamp, askedAt, seenWrites))
                : Future.failedFuture("the answer has no revisions");
          }
          OptionalLong missing = merge(answer.get("revisions"), answer.path("objects"));
          if (missing.isPresent()) {
            return ask("", missing.getAsLong() - 1);
          }
          Bindings bindings = new Bindings(objects.values().stream().map(Stored::object).toList());
          return Future.succeededFuture(new Copy(bindings, stamp, askedAt, seenWrites));
        });
  }

  /** Takes an answer over, and returns the oldest revision that is still missing. */
  private OptionalLong merge(JsonNode revisions, JsonNode sent) {
    sent.forEachEntry(
        (uid, object) -> objects.put(uid, new Stored(revisions.path(uid).asLong(), object)));
    objects
        .entrySet()
        .removeIf(
            known -> revisions.path(known.getKey()).asLong(-1) != known.getValue().revision());
    return revisions
        .propertyStream()
        .filter(row -> !objects.containsKey(row.getKey()))
        .mapToLong(row -> row.getValue().asLong())
        .min();
  }
}
