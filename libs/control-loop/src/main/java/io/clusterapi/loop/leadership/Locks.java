package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Keeps the locks of this process in PostgreSQL: it seeks the leader's lock, and claims the
 * partitions that {@link Ownership} wants. A partition's lock is freed only after its work has
 * ended. A process that finds one of its terms raised ends.
 */
@Singleton
public class Locks {
  private static final Logger LOG = Logger.getLogger(Locks.class);

  /** How often a process at rest sends a statement. Its {@link LockLease} outlasts two of them. */
  private static final Duration KEEP = Duration.ofSeconds(2);

  /** How often a process asks for a lock that another one is about to free. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(200);

  /** How often a process looks whether its session has ended, and tries to open another. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  /** After an outage nobody has a lock. The former holders go first: they have their state. */
  private static final Duration HOLDERS_FIRST = Duration.ofSeconds(2);

  /** On a busy machine, a thread may wake this late without an overload. */
  private static final Duration USUAL_LATENESS = Duration.ofMillis(20);

  /** The statements of a step may take this long with a distant database. */
  private static final Duration USUAL_STEP = Duration.ofMillis(200);

  /** The work on the partitions. No method may block. */
  public interface Work {
    /** Called after each confirmation of the locks. */
    void notice(SharedStatus status);

    /** Completes when nothing of these partitions is planned or tried here. */
    CompletionStage<Void> end(Set<Integer> partitions);
  }

  private record Acknowledgement(long round, Collection<Long> terms) {}

  private final Database database;
  private final Leadership leadership;
  private final Ownership ownership;
  private final LockSession session;
  private final Strain strain = new Strain();
  private final Semaphore wakes = new Semaphore(0);
  private final Queue<Integer> idle = new ConcurrentLinkedQueue<>();
  private final Queue<Acknowledgement> acknowledgements = new ConcurrentLinkedQueue<>();
  private final Set<Integer> ending = new HashSet<>();
  private long newLocksFrom = System.nanoTime();
  private volatile CompletableFuture<Void> leaderLock = new CompletableFuture<>();
  private volatile Work work;
  private volatile boolean inOffice;
  private volatile boolean leaving;
  private volatile boolean stopped;

  public Locks(Database database, Leadership leadership, Ownership ownership) {
    this.database = database;
    this.leadership = leadership;
    this.ownership = ownership;
    this.session = new LockSession(database);
  }

  /**
   * Begins to ask for the leader's lock, for as long as this process runs. Blocks until the
   * database has answered or failed once, so a slow start does not look like a taken lock.
   *
   * @param patience how long to wait when another process has it, which may be about to end
   * @return whether this process has it
   */
  public boolean seek(Duration patience) {
    askFirst(patience);
    boolean leads = leaderLock.isDone();
    Thread thread = new Thread(this::run, "capi-locks");
    thread.setDaemon(true);
    thread.start();
    return leads;
  }

  private synchronized void askFirst(Duration patience) {
    try {
      session.open();
      if (!stopIfRemoved()) {
        standBy(patience);
      }
    } catch (SQLException e) {
      loseSession(e);
    }
  }

  /** Completes when this process has the leader's lock. */
  public CompletionStage<Void> leaderLock() {
    return leaderLock.minimalCompletionStage();
  }

  /**
   * Begins the term of this process. From here on, no former leader can write. Blocking.
   *
   * @return false when the tables do not exist yet
   * @throws SQLException when the lock was lost or the database does not answer
   */
  public synchronized boolean raise() throws SQLException {
    leadership.begin(session.raise());
    return leadership.term() > 0;
  }

  /**
   * Lets the active replicas work, or makes this process the sole owner once all former owners have
   * stopped. Called after {@link #raise}, when the tables are complete. Blocking.
   */
  public void takeOffice() throws SQLException {
    if (!setEpoch()) {
      LOG.info("other processes of this service are still active; waiting for them to stop");
      while (!setEpoch()) {
        LockSupport.parkNanos(ASK_AGAIN.toNanos());
      }
    }
    inOffice = true;
    wake();
  }

