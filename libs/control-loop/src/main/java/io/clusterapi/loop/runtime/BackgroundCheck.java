package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.ClusterRows.Survey;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.UncheckedClusters.Next;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Plans each cluster once after this process has taken it, which restores its deadlines, operations
 * and watch requests (ADR 0005). Nothing waits for that. A cluster with work or with an input is
 * planned at once. The others follow one at a time, so a change finds at most one of them ahead.
 */
@Singleton
class BackgroundCheck {
  private static final Logger LOG = Logger.getLogger(BackgroundCheck.class);

  /** A change takes several commits. The service counts as busy for this long after each. */
  private static final Duration BUSY = Duration.ofSeconds(2);

  /** In a busy service, the check rests this many times as long as its last cluster took. */
  private static final int REST_FACTOR = 4;

  /** The longest rest, and the longest wait for a cluster: one that is stuck holds up no other. */
  private static final Duration LONGEST_STEP = Duration.ofSeconds(1);

  private final ClusterRows rows;
  private final DeadlineHints hints;
  private final Seniority seniority;
  private final WorkQueue queue;
  private final UncheckedClusters unchecked;
  private final Vertx vertx;
  private final Clock clock;

  private final List<ClusterKey> hinted = new ArrayList<>();
  private boolean running;
  private volatile long busySince;

  BackgroundCheck(
      ClusterRows rows,
      DeadlineHints hints,
      Seniority seniority,
      WorkQueue queue,
      Commits commits,
      Vertx vertx,
      Clock clock,
      MeterRegistry metrics) {
    this.rows = rows;
    this.hints = hints;
    this.seniority = seniority;
    this.queue = queue;
    this.unchecked = queue.unchecked();
    this.vertx = vertx;
    this.clock = clock;
    commits.onCommit((_, _) -> busySince = System.nanoTime());
    Gauge.builder("capi.reconcile.unchecked", unchecked::count)
        .description("Clusters that this process has not reconciled since it took them over")
        .register(metrics);
  }

  /** Begins to check the clusters of these partitions. Does not wait for the database. */
  void begin(Set<Integer> partitions, Predicate<ClusterKey> own) {
    unchecked.expect(own);
    // The requests and records that waited for this process come first.
    busySince = System.nanoTime();
    rows.survey()
        .chain(stored -> hints.read().map(deadlines -> Map.entry(stored, deadlines)))
        .onFailure()
        .invoke(failure ->
            LOG.warnf("the initial check of the clusters is delayed: %s", failure.getMessage()))
        .onFailure()
        .retry()
        .withBackOff(Duration.ofMillis(300), Duration.ofSeconds(5))
        .withJitter(0)
        .indefinitely()
        .subscribe()
        .with(found -> take(partitions, own, found.getKey(), found.getValue()));
  }

  private void take(
      Set<Integer> partitions,
      Predicate<ClusterKey> own,
      List<Survey> all,
      Map<ClusterKey, Instant> deadlines) {
    List<Survey> stored = all.stream().filter(one -> own.test(one.key())).toList();
    LOG.infof(
        "this process is taking over partitions %s, which contain %d clusters",
        partitions, stored.size());
    seniority.stood(stored.stream().map(Survey::key).toList());
    unchecked.add(own, stored, deadlines).forEach(key -> queue.submit(key, new Input.Replan()));
    synchronized (this) {
      deadlines.keySet().stream().filter(own).forEach(hinted::add);
      if (running) {
        return;
      }
      running = true;
    }
    checkNext();
  }

  private void checkNext() {
    findNextOrEnd().ifPresent(this::check);
  }

  private synchronized Optional<Next> findNextOrEnd() {
    Optional<Next> next = unchecked.next(clock.instant());
    if (next.isEmpty()) {
      running = false;
      // A hint whose deadline is gone would stay for ever.
      hinted.forEach(hints::saveLater);
      hinted.clear();
      LOG.info("this process has checked all its clusters");
    }
    return next;
  }

  private void check(Next next) {
    long began = System.nanoTime();
    // As the cluster's first input, the reload plans all of it.
    CompletableFuture<Void> step = queue.reload(next.key());
    long limit = vertx.setTimer(LONGEST_STEP.toMillis(), _ -> step.complete(null));
    step.thenRun(() -> {
      vertx.cancelTimer(limit);
      long now = System.nanoTime();
      Duration rest =
          restAfter(next, Duration.ofNanos(now - began), Duration.ofNanos(now - busySince));
      vertx.setTimer(Math.max(1, rest.toMillis()), _ -> checkNext());
    });
  }

  /** How long the check rests after a cluster. */
  static Duration restAfter(Next checked, Duration took, Duration sinceCommit) {
    if (checked.pressing() || sinceCommit.compareTo(BUSY) > 0) {
      return Duration.ZERO;
    }
    Duration rest = took.multipliedBy(REST_FACTOR);
    return rest.compareTo(LONGEST_STEP) < 0 ? rest : LONGEST_STEP;
  }
}
