package io.clusterapi.loop.recovery;

import static io.clusterapi.loop.recovery.LossDetector.await;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.concurrent.OpenFutures;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.NewerRecords;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.ReplicaCommits;
import io.clusterapi.loop.persistence.recovery.DatabaseCheckRows;
import io.clusterapi.loop.persistence.recovery.DatabaseCheckRows.Stored;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.recovery.DatabaseOrder;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.model.recovery.DatabaseState.Check;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.DatabaseState.Start;
import io.clusterapi.postgres.Replication;
import io.clusterapi.schemas.Topic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;

/**
 * Notices that the database has lost commits, and holds all clusters until an operator has compared
 * them (ADR 0097). A running process remembers a newer revision than the tables have. A new leader
 * finds one in Kafka.
 */
@Singleton
public class DatabaseRecovery implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(DatabaseRecovery.class);
  private static final Duration STEP = Duration.ofMillis(500);

  /** A service or a gateway that is down must not stop the others for longer. */
  private static final Duration WAIT_FOR_OTHERS = Duration.ofSeconds(30);

  /** A shorter check is part of an ordinary failover, and no trouble. */
  private static final Duration USUAL_CHECK = Duration.ofSeconds(10);

  /** Lets the gateway hear of a hold before this process is gone. */
  private static final Duration BEFORE_EXIT = Duration.ofSeconds(1);

  private final String service;
  private final List<String> received;
  private final DatabaseCheckRows rows;
  private final Journal journal;
  private final NewerRecords newer;
  private final RecordFilter filter;
  private final HoldConditions conditions;
  private final Fence fence;
  private final Ownership ownership;
  private final ReplicaCommits commits;
  private final Semaphore wakes = new Semaphore(0);
  private final OpenFutures<Void> watchers = new OpenFutures<>();

  /** From then on the leader publishes, so its own memory tells all that Kafka could. */
  private final CompletableFuture<Void> passed = new CompletableFuture<>();

  /** Null until it is read. */
  private volatile DatabaseState state;

  private volatile long checkChangedAt = System.nanoTime();
  private volatile boolean wasCurrent;
  private volatile boolean leading;
  private volatile boolean stopped;

  DatabaseRecovery(
      ServiceDefinition definition,
      DatabaseCheckRows rows,
      Journal journal,
      NewerRecords newer,
      RecordFilter filter,
      HoldConditions conditions,
      Fence fence,
      Ownership ownership,
      ReplicaCommits commits,
      MeterRegistry metrics) {
    this.service = definition.name();
    this.received = definition.subscriptions().stream().map(Topic::name).toList();
    this.rows = rows;
    this.journal = journal;
    this.newer = newer;
    this.filter = filter;
    this.conditions = conditions;
    this.fence = fence;
    this.ownership = ownership;
    this.commits = commits;
    commits.onUnavailable(wakes::release);
    conditions.onNewCluster(wakes::release);
    Gauge.builder("capi.database.went.back", () -> isHeld() ? 1 : 0)
        .description(
            "1 while no cluster is reconciled because the database has lost committed changes")
        .register(metrics);
  }

  /** Called once, when this process knows the newest revision. */
  public void start() {
    Thread thread = new Thread(this::run, "capi-database-recovery");
    thread.setDaemon(true);
    thread.setContextClassLoader(DatabaseRecovery.class.getClassLoader());
    thread.start();
  }

  /** Called when this process has become the leader, before it writes or publishes. Blocks. */
  public void lead() {
    await(rows.open(service).chain(filter::load));
    if (await(read()).state().check() != Check.Checking) {
      passed.complete(null);
    }
    if (await(rows.replicatesAsynchronously())) {
      LOG.warn(Replication.WARNING);
    }
    leading = true;
    wakes.release();
  }

  /** Completes when the leader may publish. Its records would hide those of lost commits. */
  public CompletionStage<Void> whenChecked() {
    return passed.minimalCompletionStage();
  }

  /** Takes a revision that the tables had a moment ago. It does not block. */
  public void notice(long revision) {
    if (revision < journal.newest()) {
      wakes.release();
    }
  }

  /** Reads the stored state, and stops all clusters if it says so. Answers that. Blocks. */
  public boolean follow() {
    DatabaseState stored = await(read()).state();
    filter.follow(stored);
    // After a later failover, the database refuses the plans. A pause would plan all clusters anew.
    wasCurrent |= stored.check() == Check.Current;
    boolean holds = stored.phase() != Phase.None || !wasCurrent;
    if (holds) {
      fence.setHoldsAll(true);
    }
    return holds;
  }

  /** Follows an order of the gateway, and answers the state after it. */
  public Uni<DatabaseState> obey(DatabaseOrder order) {
    CompletableFuture<Void> change = watchers.open(null);
    return read()
        .chain(stored -> apply(order, stored, change))
        .chain(this::read)
        .map(Stored::state)
        .eventually(() -> change.complete(null));
  }

  private Uni<Void> apply(DatabaseOrder order, Stored stored, CompletableFuture<Void> change) {
    DatabaseState now = stored.state();
    return switch (order.step()) {
      case Read -> Uni.createFrom().voidItem();
      case Watch ->
          now.equals(order.seen())
              ? Uni.createFrom()
                  .completionStage(
                      change.completeOnTimeout(
                          null, DatabaseState.WATCH.toMillis(), TimeUnit.MILLISECONDS))
              : Uni.createFrom().voidItem();
      case Confirm -> rows.confirm();
      case Hold ->
          now.phase() != Phase.Held
                  && order.starts().entrySet().stream()
                      .allMatch(origin -> now.mustFollow(origin.getKey(), origin.getValue()))
              ? hold(now, order.finding(), journal.newest())
              : Uni.createFrom().voidItem();
      case Rebuild -> {
        Start own = order.starts().get(service);
        yield own == null || predatesHold(now)
            ? Uni.createFrom().voidItem()
            : rows.rebuild(order.starts(), own);
      }
      case Resume -> rows.resume();
    };
  }

  /** Tells the watchers and this bean's thread of each change. */
  private Uni<Stored> read() {
    return rows.read()
        .invoke(stored -> {
          DatabaseState before = state;
          state = stored.state();
          if (before == null || before.check() != stored.state().check()) {
            checkChangedAt = System.nanoTime();
          }
          if (!stored.state().equals(before)) {
            watchers.completeAll();
            wakes.release();
          }
        });
  }

  private Uni<Void> hold(DatabaseState before, String finding, long known) {
    return rows.hold(before, finding, known, received)
        .invoke(() -> {
          fence.setHoldsAll(true);
          LOG.error(describe(finding));
        });
  }

  /** Whether this process has objects in its memory that have other revisions in the tables. */
  private boolean predatesHold(DatabaseState stored) {
    return journal.newest() < stored.own().revision();
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
    wakes.release();
  }

  private void run() {
    try {
      boolean again = true;
      while (!stopped) {
        wakes.tryAcquire(again ? STEP.toMillis() : Long.MAX_VALUE, TimeUnit.MILLISECONDS);
        wakes.drainPermits();
        again = !stopped && tryStep();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Answers whether a further step is due without a wake. */
  private boolean tryStep() throws InterruptedException {
    try {
      return step();
    } catch (TimeoutException | RuntimeException e) {
      // Other parts of the service report an outage.
      LOG.debugf("the database cannot be checked yet: %s", PlainWords.of(e));
      Thread.sleep(STEP.toMillis());
      return true;
    }
  }

  private boolean step() throws TimeoutException, InterruptedException {
    // In this order: the tables have had every revision that this process knew before.
    long known = journal.newest();
    Stored stored = await(read());
    DatabaseState now = stored.state();
    if (predatesHold(now)) {
      exit();
    } else if (known > stored.revision()) {
      holdAfter(stored.revision(), "had already committed", known, now);
    } else if (now.check() != Check.Current && await(commits.hasLostReceivedState())) {
      await(
          hold(
                  now,
                  "the database has lost an object update that "
                      + service
                      + " had received from Kafka and stored",
                  known)
              .chain(this::read));
    } else if (leading) {
      if (now.check() == Check.Checking) {
        check(stored);
        return true;
      }
      passed.complete(null);
      if (now.phase() != Phase.None) {
        conditions.show();
      }
      if (now.check() == Check.Checked && hasLasted(WAIT_FOR_OTHERS)) {
        LOG.warn(
            "not all services have checked the database for lost changes; this service continues"
                + " without waiting for the remaining services");
        await(rows.confirm());
      }
      return now.check() == Check.Checked;
    }
    return false;
  }

  private void check(Stored stored) throws TimeoutException {
    if (!passed.isDone()) {
      if (stored.baseline().isEmpty()) {
        // The server has changed once more.
        await(rows.open(service));
        return;
      }
      DatabaseCheckRows.Baseline baseline = stored.baseline().get();
      OptionalLong found = newer.find(stored.state().own().store(), baseline);
      if (found.isPresent()) {
        holdAfter(baseline.revision(), "Kafka already has", found.getAsLong(), stored.state());
        return;
      }
    }
    await(rows.pass(stored.server()).chain(this::read));
  }

  private void holdAfter(long revision, String witness, long known, DatabaseState before) {
    String finding =
        "%s found revision %d in the database, but %s revision %d"
            .formatted(service, revision, witness, known);
    await(hold(before, finding, known).chain(this::read));
  }

  private void exit() throws InterruptedException {
    fence.setHoldsAll(true);
    Thread.sleep(BEFORE_EXIT.toMillis());
    stopped = true;
    ownership.superseded("this process must reload its state from the database");
  }

  private boolean hasLasted(Duration length) {
    return System.nanoTime() - checkChangedAt >= length.toNanos();
  }

  private boolean isHeld() {
    DatabaseState known = state;
    return known != null && known.phase() != Phase.None;
  }

  @Override
  public Optional<Trouble> trouble() {
    DatabaseState known = state;
    if (isHeld()) {
      return Optional.of(new Trouble("database-recovery", describe(known.finding())));
    }
    if (known == null || known.check() == Check.Current || !hasLasted(USUAL_CHECK)) {
      return Optional.empty();
    }
    return Optional.of(
        new Trouble(
            "database-recovery",
            "The database has restarted or failed over. No cluster is reconciled "
                + (known.check() == Check.Checking
                    ? "until Kafka confirms that no commit is lost. Check that Kafka is running."
                    : "until all services have checked the database for lost changes, which takes at most %d seconds."
                        .formatted(WAIT_FOR_OTHERS.toSeconds()))));
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  private static String describe(String finding) {
    return ("All clusters are held (not reconciled), because the database went back to an earlier"
            + " state: %s. Apply your latest manifests, then run %s.")
        .formatted(finding, DatabaseState.COMMAND);
  }
}