  /** Whether {@link #takeOffice} has returned. */
  public boolean isInOffice() {
    return inOffice;
  }

  /** From here on this process claims partitions, as soon as the leader lets it. */
  public void offer(Work offered) {
    work = offered;
    wake();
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

  /**
   * Called at SIGTERM. This process takes over from nobody any more. A takeover that is under way
   * would end with the process, so the next one gets the lock at once.
   */
  void beginToStop(@Observes ShutdownDelayInitiatedEvent event) {
    leaving = true;
    if (!ownership.isServing()) {
      stop();
    }
  }

  /** Stops all acts, and frees the locks. */
  public void stop() {
    stopped = true;
    leadership.end();
    session.close();
    wake();
  }

  private synchronized boolean setEpoch() throws SQLException {
    if (!ownership.isDivided()) {
      return session.closeEpoch(leadership.term());
    }
    session.openEpoch(leadership.term());
    return true;
  }

  private void run() {
    while (!stopped) {
      try {
        long began = System.nanoTime();
        pauseUntil(began + step().toNanos());
      } catch (SQLException e) {
        loseSession(e);
        LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      } catch (InterruptedException _) {
        stop();
      }
    }
    session.close();
  }

  /**
   * The server counts the silence by its clock. So the time of the last step and of each delay is
   * part of the pause, and the next statement is not late by their sum.
   */
  private void pauseUntil(long end) throws SQLException, InterruptedException {
    for (long now = System.nanoTime(); end - now > 0; now = System.nanoTime()) {
      long look = Math.min(end - now, LOOK_AGAIN.toNanos());
      boolean woken = wakes.tryAcquire(look, TimeUnit.NANOSECONDS);
      boolean changed = noteDelay(now, USUAL_LATENESS.plusNanos(look));
      if (woken || changed) {
        wakes.drainPermits();
        return;
      }
      session.requireOpen();
    }
  }

  /** Answers whether an overload begins or ends. The delays of a start are none. */
  private boolean noteDelay(long since, Duration usual) {
    long now = System.nanoTime();
    strain.note(
        ownership.isServing() ? Duration.ofNanos(now - since).minus(usual) : Duration.ZERO, now);
    if (strain.isOverloaded() == leadership.isOverloaded()) {
      return false;
    }
    leadership.setOverloaded(strain.isOverloaded());
    LOG.infof(
        "this process is %s, so its database locks now expire if it does not contact the database for %d s",
        strain.isOverloaded() ? "overloaded (low on CPU or heap)" : "no longer overloaded",
        silence().toSeconds());
    return true;
  }

  private Duration silence() {
    return strain.isOverloaded() ? LockSession.SILENCE_IN_OVERLOAD : LockSession.SILENCE;
  }

  private void loseSession(SQLException failure) {
    boolean begins = leadership.loseDatabase();
    session.close();
    if (leaderLock.isDone()) {
      leaderLock = new CompletableFuture<>();
    }
    if (begins) {
      database.closeIdleConnections();
      LOG.warnf(
          "waiting for the database, which does not answer or does not accept writes: %s",
          failure.getMessage());
    }
  }

  /** Answers how long to pause. */
  private synchronized Duration step() throws SQLException {
    session.open();
    session.tolerate(silence());
    if (stopIfRemoved()) {
      return Duration.ZERO;
    }
    if (leadership.findDatabase()) {
      LOG.info("the database answers again");
      newLocksFrom = System.nanoTime() + HOLDERS_FIRST.toNanos();
    }
    return ownership.hasJoined() || join() ? keepPartitions() : standBy(KEEP);
  }

  /** A server that was cut off may have been removed meanwhile. Returns whether it was. */
  private boolean stopIfRemoved() throws SQLException {
    Optional<String> server = database.serverAddress();
    if (server.isEmpty() || !session.isRemoved(server.get())) {
      return false;
    }
    leadership.removed(server.get());
    stop();
    return true;
  }

  /** Active replicas join the epoch that the leader has opened. A sole owner is the leader. */
  private boolean join() throws SQLException {
    if (work == null) {
      return false;
    }
    long epoch = ownership.isDivided() ? session.epoch() : 0;
    if (ownership.isDivided() ? epoch > 0 : inOffice) {
      ownership.join(epoch, this::wake);
    }
    return ownership.hasJoined();
  }

  /** Waits in the server's queue for the leader's lock. The tables may not exist yet. */
  private Duration standBy(Duration wait) throws SQLException {
    if (!session.leads()) {
      if (!mayAskToLead()) {
        return LOOK_AGAIN;
      }
      session.askToLead(wait);
    }
    if (session.leads() || leadership.term() > 0) {
      keepsLead(session.term());
    }
    return session.leads() ? KEEP : Duration.ZERO;
  }

  private Duration keepPartitions() throws SQLException {
    long asked = System.nanoTime();
    release();
    for (var next = acknowledgements.peek(); next != null; next = acknowledgements.peek()) {
      session.acknowledge(next.round(), next.terms());
      acknowledgements.remove();
    }
    // The locks come before the terms are read: under the locks, nobody raises them.
    if (!session.leads() && mayAskToLead()) {
      session.askToLead(Duration.ZERO);
    }
    Map<Integer, Long> terms = ownership.termsByPartition();
    boolean locked =
        (session.leads() || leadership.term() == 0) && session.lockAgain(terms.keySet());
    SharedStatus status = session.read();
    if (!keepsLead(status.term()) || !keepsPartitions(status, terms)) {
      return KEEP;
    }
    if (!locked) {
      return ASK_AGAIN;
    }
    leadership.confirm(asked);
    ownership.dispute(status);
    claim();
    work.notice(status);
    if (noteDelay(asked, USUAL_STEP)) {
      return Duration.ZERO;
    }
    return ownership.missing().isEmpty() ? KEEP : ASK_AGAIN;
  }

  private boolean mayAskToLead() {
    return !leadership.hasEnded() && (leadership.term() > 0 || (!leaving && mayTakeNewLocks()));
  }

  private boolean mayTakeNewLocks() {
    return System.nanoTime() - newLocksFrom >= 0;
  }

  private boolean keepsLead(long storedTerm) {
    if (leadership.term() > 0 && storedTerm != leadership.term()) {
      leadership.superseded();
      stop();
      return false;
    }
    if (session.leads()) {
      leaderLock.complete(null);
    }
    return true;
  }

  /** After a loss, the locks stay until this process has stopped its work. */
  private boolean keepsPartitions(SharedStatus status, Map<Integer, Long> terms) {
    if (status.epoch() != ownership.epoch()) {
      ownership.superseded(
          "this replica was replaced by another process, which runs with capi.replicas.active turned off");
      return false;
    }
    for (Map.Entry<Integer, Long> own : terms.entrySet()) {
      SharedStatus.Partition stored = status.partitions().get(own.getKey());
      if (stored == null || stored.term() != own.getValue()) {
        ownership.superseded(
            "another replica took over partition %d while this replica was disconnected from the database"
                .formatted(own.getKey()));
        return false;
      }
    }
    return true;
  }

  private void claim() throws SQLException {
    if (!mayTakeNewLocks()) {
      return;
    }
    for (int number : ownership.missing()) {
      long term = session.claim(ownership.epoch(), number, ownership.partitions());
      if (term > 0) {
        ownership.claim(number, term);
      }
    }
  }

  private void release() throws SQLException {
    Set<Integer> draining = ownership.in(Ownership.Phase.DRAINING);
    draining.removeAll(ending);
    if (!draining.isEmpty()) {
      ending.addAll(draining);
      work.end(draining)
          .thenRun(() -> {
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
