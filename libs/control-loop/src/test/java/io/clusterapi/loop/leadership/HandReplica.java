package io.clusterapi.loop.leadership;

import static io.clusterapi.embedded.test.Patience.PATIENCE;

import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalStart;
import io.clusterapi.loop.persistence.ReceivedStates;
import io.clusterapi.loop.persistence.ReplicaCommits;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.mutiny.sqlclient.Pool;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A replica with real locks and commits. It plans nothing: the test writes for it. */
public final class HandReplica implements Locks.Work, AutoCloseable {
  public final Leadership leadership;
  public final Ownership ownership;
  public final Locks locks;
  public final Journal journal;
  public final Commits commits;
  public final ReceivedStates states;

  /** Whether its first question got the leader's lock. */
  public final boolean ledAtOnce;

  /** Whether it has asked to end its process. */
  public final AtomicBoolean ended = new AtomicBoolean();

  /** It gives up a partition once this is complete. */
  public volatile CompletableFuture<Void> lastTry = CompletableFuture.completedFuture(null);

  /** Whether it tells the leader that it has followed a round. */
  public volatile boolean acknowledges = true;

  private final Announcements announcements;
  private volatile CompletableFuture<Void> still = new CompletableFuture<>();
  private volatile CompletableFuture<Void> resumed = new CompletableFuture<>();
  private volatile boolean pauses;

  /** An active replica. */
  public HandReplica(Database database, Pool pool) {
    this(database, pool, true);
  }

  public HandReplica(Database database, Pool pool, boolean active) {
    SecretSeal seal = new SecretSeal(Optional.empty());
    leadership = new Leadership(() -> ended.set(true));
    ownership = new Ownership(leadership, active);
    locks = new Locks(database, leadership, ownership);
    announcements = new Announcements(database, pool);
    journal = new Journal(pool, seal, 100, 1 << 20);
    ReplicaCommits statements = new ReplicaCommits(pool, journal, ownership, announcements);
    commits =
        new Commits(
            journal, seal, Clock.systemUTC(), leadership, statements, new SimpleMeterRegistry());
    states = new ReceivedStates(pool, statements, commits);
    new JournalStart(journal).at(journal.positions().await().atMost(PATIENCE)[0]);
    announcements.listen(commits::follow, locks::wake, _ -> {});
    locks.offer(this);
    ledAtOnce = locks.seek(Duration.ZERO);
  }

  public boolean hasLeaderLock() {
    return locks.leaderLock().toCompletableFuture().isDone();
  }

  /** Lets the thread that keeps the locks stand still, as in a paused process. */
  public void pause() {
    still = new CompletableFuture<>();
    resumed = new CompletableFuture<>();
    pauses = true;
    locks.wake();
    still.join();
  }

  public void resume() {
    pauses = false;
    resumed.complete(null);
  }

  @Override
  public void notice(SharedStatus status) {
    if (pauses) {
      CompletableFuture<Void> end = resumed;
      still.complete(null);
      end.join();
    }
    commits.follow(status.revision());
    Set<Integer> claimed = ownership.claimed();
    if (!claimed.isEmpty()) {
      ownership.open(claimed);
    }
    var terms = ownership.termsByPartition();
    if (acknowledges
        && terms.keySet().stream()
            .map(status.partitions()::get)
            .anyMatch(stored -> stored != null && stored.round() < status.round())) {
      locks.acknowledge(status.round(), terms.values());
    }
  }

  @Override
  public CompletionStage<Void> end(Set<Integer> partitions) {
    return lastTry.thenRun(() -> ownership.close(partitions));
  }

  @Override
  public void close() {
    resume();
    announcements.stop();
    locks.stop();
  }
}
