package io.clusterapi.loop.runtime;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.loop.concurrent.OpenFutures;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationGate;
import io.clusterapi.loop.operation.OperationGate.Verdict;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.OperationState.Phase;
import io.clusterapi.loop.plan.OperationState.Problem;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.model.redaction.TextRedaction;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Runs operations after their intent is committed, and gives their outcomes to the planners of
 * their cluster. Failed tries are repeated with exponential backoff and full jitter. A forgotten
 * operation is not tried again.
 */
@ApplicationScoped
class OperationRunner {
  private static final Logger LOG = Logger.getLogger(OperationRunner.class);
  private static final Duration GATE_PAUSE = Duration.ofSeconds(2);

  /** Receives outcomes. */
  interface Outcomes {
    void ended(ClusterKey clusterKey, OperationState operation, OperationResult result);
  }

  private final Map<String, OperationHandler> handlers = new HashMap<>();
  private final List<OperationGate> gates;
  private final Vertx vertx;
  private final Clock clock;
  private final Seniority seniority;
  private final Ownership ownership;
  private final Fence fence;
  private final FailedCalls failedCalls;
  private final CredentialChanges changes;

  /** The operations that pause for a credential, each with the source that it waits for. */
  private final Map<Tried, String> awaiting = new LinkedHashMap<>();

  /** The tries under way, also of forgotten operations, each with its cluster. */
  private final OpenFutures<ClusterKey> underWay = new OpenFutures<>();

  private final Map<String, Tried> known = new HashMap<>();
  private final OperationQueue<Tried> waiting;
  private boolean stopped;

  private static final class Tried {
    final ClusterKey clusterKey;
    final OperationIntent intent;
    final Outcomes outcomes;
    final Backoff backoff = new Backoff();
    int attempt;
    boolean forgotten;
    boolean active;
    boolean ended;
    long timer = -1;
    Rank rank;
    Instant since;
    Problem problem;
    long credentialsAsOf;
    CompletableFuture<Void> reported;

    Tried(ClusterKey clusterKey, OperationIntent intent, int attempt, Outcomes outcomes) {
      this.clusterKey = clusterKey;
      this.intent = intent;
      this.attempt = attempt;
      this.outcomes = outcomes;
    }
  }

  /**
   * @param atOnce {@code capi.operations.at-once}: operations tried at the same time
   */
  OperationRunner(
      Fence fence,
      @All List<OperationHandler> handlers,
      @All List<OperationGate> gates,
      Vertx vertx,
      Clock clock,
      Seniority seniority,
      Storms storms,
      Ownership ownership,
      FailedCalls failedCalls,
      CredentialChanges changes,
      MeterRegistry metrics,
      @ConfigProperty(name = "capi.operations.at-once", defaultValue = "64") int atOnce) {
    handlers.forEach(handler -> this.handlers.put(handler.type(), handler));
    this.gates = gates;
    this.vertx = vertx;
    this.clock = clock;
    this.seniority = seniority;
    this.ownership = ownership;
    this.fence = fence;
    this.failedCalls = failedCalls;
    this.changes = changes;
    this.waiting = new OperationQueue<>(atOnce, this::atOnceOf, storms, this::next);
    Gauge.builder("capi.operations.in.flight", () -> size())
        .description("Operations in progress")
        .register(metrics);
    changes.listen(this::wake);
  }

  /**
   * Starts an operation that is committed. Starting it again does nothing.
   *
   * @param attempt tries made before, by earlier processes too
   */
  synchronized void start(
      ClusterKey clusterKey, OperationIntent intent, int attempt, Outcomes outcomes) {
    if (stopped || known.containsKey(intent.id()) || !mayAct(clusterKey)) {
      return;
    }
    Tried tried = new Tried(clusterKey, intent, attempt, outcomes);
    tried.since = clock.instant();
    known.put(intent.id(), tried);
    queue(tried);
    next();
  }

  /** Stops further tries. Drops the outcome of a running one. */
  synchronized void forget(String id) {
    Tried tried = known.remove(id);
    if (tried != null) {
      tried.forgotten = true;
      awaiting.remove(tried);
      waiting.remove(tried.intent.type(), tried, tried.clusterKey);
      if (tried.timer >= 0) {
        vertx.cancelTimer(tried.timer);
      }
    }
  }

  /** Completes when the tries of these clusters have ended and their outcomes are reported. */
  synchronized CompletableFuture<Void> drain(Predicate<ClusterKey> clusters) {
    return underWay.allOf(clusters);
  }

