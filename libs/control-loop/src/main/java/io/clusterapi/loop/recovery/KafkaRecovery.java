package io.clusterapi.loop.recovery;

import static io.clusterapi.loop.recovery.LossDetector.await;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.concurrent.OpenFutures;
import io.clusterapi.loop.messaging.ConsumerRewinds;
import io.clusterapi.loop.messaging.RecordSampler;
import io.clusterapi.loop.messaging.TopicSetup;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.RepublishRows;
import io.clusterapi.loop.persistence.recovery.RecoveryRows;
import io.clusterapi.model.recovery.RecoveryState;
import io.clusterapi.model.recovery.RecoveryState.Phase;
import io.clusterapi.schemas.WrongSetting;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * This process's part in rebuilding Kafka (ADR 0083). Each replica rewinds its consumers. The
 * leader also checks for a loss and takes the {@link RecoverySteps}.
 */
@Singleton
public class KafkaRecovery implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(KafkaRecovery.class);
  private static final String JOB = "kafka-recovery";

  /** Kafka tells no idle client that a topic is gone. */
  private static final Duration CHECK_EVERY = Duration.ofMinutes(1);

  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(2);
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration PRUNE_EVERY = Duration.ofHours(1);
  private static final Duration WARN_EVERY = Duration.ofMinutes(1);

  private final RecoveryRows rows;
  private final RepublishRows sent;
  private final RecoverySteps steps;
  private final ConsumerRewinds rewinds;
  private final TopicSetup topics;
  private final Fence fence;
  private final Semaphore wakes = new Semaphore(0);
  private final AtomicBoolean started = new AtomicBoolean();
  private final OpenFutures<Void> watchers = new OpenFutures<>();

  private volatile RecoveryState state = new RecoveryState(0, Phase.Finished, "");
  private volatile boolean leading;
  private volatile boolean suspected = true;
  private volatile boolean unrepairable;
  private volatile boolean stopped;

  // Only the recovery's thread uses these.
  private long checkedAt = System.nanoTime() - CHECK_EVERY.toNanos();
  private long warnedAt = System.nanoTime() - WARN_EVERY.toNanos();
  private long prunedAt = System.nanoTime();

  KafkaRecovery(
      RecoveryRows rows,
      RepublishRows sent,
      RecoverySteps steps,
      ConsumerRewinds rewinds,
      RecordSampler sampler,
      TopicSetup topics,
      Fence fence,
      MeterRegistry metrics) {
    this.rows = rows;
    this.sent = sent;
    this.steps = steps;
    this.rewinds = rewinds;
    this.topics = topics;
    this.fence = fence;
    sampler.onSuspicion(() -> {
      if (!suspected) {
        suspected = true;
        wakes.release();
      }
    });
    Gauge.builder("capi.kafka.recovering", () -> fence.hasStaleViews() ? 1 : 0)
        .description(
            "1 while Kafka is being rebuilt from the database, and no cluster is reconciled")
        .register(metrics);
  }

  /** Called when this process leads, and its relay has started. */
  public void lead() {
    leading = true;
    wake();
  }

  /**
   * Reads the stored state, and stops all clusters if a recovery is under way. Answers that.
   * Blocks.
   */
  public boolean follow() {
    RecoveryState stored = await(rows.read());
    state = stored;
    if (stored.underWay()) {
      if (!fence.hasStaleViews()) {
        LOG.info("Kafka is being rebuilt from the database; reconciliation is paused");
      }
      fence.setStaleViews(true);
      watchers.completeAll();
      wake();
    }
    return stored.underWay();
  }

  /** Completes as soon as a recovery is under way, or else after the wait. */
  public Uni<Void> watch(Duration wait) {
    CompletableFuture<Void> watcher = watchers.open(null);
    if (fence.hasStaleViews()) {
      watcher.complete(null);
    }
    return Uni.createFrom()
        .completionStage(
            watcher.completeOnTimeout(null, wait.toMillis(), TimeUnit.MILLISECONDS).copy());
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
    wakes.release();
  }

  @Override
  public Optional<Trouble> trouble() {
    if (unrepairable) {
      return Optional.of(
          new Trouble(
              JOB,
              "The service cannot check or repair its topics in Kafka."
                  + " See the service's log for the affected topic or the missing permission, and for the fix."));
    }
    return fence.hasStaleViews()
        ? Optional.of(
            new Trouble(
                JOB,
                "Kafka is being rebuilt from the database, and no cluster is reconciled until that has finished. "
                    + describe(state)))
        : Optional.empty();
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  private static String describe(RecoveryState state) {
    return switch (state.phase()) {
      case Preparing -> "This service is repairing the topics and resetting its offsets.";
      case Republishing -> "This service is republishing its objects.";
      case CatchingUp, Finished ->
          "This service is reading the objects that the other services have published.";
      case Prepared, Republished ->
          "This service is waiting for %s. The gateway and all services must be running."
              .formatted(state.awaited().isEmpty() ? "the gateway" : state.awaited());
    };
  }

  private void wake() {
    if (started.compareAndSet(false, true)) {
      Thread thread = new Thread(this::run, "capi-kafka-recovery");
      thread.setDaemon(true);
      thread.setContextClassLoader(KafkaRecovery.class.getClassLoader());
      topics.done().thenRun(thread::start);
    }
    wakes.release();
  }

  private void run() {
    try {
      while (!stopped) {
        tryStep();
        Duration pause = fence.hasStaleViews() || (leading && suspected) ? STEP : CHECK_EVERY;
        wakes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        wakes.drainPermits();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void tryStep() throws InterruptedException {
    try {
      if (leading && hasPassed(suspected ? BETWEEN_CHECKS : CHECK_EVERY, checkedAt)) {
        check();
      }
      if (fence.hasStaleViews()) {
        state = await(rows.read());
        if (leading) {
          steps.advance(state);
        } else {
          rewinds.applyPending();
        }
      }
      unrepairable = false;
    } catch (TimeoutException | RuntimeException e) {
      suspected = true;
      unrepairable = e instanceof WrongSetting;
      // Other parts of the service report a plain outage.
      if (!stopped && (unrepairable || fence.hasStaleViews()) && hasPassed(WARN_EVERY, warnedAt)) {
        warnedAt = System.nanoTime();
        LOG.warnf(
            "the %s is blocked: %s",
            fence.hasStaleViews() ? "recovery of Kafka" : "check of the topics",
            unrepairable ? e.getMessage() : PlainWords.of(e));
      }
      LOG.debug("a step of the recovery of Kafka failed", e);
      Thread.sleep(BETWEEN_CHECKS.toMillis());
    }
  }

  private void check() throws TimeoutException, InterruptedException {
    suspected = false;
    boolean intact = steps.check();
    checkedAt = System.nanoTime();
    if (intact && !fence.hasStaleViews() && hasPassed(PRUNE_EVERY, prunedAt)) {
      await(sent.prune());
      prunedAt = System.nanoTime();
    }
  }

  private static boolean hasPassed(Duration length, long since) {
    return System.nanoTime() - since >= length.toNanos();
  }
}
