package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.HistoryRelay;
import io.clusterapi.loop.messaging.Relay;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalStart;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Starts and stops a service. When its process leads, it resumes the relay, loads the shared
 * clusters, and plans every cluster once as background work. Therefore deadlines, retries and
 * acknowledgements need no storage.
 */
@ApplicationScoped
class ControlLoop {
  private static final Logger LOG = Logger.getLogger(ControlLoop.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration JOURNAL_KEPT = Duration.ofMinutes(15);
  private static final long PRUNE_EVERY_MS = Duration.ofMinutes(5).toMillis();

  private final ServiceDefinition definition;
  private final Foundation foundation;
  private final Leadership leadership;
  private final Ownership ownership;
  private final Replica replica;
  private final Journal journal;
  private final JournalStart journalStart;
  private final Relay relay;
  private final HistoryRelay history;
  private final ClusterRows rows;
  private final Seniority seniority;
  private final ClusterStates clusters;
  private final WorkQueue queue;
  private final Reconciler run;
  private final OperationRunner operations;
  private final Standstill standstill;
  private final Vertx vertx;
  private volatile boolean ready;

  ControlLoop(
      ServiceDefinition definition,
      Foundation foundation,
      Leadership leadership,
      Ownership ownership,
      Replica replica,
      Journal journal,
      JournalStart journalStart,
      Relay relay,
      HistoryRelay history,
      ClusterRows rows,
      Seniority seniority,
      ClusterStates clusters,
      WorkQueue queue,
      Reconciler run,
      OperationRunner operations,
      Standstill standstill,
      Vertx vertx,
      MeterRegistry metrics) {
    this.definition = definition;
    this.foundation = foundation;
    this.leadership = leadership;
    this.ownership = ownership;
    this.replica = replica;
    this.journal = journal;
    this.journalStart = journalStart;
    this.relay = relay;
    this.history = history;
    this.rows = rows;
    this.seniority = seniority;
    this.clusters = clusters;
    this.queue = queue;
    this.run = run;
    this.operations = operations;
    this.standstill = standstill;
    this.vertx = vertx;
    Gauge.builder("capi.leading", () -> leadership.isServing() && leadership.isHeld() ? 1 : 0)
        .description(
            "1 in the process that leads its service, 0 in one that waits or is cut off from the database")
        .register(metrics);
  }

  /** Called after the channels connected. */
  void start(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent event) {
    Mapper.prepare(Kinds.ownedBy(definition.owner()).stream().map(Kind::type).toList());
    if (foundation.isReplica()) {
      replica.start();
      foundation.whenLaid(this::leadReplicas);
      if (foundation.isLaid()) {
        // Nobody else could answer the first requests.
        replica.joined().completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      }
    } else {
      if (!foundation.isLaid()) {
        warm();
      }
      foundation.whenLaid(this::lead);
    }
    ready = true;
  }

  /** Reads a little, so that a takeover finds the classes for it loaded. */
  private void warm() {
    rows.keys()
        .map(keys -> keys.stream().findFirst().orElse(new ClusterKey("", "")))
        .flatMap(key -> rows.read(key, Set.of()))
        .subscribe()
        .with(
            read -> LOG.debugf("read %s", read.key()),
            failure -> LOG.debugf("nothing to read yet: %s", failure.getMessage()));
  }

  /** Records that arrive before the end wait in the work queue. */
  private void lead() {
    long[] positions = journal.positions().await().atMost(PATIENCE);
    journalStart.at(positions[0]);
    standstill.restore();
    Set<ClusterKey> keys = rows.keys().await().atMost(PATIENCE);
    seniority.stood(keys);
    for (ClusterKey key : keys) {
      if (key.isShared()) {
        clusters.get(key).await().atMost(PATIENCE);
      }
    }
    relay.start(positions[1]);
    history.start(positions[0]);
    keys.forEach(queue::replan);
    queue.start();
    vertx.setPeriodic(PRUNE_EVERY_MS, timer -> prune());
    leadership.serve();
    LOG.infof(
        "%s is up at revision %d with %d clusters", definition.name(), positions[0], keys.size());
  }

  /** The leader of active replicas also publishes the journal, prunes it, and takes moves. */
  private void leadReplicas() {
    long[] positions = journal.positions().await().atMost(PATIENCE);
    replica
        .joined()
        .thenRun(
            () -> {
              relay.start(positions[1]);
              history.start(positions[0]);
              vertx.setPeriodic(PRUNE_EVERY_MS, timer -> prune());
              leadership.serve();
              LOG.infof("%s is up at revision %d, and leads", definition.name(), positions[0]);
            });
  }

  void stop(@Observes ShutdownEvent event) {
    ready = false;
    leadership.stopServing();
    ownership.stopServing();
    queue.stop();
    operations.stop();
    run.stop();
    if (foundation.isReplica()) {
      replica.stop();
    }
    try {
      relay.stop().await().atMost(Duration.ofSeconds(2));
    } catch (RuntimeException e) {
      // After a restart, the relay sends again what it sent since the last save. Receivers drop it.
      LOG.debugf("the relay's position was not saved: %s", e.getMessage());
    }
    history.stop();
    leadership.release();
  }

  boolean isReady() {
    return ready;
  }

  private void prune() {
    journal
        .prune(JOURNAL_KEPT)
        .subscribe()
        .with(
            rowCount -> LOG.debugf("pruned %d journal entries", rowCount),
            failure -> LOG.warnf("the journal was not pruned: %s", failure.getMessage()));
  }
}