  /** Drops the retries of these clusters. Whoever gets the clusters starts them again. */
  synchronized void forgetClusters(Predicate<ClusterKey> clusters) {
    List.copyOf(known.values()).stream()
        .filter(tried -> clusters.test(tried.clusterKey))
        .forEach(tried -> forget(tried.intent.id()));
    handlers.values().forEach(handler -> handler.forget(clusters));
  }

  synchronized Map<ClusterKey, List<OpenOperations.Open>> findOpen(Predicate<ClusterKey> clusters) {
    Map<ClusterKey, List<OpenOperations.Open>> found = new HashMap<>();
    for (Tried tried : known.values()) {
      if (!tried.ended && clusters.test(tried.clusterKey)) {
        found
            .computeIfAbsent(tried.clusterKey, _ -> new ArrayList<>())
            .add(
                new OpenOperations.Open(
                    tried.intent.id(),
                    tried.intent.type(),
                    tried.since,
                    tried.attempt,
                    tried.problem));
      }
    }
    return found;
  }

  private boolean mayAct(ClusterKey clusterKey) {
    return !fence.stopsActs(clusterKey) && ownership.mayAct(clusterKey);
  }

  synchronized void stop() {
    stopped = true;
    waiting.clear();
  }

  private synchronized int size() {
    return known.size();
  }

  private synchronized void next() {
    for (Optional<Tried> next = waiting.poll(); next.isPresent(); next = waiting.poll()) {
      Tried tried = next.get();
      if (!mayAct(tried.clusterKey)) {
        waiting.ended(tried.intent.type(), tried.clusterKey);
        forget(tried.intent.id());
        continue;
      }
      tried.reported = underWay.open(tried.clusterKey);
      tried.active = true;
      tried.attempt++;
      tried.credentialsAsOf = changes.revision();
      // On a worker: the first call of a client library loads thousands of classes (EC2: 2-4 s of
      // CPU).
      Infrastructure.getDefaultWorkerPool().execute(() -> attempt(tried));
    }
  }

  private void queue(Tried tried) {
    tried.rank = seniority.rank(tried.clusterKey);
    waiting.add(tried.intent.type(), tried, tried.rank);
  }

  private void attempt(Tried tried) {
    boolean writes =
        find(tried.intent.type())
            .filter(handler -> handler.writesOutside(tried.intent))
            .isPresent();
    if (gates.isEmpty() || !writes) {
      attempt(tried, Verdict.PERMITTED);
      return;
    }
    CompletableFuture<Void> reported = tried.reported;
    gates
        .getFirst()
        .check(tried.clusterKey, false)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .subscribe()
        .with(verdict -> {
          if (verdict == Verdict.WAIT || !isWanted(tried)) {
            postpone(tried);
            reported.complete(null);
          } else {
            attempt(tried, verdict);
          }
        });
  }

  /** The gate's answer may take seconds. */
  private synchronized boolean isWanted(Tried tried) {
    return !tried.forgotten && !stopped && mayAct(tried.clusterKey);
  }

  /** Nothing was tried, so the planner hears nothing. */
  private synchronized void postpone(Tried tried) {
    tried.attempt--;
    if (freed(tried) && !stopped) {
      OperationFailure waits = awaitingGate();
      tried.problem = new Problem(waits.reason(), waits.getMessage());
      tried.timer = vertx.setTimer(GATE_PAUSE.toMillis(), _ -> again(tried));
    }
  }

  private static OperationFailure awaitingGate() {
    return OperationFailure.throttled(
        "AwaitingManagerCheck",
        "Waiting to confirm that no other management plane manages this cluster",
        GATE_PAUSE);
  }

  private Uni<Void> recheck(ClusterKey clusterKey) {
    return Uni.createFrom()
        .deferred(() -> gates.getFirst().check(clusterKey, true))
        .chain(verdict ->
            verdict == Verdict.WAIT
                ? Uni.createFrom().failure(awaitingGate())
                : Uni.createFrom().voidItem());
  }

  private void attempt(Tried tried, Verdict verdict) {
    OperationTry attempt =
        new OperationTry(
            tried.clusterKey,
            tried.intent,
            tried.attempt,
            verdict == Verdict.UNVERIFIED
                ? Optional.of(recheck(tried.clusterKey))
                : Optional.empty());
    Uni<OperationResult> run;
    try {
      OperationHandler handler = handler(tried.intent.type());
      run = ownership.held().chain(() -> handler.run(attempt));
    } catch (RuntimeException e) {
      run = Uni.createFrom().failure(e);
    }
    CompletableFuture<Void> reported = tried.reported;
    CallNotes notes = new CallNotes();
    Traces.get()
        .operation(tried.clusterKey, tried.intent.type(), tried.attempt, run)
        .onItemOrFailure()
        .invoke((result, failure) -> {
          keep(tried, notes, failure);
          if (failure == null) {
            succeeded(tried, result);
          } else {
            failed(tried, failure);
          }
        })
        .subscribe()
        .with(
            tried.rank.mark(notes.context()),
            _ -> reported.complete(null),
            _ -> reported.complete(null));
  }

