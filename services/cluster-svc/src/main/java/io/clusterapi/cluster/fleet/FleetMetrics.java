package io.clusterapi.cluster.fleet;

import io.clusterapi.cluster.history.store.HistoryWatchers;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.Refusals;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.waiting.Cause;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Keeps the fleet's gauges current (ADR 0076). Only the leader counts, since it stores the history.
 * One thread reads the changed clusters in short rounds, with one connection at a time.
 */
@Singleton
class FleetMetrics {
  private static final Logger LOG = Logger.getLogger(FleetMetrics.class);

  private static final Duration PAUSE = Duration.ofSeconds(30);

  /** After this time, a round leaves the remaining clusters to the next. */
  private static final Duration ROUND = Duration.ofSeconds(3);

  private static final Duration REVIEW_EVERY = Duration.ofMinutes(5);

  private final Leadership leadership;
  private final ClusterRows rows;
  private final ResourceStore store;
  private final Pool pool;
  private final Clock clock;
  private final Fleet fleet = new Fleet();
  private final FleetGauges gauges;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(work -> {
        Thread made = new Thread(work, "fleet-metrics");
        made.setDaemon(true);
        return made;
      });
  private volatile boolean following;
  private boolean listed;

  FleetMetrics(
      Leadership leadership,
      ClusterRows rows,
      ResourceStore store,
      Pool pool,
      Clock clock,
      MeterRegistry metrics) {
    this.leadership = leadership;
    this.rows = rows;
    this.store = store;
    this.pool = pool;
    this.clock = clock;
    this.gauges = new FleetGauges(fleet, metrics);
  }

  void start(
      @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent event,
      Commits commits,
      HistoryWatchers history) {
    commits.onCommit((entries, _) -> entries.forEach(this::noteCommit));
    history.addForAll(this::noteChange);
    repeat(this::runRound, PAUSE);
    repeat(fleet::review, REVIEW_EVERY);
  }

  void stop(@Observes ShutdownEvent event) {
    thread.shutdownNow();
  }

  private void repeat(Runnable work, Duration pause) {
    var unused =
        thread.scheduleWithFixedDelay(work, pause.toSeconds(), pause.toSeconds(), TimeUnit.SECONDS);
  }

  /** Clusters also come and go while Kafka is away, and with it the history. */
  private void noteCommit(JournalEntry entry) {
    if (!entry.isResource()) {
      return;
    }
    StoredResource resource = entry.resource();
    if (resource.kind().type() == Cluster.class) {
      noteChange(new ClusterKey(resource.namespace(), resource.name()));
    } else if (KeptObjects.isShared(resource.kind())) {
      fleet.markSharedChanged();
    }
  }

  private void noteChange(ClusterKey cluster) {
    if (following) {
      fleet.markChanged(cluster);
    }
  }

  private void runRound() {
    if (!leadership.isServing() || !leadership.isHeld()) {
      gauges.hide();
      return;
    }
    try {
      listOnce();
      readQueued();
      gauges.show();
    } catch (RuntimeException e) {
      gauges.hide();
      if (!thread.isShutdown()) {
        LOG.warnf("cannot count the clusters for the metrics: %s", PlainWords.of(e));
      }
    }
  }

  private void listOnce() {
    if (!listed) {
      // Before the list, so that no change falls between the two.
      following = true;
      fleet.addStored(
          KeptObjects.await(rows.keys()).stream().filter(key -> !key.isShared()).toList());
      listed = true;
    }
  }

  /** A cluster that keeps changing does not fill the round. */
  private void readQueued() {
    long began = System.nanoTime();
    for (int left = fleet.countQueued();
        left > 0 && System.nanoTime() - began < ROUND.toNanos();
        left--) {
      fleet.takeNext().ifPresent(this::read);
    }
  }

  private void read(ClusterKey cluster) {
    try {
      fleet.put(cluster, new KeptObjects(cluster, store, pool).findAnswer(clock.instant()));
    } catch (RuntimeException e) {
      if (e instanceof KeptObjects.NoAnswer && !Refusals.isRefused(e.getCause())) {
        fleet.markChanged(cluster);
        throw e;
      }
      // One cluster must not hide the others.
      ProductFault.report("determine what the cluster " + cluster + " waits for", e, LOG::error);
      fleet.put(cluster, Optional.of(new Fleet.Answer(Cause.PlanningFails, false)));
    }
  }
}
