package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.leadership.PartitionLocks;
import io.clusterapi.loop.leadership.SharedStatus;
import io.clusterapi.loop.messaging.ReplicaConsumer;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalStart;
import io.clusterapi.loop.persistence.Migration;
import io.clusterapi.loop.plan.ClusterKey;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jboss.logging.Logger;

/**
 * This process as one of several active replicas (ADR 0051). It follows the journal, serves the
 * API, and plans the partitions that it has claimed.
 */
@ApplicationScoped
class Replica implements PartitionLocks.Work {
  private static final Logger LOG = Logger.getLogger(Replica.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Ownership ownership;
  private final Leadership leadership;
  private final PartitionLocks locks;
  private final Announcements announcements;
  private final Migration migration;
  private final Journal journal;
  private final JournalStart journalStart;
  private final Commits commits;
  private final ClusterRows rows;
  private final ClusterStates clusters;
  private final WorkQueue queue;
  private final Standstill standstill;
  private final Handover handover;
  private final ReplicaConsumer consumer;
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private final BlockingQueue<SharedStatus> statuses = new LinkedBlockingQueue<>(1);
  private final Thread thread = new Thread(this::run, "capi-replica");

  // Only the replica's thread uses these.
  private final Set<Integer> unplanned = new TreeSet<>();
  private SharedStatus aligned;

  Replica(
      Ownership ownership,
      Leadership leadership,
      PartitionLocks locks,
      Announcements announcements,
      Migration migration,
      Journal journal,
      JournalStart journalStart,
      Commits commits,
      ClusterRows rows,
      ClusterStates clusters,
      WorkQueue queue,
      Standstill standstill,
      Handover handover,
      ReplicaConsumer consumer,
      MeterRegistry metrics) {
    this.ownership = ownership;
    this.leadership = leadership;
    this.locks = locks;
    this.announcements = announcements;
    this.migration = migration;
    this.journal = journal;
    this.journalStart = journalStart;
    this.commits = commits;
    this.rows = rows;
    this.clusters = clusters;
    this.queue = queue;
    this.standstill = standstill;
    this.handover = handover;
    this.consumer = consumer;
    Gauge.builder("capi.partitions", ownership::countOpen)
        .description("Partitions whose clusters this active replica plans")
        .register(metrics);
  }

  /** Joins as soon as a leader lets the replicas work. Until then, requests go to the leader. */
  void start() {
    locks.start(this);
  }

  /** Completes when this replica serves. */
  CompletableFuture<Void> joined() {
    return joined.copy();
  }

  /** Leaves the group and frees the locks. Called after the work has stopped. Blocks. */
  void stop() {
    thread.interrupt();
    announcements.stop();
    consumer.stop();
    locks.stop();
  }

  @Override
  public void join() {
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void notice(SharedStatus status) {
    if (joined.isDone()) {
      commits.follow(status.revision());
    }
    // Only the newest counts.
    statuses.clear();
    statuses.add(status);
  }

  @Override
  public CompletionStage<Void> end(Set<Integer> partitions) {
    return CompletableFuture.runAsync(
            () -> handover.end(partitions),
            task -> {
              Thread ending = new Thread(task, "capi-handover");
              ending.setDaemon(true);
              ending.start();
            })
        .whenComplete(
            (ended, failure) -> {
              if (failure != null) {
                ownership.superseded("the hand-over of partitions failed: " + failure);
              }
            });
  }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        SharedStatus status = statuses.take();
        if (!joined.isDone()) {
          readState();
        }
        step(status);
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        // The next status follows within a second.
        LOG.warnf("this replica waits: %s", e.getMessage());
      }
    }
  }

  private void readState() {
    // The leader may run an older build, and migrations only add.
    migration.apply();
    // Before the shared objects are read: the journal brings every later change.
    long revision = journal.positions().await().atMost(PATIENCE)[0];
    journalStart.at(revision);
    standstill.restore();
    for (ClusterKey key : rows.keys().await().atMost(PATIENCE)) {
      if (key.isShared()) {
        clusters.reload(key).await().atMost(PATIENCE);
      }
    }
    queue.start();
    announcements.listen(commits::follow, locks::wake);
    ownership.serve();
    consumer.start();
    LOG.infof("this replica follows the journal from revision %d", revision);
    joined.complete(null);
  }

  private void step(SharedStatus status) {
    if (!leadership.isServing()) {
      // In the leader, the relay does it.
      journal.pack();
    }
    Set<Integer> claimed = ownership.claimed();
    Map<Integer, Long> terms = ownership.termsByPartition();
    // The former owner of a claimed partition may have told the leader that it stands still.
    if (!claimed.isEmpty() || !isAligned(status)) {
      if (!standstill.align(status.round())) {
        return;
      }
      aligned = status;
      locks.acknowledge(status.round(), terms.values());
      ownership.open(claimed);
      unplanned.addAll(claimed);
    }
    if (!unplanned.isEmpty()) {
      handover.begin(unplanned);
      unplanned.clear();
    }
  }

  private boolean isAligned(SharedStatus status) {
    return aligned != null
        && aligned.round() == status.round()
        && aligned.move().equals(status.move());
  }
}