  private void keep(Tried tried, CallNotes notes, Throwable failure) {
    boolean terminal =
        failure instanceof OperationFailure known && known.kind() == OperationFailure.Kind.TERMINAL;
    notes
        .calls(failure != null)
        .forEach(call -> failedCalls.record(tried.clusterKey, call, terminal));
    synchronized (this) {
      tried.ended = terminal || failure == null;
    }
  }

  private OperationHandler handler(String type) {
    return find(type)
        .orElseThrow(() ->
            OperationFailure.terminal(
                "UnknownOperation", "this version cannot run operations of type " + type));
  }

  private int atOnceOf(String type) {
    return find(type).map(OperationHandler::atOnce).orElse(Integer.MAX_VALUE);
  }

  private Optional<OperationHandler> find(String type) {
    OperationHandler exact = handlers.get(type);
    int colon = type.indexOf(':');
    return Optional.ofNullable(
        exact == null && colon > 0 ? handlers.get(type.substring(0, colon)) : exact);
  }

  private void succeeded(Tried tried, OperationResult result) {
    if (!freed(tried)) {
      return;
    }
    tried.outcomes.ended(
        tried.clusterKey, state(tried, Phase.SUCCEEDED, null, null, result.result()), result);
  }

  private void failed(Tried tried, Throwable failure) {
    if (!freed(tried)) {
      return;
    }
    Problem problem = problem(tried.intent.type(), failure);
    String progress = OperationFailure.findProgress(failure).orElse(null);
    if (failure instanceof OperationFailure known
        && known.kind() == OperationFailure.Kind.TERMINAL) {
      tried.outcomes.ended(
          tried.clusterKey,
          state(tried, Phase.FAILED, problem, null, progress),
          OperationResult.done());
      return;
    }
    Duration delay = tried.backoff.after(failure);
    LOG.debugf(
        "operation %s of %s failed on attempt %d: %s: %s",
        tried.intent.type(), tried.clusterKey, tried.attempt, problem.reason(), problem.message());
    Instant retryAt = clock.instant().plus(delay);
    // Reported before the next try can end. If the failure arrived after the success of that try,
    // the planner would wait for ever.
    tried.outcomes.ended(
        tried.clusterKey,
        state(tried, Phase.RETRYING, problem, retryAt, progress),
        OperationResult.done());
    synchronized (this) {
      tried.problem = problem;
      if (!tried.forgotten && !stopped) {
        Optional<String> awaited = OperationFailure.findAwaited(failure);
        awaited.ifPresent(source -> awaiting.put(tried, source));
        boolean changed =
            awaited.filter(source -> changes.isOutdated(source, tried.credentialsAsOf)).isPresent();
        tried.timer =
            vertx.setTimer(changed ? 1 : Math.max(1, delay.toMillis()), _ -> again(tried));
      }
    }
  }

  /** Ends the pauses that wait for this Secret or identity. */
  private synchronized void wake(String changed) {
    awaiting.forEach((tried, source) -> {
      if (CredentialChanges.concerns(changed, source) && vertx.cancelTimer(tried.timer)) {
        tried.timer = vertx.setTimer(1, _ -> again(tried));
      }
    });
  }

  private synchronized void again(Tried tried) {
    awaiting.remove(tried);
    tried.timer = -1;
    if (!tried.forgotten && !stopped) {
      queue(tried);
      next();
    }
  }

  private synchronized boolean freed(Tried tried) {
    if (tried.active) {
      tried.active = false;
      waiting.ended(tried.intent.type(), tried.clusterKey);
    }
    next();
    return !tried.forgotten;
  }

  private static Problem problem(String type, Throwable failure) {
    if (failure instanceof OperationFailure known) {
      // A handler may pass on the message of a library, which names the class of its cause.
      String message = PlainWords.withoutClasses(String.valueOf(known.getMessage()));
      return new Problem(known.reason(), TextRedaction.redact(message), known.code());
    }
    return new Problem(
        "InternalError", ProductFault.report("run the operation " + type, failure, LOG::warn));
  }

  private static OperationState state(
      Tried tried, Phase phase, Problem problem, Instant retryAt, String result) {
    return new OperationState(
        tried.intent,
        phase,
        tried.attempt,
        Optional.ofNullable(problem),
        Optional.ofNullable(retryAt),
        Optional.ofNullable(result));
  }
}
