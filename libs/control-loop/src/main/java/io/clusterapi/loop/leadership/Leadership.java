package io.clusterapi.loop.leadership;

import io.clusterapi.failure.HealthIndicator;
import io.quarkus.runtime.Quarkus;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Whether this process leads, and whether it may act. {@link Locks} keeps both up to date. Each
 * leader has a higher term than the one before, and its writes show that term to the database.
 */
@ApplicationScoped
public class Leadership implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(Leadership.class);

  private static final Duration SHORT_OUTAGE = Duration.ofSeconds(10);

  private final Runnable exit;
  private final LockLease lease = new LockLease();
  private volatile long term;
  private volatile boolean serving;
  private volatile boolean ended;
  private volatile boolean overloaded;

  /** Null while the database answers. */
  private volatile Long awaySince;

  public Leadership() {
    this(() -> Quarkus.asyncExit(1));
  }

  Leadership(Runnable exit) {
    this.exit = exit;
  }

  /** Another process took over. This one ends, since what it knows is out of date. */
  public static final class Superseded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Superseded() {
      super("another process of this service is the leader");
    }
  }

  /** The term of this process; 0 before it leads. */
  public long term() {
    return term;
  }

  /** Whether this process does the leader's work. */
  public boolean isServing() {
    return serving && !ended;
  }

  public void setServing(boolean serving) {
    this.serving = serving;
  }

  /** Whether this process may act: no other one can have its locks. */
  public boolean isHeld() {
    return lease.isValid();
  }

  /** Completes when this process may act. That is at once, unless its session is lost. */
  public Uni<Void> held() {
    return lease.await();
  }

  /** Whether this process was often or long held up of late; see {@link Strain}. */
  public boolean isOverloaded() {
    return overloaded;
  }

  void setOverloaded(boolean overloaded) {
    this.overloaded = overloaded;
  }

  /** How long the database has not answered; zero while it does. */
  public Duration outage() {
    Long since = awaySince;
    return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
  }

  @Override
  public Optional<Trouble> trouble() {
    return outage().compareTo(SHORT_OUTAGE) > 0
        ? Optional.of(
            new Trouble(
                "database",
                "The database does not answer, so the service cannot make changes. Check that the"
                    + " primary in capi.postgres.url is running and accepts writes."))
        : Optional.empty();
  }

  /** Called when the tables show a newer term. Ends this process, and answers what to fail with. */
  public RuntimeException superseded() {
    return superseded(
        ("another process of this service took over as leader (term %d) while this process was"
                + " disconnected from the database")
            .formatted(term));
  }

  RuntimeException superseded(String reason) {
    if (end()) {
      LOG.errorf("%s; this process is exiting, and will be on standby after a restart", reason);
      exit.run();
    }
    return new Superseded();
  }

  /** Ends this process, because its server no longer belongs to the installation. */
  void removed(String server) {
    if (end()) {
      LOG.errorf(
          "the server %s was removed from the installation; this process is exiting", server);
      exit.run();
    }
  }

  /** Stops all acts for good. Answers whether this is the first call. */
  synchronized boolean end() {
    boolean first = !ended;
    ended = true;
    lease.withdraw();
    return first;
  }

  boolean hasEnded() {
    return ended;
  }

  void begin(long raised) {
    term = raised;
  }

  /**
   * The database has confirmed all locks and terms of this process.
   *
   * @param asked when the question was sent, by {@link System#nanoTime}
   */
  synchronized void confirm(long asked) {
    if (!ended) {
      lease.grant(asked);
    }
  }

  /** How long ago the last confirmation ran out; negative while it stands. */
  Duration overdue() {
    return lease.overdue();
  }

  /** Answers whether this begins an outage. */
  boolean loseDatabase() {
    lease.withdraw();
    boolean begins = awaySince == null && !ended;
    if (begins) {
      awaySince = System.nanoTime();
    }
    return begins;
  }

  /** Answers whether this ends an outage. */
  boolean findDatabase() {
    boolean ends = awaySince != null;
    awaySince = null;
    return ends;
  }
}
