package io.clusterapi.loop.messaging;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.schemas.kafka.KafkaRefusal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Whether a relay or a consumer gets on with its work, for the service's health. */
public final class Progress {
  private static final Logger LOG = Logger.getLogger(Progress.class);

  /** A restart of a broker or a failover of the database takes less. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final String job;
  private final String work;
  private final LongSupplier nanos;

  /** Null while no work waits. */
  private Long waitingSince;

  /** Null unless a failure has ended the work. */
  private String end;

  /** Whether the last try failed for lack of an ACL. */
  private boolean denied;

  /**
   * @param job see {@link HealthIndicator.Trouble}
   * @param work what waits, as in "publish its changes to Kafka"
   */
  public Progress(String job, String work) {
    this(job, work, System::nanoTime);
  }

  Progress(String job, String work, LongSupplier nanos) {
    this.job = job;
    this.work = work;
    this.nanos = nanos;
  }

  /** Work has come. */
  synchronized void expect() {
    if (waitingSince == null) {
      waitingSince = nanos.getAsLong();
    }
  }

  /**
   * A step is done.
   *
   * @param more whether further work waits; asked here, so that no {@link #expect} is lost
   */
  synchronized void advance(Supplier<Boolean> more) {
    denied = false;
    waitingSince = more.get() ? nanos.getAsLong() : null;
  }

  /** A step has failed, and will be tried again. */
  synchronized void noteFailure(Throwable failure) {
    denied = KafkaRefusal.isDenied(failure);
  }

  /** A failure has ended the work until the process restarts. */
  void fail(Throwable failure) {
    synchronized (this) {
      if (end != null) {
        return;
      }
      end = ProductFault.cause(failure);
    }
    LOG.errorf(failure, "this process cannot %s (fault ID %s)", work, ProductFault.id(failure));
  }

  /** Follows one call of a channel's consumer. The channel ends with the first call that fails. */
  public CompletionStage<Void> follow(Supplier<CompletionStage<Void>> call) {
    expect();
    try {
      return call.get()
          .whenComplete((_, failure) -> {
            advance(() -> false);
            if (failure != null) {
              fail(failure);
            }
          });
    } catch (RuntimeException e) {
      fail(e);
      throw e;
    }
  }

  public synchronized Optional<HealthIndicator.Trouble> trouble() {
    if (end != null) {
      return Optional.of(
          new HealthIndicator.Trouble(
              job, "The service can no longer %s: %s. Restart it.".formatted(work, end)));
    }
    if (denied) {
      return Optional.of(
          new HealthIndicator.Trouble(
              job,
              "The service cannot %s, because a Kafka ACL is missing. Its log names the topic."
                  .formatted(work)));
    }
    if (waitingSince == null || nanos.getAsLong() - waitingSince <= PATIENCE.toNanos()) {
      return Optional.empty();
    }
    return Optional.of(
        new HealthIndicator.Trouble(
            job,
            "The service could not %s for more than %d s. Check that Kafka and the database are reachable."
                .formatted(work, PATIENCE.toSeconds())));
  }
}
