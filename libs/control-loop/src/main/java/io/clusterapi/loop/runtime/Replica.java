package io.clusterapi.loop.runtime;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.database.Outage;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.leadership.SharedStatus;
import io.clusterapi.loop.messaging.Consumers;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalStart;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.recovery.DatabaseRecovery;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.schemas.WrongSetting;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * The work of this process (ADR 0051). It follows the journal, serves the API, and plans the
 * partitions that it has claimed. A standby has not joined yet, and forwards all requests.
 */
@ApplicationScoped
class Replica implements Locks.Work {
  private static final Logger LOG = Logger.getLogger(Replica.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int READS_AT_ONCE = 4;

  private final Ownership ownership;
  private final Locks locks;
  private final Leader leader;
  private final Migration migration;
  private final Journal journal;
  private final JournalStart journalStart;
  private final Commits commits;
  private final ClusterRows rows;
  private final ClusterStates clusters;
  private final WorkQueue queue;
  private final Standstill standstill;
  private final Handover handover;
  private final Consumers consumers;
  private final FeatureLevel level;
  private final DatabaseRecovery database;
  private final CompletableFuture<Void> firstLead = new CompletableFuture<>();
  private final BlockingQueue<SharedStatus> statuses = new LinkedBlockingQueue<>(1);
  private final Thread thread = new Thread(this::run, "capi-replica");

  // Only the replica's thread uses these.
  private final Set<Integer> unplanned = new TreeSet<>();
  private SharedStatus aligned;
  private boolean following;
  private boolean serving;
  private boolean inOffice;
  private boolean leading;

  Replica(
      Ownership ownership,
      Locks locks,
      Leader leader,
      Migration migration,
      Journal journal,
      JournalStart journalStart,
      Commits commits,
      ClusterRows rows,
      ClusterStates clusters,
      WorkQueue queue,
      Standstill standstill,
      Handover handover,
      Consumers consumers,
      FeatureLevel level,
      DatabaseRecovery database) {
    this.database = database;
    this.ownership = ownership;
    this.locks = locks;
    this.leader = leader;
    this.migration = migration;
    this.journal = journal;
    this.journalStart = journalStart;
    this.commits = commits;
    this.rows = rows;
    this.clusters = clusters;
    this.queue = queue;
    this.standstill = standstill;
    this.handover = handover;
    this.consumers = consumers;
    this.level = level;
  }

  /** Joins as soon as the leader lets it. Until then, requests go to the leader. */
  void start() {
    thread.setDaemon(true);
    thread.start();
    locks.offer(this);
  }

  /** Blocks until this replica leads or the database is away. Fails if its state is unreadable. */
  void awaitLead() {
    Uni.createFrom()
        .completionStage(firstLead.completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .await()
        .indefinitely();
  }

  /** Leaves the group and frees the locks. Called after the work has stopped. Blocks. */
  void stop() {
    thread.interrupt();
    consumers.stop();
    leader.stop();
    locks.stop();
  }

  @Override
  public void notice(SharedStatus status) {
    database.notice(status.revision());
    level.notice(status.featureLevel());
    if (ownership.isServing()) {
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
        .whenComplete((_, failure) -> {
          if (failure != null) {
            ownership.superseded("the hand-over of partitions failed: " + PlainWords.of(failure));
          }
        });
  }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        step(statuses.take());
      } catch (InterruptedException _) {
        return;
      } catch (WrongSetting e) {
        firstLead.completeExceptionally(e);
        ownership.superseded(e.getMessage());
        return;
      } catch (RuntimeException e) {
        // The next status brings the next try.
        LOG.warnf("this process cannot continue yet and will retry: %s", e.getMessage());
        if (Outage.caused(e)) {
          firstLead.complete(null);
        } else {
          firstLead.completeExceptionally(e);
        }
      }
    }
  }

  private void step(SharedStatus status) {
    if (!following) {
      readState();
      database.start();
      following = true;
    }
    if (!inOffice && locks.isInOffice()) {
      database.lead();
      inOffice = true;
    }
    if (!align(status)) {
      return;
    }
    if (!unplanned.isEmpty()) {
      handover.begin(new TreeSet<>(unplanned));
      unplanned.clear();
    }
    if (!serving && ownership.isComplete()) {
      serving = true;
      ownership.setServing(true);
      consumers.start(commits, locks);
    }
    if (!leading && inOffice && ownership.isServing()) {
      leader.start();
      leading = true;
      firstLead.complete(null);
    }
    if (!leading) {
      // In the leader, the relay does it.
      journal.pack();
    }
  }

  private void readState() {
    if (!locks.isInOffice()) {
      // The leader may run an older build, and migrations only add.
      migration.apply();
    }
    // Before the shared objects are read: the journal brings every later change.
    journalStart.at(journal.positions().await().atMost(PATIENCE)[0]);
    List<ClusterKey> shared = rows.sharedKeys().await().atMost(PATIENCE);
    for (int from = 0; from < shared.size(); from += READS_AT_ONCE) {
      List<ClusterKey> some = shared.subList(from, Math.min(shared.size(), from + READS_AT_ONCE));
      Uni.join()
          .all(some.stream().map(clusters::reload).toList())
          .andFailFast()
          .await()
          .atMost(PATIENCE);
    }
    queue.start();
  }

  /** Follows the open move, and then opens the claimed partitions. False while calls hold it up. */
  private boolean align(SharedStatus status) {
    Set<Integer> claimed = ownership.claimed();
    Map<Integer, Long> terms = ownership.termsByPartition();
    // The former owner of a claimed partition may have told the leader that it stands still.
    if (!claimed.isEmpty() || !isAligned(status)) {
      if (!status.move().isEmpty() && queue.unchecked().awaitsSurvey()) {
        // The move must take along what the unchecked clusters of its namespaces have to commit.
        return false;
      }
      if (!standstill.align(status.round())) {
        return false;
      }
      aligned = status;
      locks.acknowledge(status.round(), terms.values());
      ownership.open(claimed);
      unplanned.addAll(claimed);
    }
    return true;
  }

  private boolean isAligned(SharedStatus status) {
    return aligned != null
        && aligned.round() == status.round()
        && aligned.move().equals(status.move());
  }
}
