package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import io.quarkus.runtime.Quarkus;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Whether this process leads. Of all processes of a service, the one that holds a lock in
 * PostgreSQL plans, commits and acts on the outside; the others wait for the lock.
 *
 * <p>Each leader has a higher term than the one before, and every commit checks the term. So a
 * process that was cut off or stood still commits nothing after another one has taken over.
 */
@ApplicationScoped
public class Leadership {
  private static final Logger LOG = Logger.getLogger(Leadership.class);

  /** How often a process that waits asks for the lock. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(500);

  /** How often the leader tells the server that it is there. */
  private static final Duration KEEP = Duration.ofSeconds(1);

  /**
   * After an outage of the database nobody has the lock. A process that waited lets the former
   * leader go first: it can go on without reading its state again.
   */
  private static final Duration LEADER_FIRST = Duration.ofSeconds(2);

  private final Database database;
  private final OwnAddress address;
  private final Runnable end;
  private final LockSession session;
  private final CompletableFuture<Void> taken = new CompletableFuture<>();
  private final Permit permit = new Permit();
  private final AtomicBoolean superseded = new AtomicBoolean();
  private volatile Thread thread;
  private volatile long term;
  private volatile boolean serving;
  private volatile boolean ended;
  private volatile boolean leaving;

  /** Null while the database answers. */
  private volatile Long awaySince;

  @Inject
  public Leadership(Database database, OwnAddress address) {
    this(database, address, () -> Quarkus.asyncExit(1));
  }

  /**
   * @param end ends this process
   */
  Leadership(Database database, OwnAddress address, Runnable end) {
    this.database = database;
    this.address = address;
    this.end = end;
    this.session = new LockSession(database);
  }

  /** Another process leads. This one ends, since what it knows of its clusters is out of date. */
  public static final class Superseded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Superseded() {
      super("another process of this service leads");
    }
  }

  /**
   * Begins to ask for the lock, for as long as this process runs. Blocking.
   *
   * @param patience how long to wait when another process has it, which may be about to end
   * @return whether this process has it
   */
  public boolean seek(Duration patience) {
    thread = new Thread(this::run, "capi-leadership");
    thread.setDaemon(true);
    thread.start();
    try {
      taken.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Calls on a worker once this process has the lock. */
  public void onceTaken(Runnable successor) {
    taken.thenRunAsync(successor, Infrastructure.getDefaultWorkerPool());
  }

  /**
   * Begins the term of this process. From here on, no other one can commit. Blocking.
   *
   * @return false when the tables do not exist yet
   * @throws SQLException when the lock was lost or the database does not answer
   */
  public boolean raise() throws SQLException {
    synchronized (session) {
      long raised = session.raise(address.url());
      if (raised > 0) {
        term = raised;
      }
      return raised > 0;
    }
  }

  /**
   * Lets the active replicas of this service work, or ends their work and waits until they have
   * stopped. Called after {@link #raise}, when the tables are complete. Blocking.
   */
  public void share(boolean withReplicas) throws SQLException {
    if (withReplicas) {
      session.openEpoch(term);
      return;
    }
    if (!session.closeEpoch(term)) {
      LOG.info("active replicas of this service still work; this process waits until they stop");
      while (!session.closeEpoch(term)) {
        LockSupport.parkNanos(ASK_AGAIN.toNanos());
      }
    }
  }

  /** Whether the tables have another term than this process. Blocking. */
  private boolean hasLostTerm() throws SQLException {
    synchronized (session) {
      return term > 0 && session.term() != term;
    }
  }

  /** How long the database has not answered; zero while it does. */
  public Duration outage() {
    Long since = awaySince;
    return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
  }

  /** The term of this process; 0 before it leads. */
  public long term() {
    return term;
  }

  /** Whether this process answers requests from its own state. */
  public boolean isServing() {
    return serving;
  }

  /** This process has read its state. */
  public void serve() {
    serving = true;
  }

  /** Whether this process may act: no other one can have the lock. */
  public boolean isHeld() {
    return permit.isValid();
  }

  /**
   * Completes when this process may act. That is at once, unless the connection to the lock is
   * lost.
   */
  public Uni<Void> held() {
    return permit.await();
  }

  /** Called when the tables show a newer term. Ends this process, and answers what to fail with. */
  public RuntimeException superseded() {
    return superseded(
        "another process of this service took over from this one (term %d), which was cut off from the database"
            .formatted(term));
  }

  RuntimeException superseded(String reason) {
    permit.withdraw();
    serving = false;
    if (!ended && superseded.compareAndSet(false, true)) {
      LOG.errorf("%s; this one ends, and waits for its turn once it is started again", reason);
      end.run();
    }
    return new Superseded();
  }

  /** This process is about to end, so it takes over from nobody. */
  public void stopSeeking() {
    leaving = true;
  }

  /** Stops answering from the own state. */
  public void stopServing() {
    serving = false;
  }

  /** Frees the lock. The next process leads at once. */
  public void release() {
    ended = true;
    permit.withdraw();
    session.close();
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!ended) {
      try {
        session.open();
        if (awaySince != null) {
          awaySince = null;
          LOG.info("the database answers again");
          if (term == 0) {
            LockSupport.parkNanos(LEADER_FIRST.toNanos());
          }
        }
        long asked = System.nanoTime();
        boolean has = (!leaving || taken.isDone()) && session.ask();
        if (hasLostTerm()) {
          superseded();
          session.close();
          return;
        }
        if (has && !ended && !superseded.get()) {
          permit.grant(asked);
          taken.complete(null);
        }
      } catch (SQLException e) {
        permit.withdraw();
        if (awaySince == null && !ended) {
          awaySince = System.nanoTime();
          database.closeIdleConnections();
          LOG.warnf(
              "the database does not answer or takes no writes, so this process waits: %s",
              e.getMessage());
        }
      }
      LockSupport.parkNanos((permit.isValid() ? KEEP : ASK_AGAIN).toNanos());
    }
    session.close();
  }
}
