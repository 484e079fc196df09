package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Keeps the locks of this replica equal to the partitions that {@link Ownership} wants. A lock is
 * freed only after the work on its partition has ended. A replica that finds one of its terms
 * raised ends, as a leader does.
 */
@Singleton
public class PartitionLocks {
  private static final Logger LOG = Logger.getLogger(PartitionLocks.class);
  private static final Duration KEEP = Duration.ofSeconds(1);

  /** How often a replica asks for an epoch or a lock. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(200);

  /** After an outage of the database nobody has a lock. The former owners go first. */
  private static final Duration OWNERS_FIRST = Duration.ofSeconds(2);

  /** The work on the partitions. No method may block. */
  public interface Work {
    /** Called once, when the replicas of this service may work. */
    void join();

    /** Called at least each second while the database answers. */
    void notice(SharedStatus status);

    /** Completes when nothing of these partitions is planned or tried here. */
    CompletionStage<Void> end(Set<Integer> partitions);
  }

  private record Acknowledgement(long round, Collection<Long> terms) {}

  private final Ownership ownership;
  private final PartitionSession session;
  private final Semaphore wakes = new Semaphore(0);
  private final Queue<Integer> idle = new ConcurrentLinkedQueue<>();
  private final Queue<Acknowledgement> acknowledgements = new ConcurrentLinkedQueue<>();
  private final Set<Integer> ending = new HashSet<>();
  private long claimsFrom = System.nanoTime();
  private volatile boolean stopped;

  public PartitionLocks(Database database, Ownership ownership) {
    this.ownership = ownership;
    this.session = new PartitionSession(database);
  }

  public void start(Work work) {
    Thread thread = new Thread(() -> run(work), "capi-partitions");
    thread.setDaemon(true);
    thread.start();
  }

  /** Reads the shared rows at once. */
  public void wake() {
    wakes.release();
  }

  /** Tells the leader that the partitions with these terms have caught up with a round. */
  public void acknowledge(long round, Collection<Long> terms) {
    acknowledgements.add(new Acknowledgement(round, terms));
    wake();
  }

  /** Stops all acts, and frees the locks. */
  public void stop() {
    stopped = true;
    ownership.end();
    session.close();
    wake();
  }

  private void run(Work work) {
    while (!stopped) {
      boolean settled = false;
      try {
        settled = step(work);
      } catch (SQLException e) {
        // The leadership's session reports the outage.
        LOG.debugf("the locks of the partitions are lost for now: %s", e.getMessage());
        ownership.doubt();
        session.close();
        claimsFrom = System.nanoTime() + OWNERS_FIRST.toNanos();
      }
      try {
        if (wakes.tryAcquire((settled ? KEEP : ASK_AGAIN).toMillis(), TimeUnit.MILLISECONDS)) {
          wakes.drainPermits();
        }
      } catch (InterruptedException e) {
        stop();
      }
    }
    session.close();
  }

  /** Answers whether this replica waits for nothing. */
  private boolean step(Work work) throws SQLException {
    long asked = System.nanoTime();
    session.open();
    if (ownership.epoch() == 0) {
      long epoch = session.epoch();
      if (epoch == 0) {
        return false;
      }
      ownership.join(epoch, this::wake);
      work.join();
    }
    release(work);
    for (var next = acknowledgements.peek(); next != null; next = acknowledgements.peek()) {
      session.acknowledge(next.round(), next.terms());
      acknowledgements.remove();
    }
    Map<Integer, Long> terms = ownership.termsByPartition();
    // Before the terms are read: under the locks, nobody raises them.
    boolean locked = session.lockAgain(terms.keySet());
    SharedStatus status = session.read();
    if (!keepsTerms(status, terms)) {
      // The locks stay until this process has stopped its work.
      return true;
    }
    if (!locked) {
      return false;
    }
    ownership.confirm(asked, findAsked(status));
    claim();
    work.notice(status);
    return ownership.missing().isEmpty();
  }

  private boolean keepsTerms(SharedStatus status, Map<Integer, Long> terms) {
    if (status.epoch() != ownership.epoch()) {
      ownership.superseded("a process without capi.replicas.active took over from this replica");
      return false;
    }
    for (Map.Entry<Integer, Long> own : terms.entrySet()) {
      SharedStatus.Partition stored = status.partitions().get(own.getKey());
      if (stored == null || stored.term() != own.getValue()) {
        ownership.superseded(
            "another replica took partition %d from this one, which was cut off from the database"
                .formatted(own.getKey()));
        return false;
      }
    }
    return true;
  }

  private static Set<Integer> findAsked(SharedStatus status) {
    return status.partitions().keySet().stream()
        .filter(number -> status.partitions().get(number).asked())
        .collect(Collectors.toSet());
  }

  private void claim() throws SQLException {
    if (System.nanoTime() - claimsFrom < 0) {
      return;
    }
    for (int number : ownership.missing()) {
      long term = session.claim(ownership.epoch(), number, ownership.partitions());
      if (term > 0) {
        ownership.claim(number, term);
      }
    }
  }

  private void release(Work work) throws SQLException {
    Set<Integer> draining = ownership.in(Ownership.Phase.DRAINING);
    draining.removeAll(ending);
    if (!draining.isEmpty()) {
      ending.addAll(draining);
      work.end(draining)
          .thenRun(
              () -> {
                idle.addAll(draining);
                wake();
              });
    }
    for (Integer number = idle.poll(); number != null; number = idle.poll()) {
      ownership.drop(number);
      ending.remove(number);
      session.unlock(number);
    }
  }
}
