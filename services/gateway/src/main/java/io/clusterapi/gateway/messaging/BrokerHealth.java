package io.clusterapi.gateway.messaging;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.http.ChannelAccess;
import io.clusterapi.schemas.kafka.BrokerAnswers;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;

/** Makes the gateway unhealthy while Kafka does not answer its consumers. */
@Singleton
class BrokerHealth implements HealthIndicator {
  private static final Duration ROUND = Duration.ofSeconds(2);

  /** The restart of a broker takes fewer rounds. */
  private static final int ROUNDS_UNTIL_TROUBLE = 15;

  private final BrokerAnswers answers = new BrokerAnswers();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicInteger silentRounds = new AtomicInteger();
  private final ChannelAccess access;

  BrokerHealth(ChannelAccess access) {
    this.access = access;
  }

  /** The connector announces each consumer that it makes. */
  void follow(@Observes Consumer<?, ?> consumer, Vertx vertx) {
    answers.follow(consumer);
    if (started.compareAndSet(false, true)) {
      vertx.setPeriodic(
          ROUND.toMillis(),
          _ -> silentRounds.set(answers.haveGrown() ? 0 : silentRounds.get() + 1));
    }
  }

  @Override
  public Optional<Trouble> trouble() {
    // A consumer without its ACL pauses between its tries.
    return silentRounds.get() < ROUNDS_UNTIL_TROUBLE || access.trouble().isPresent()
        ? Optional.empty()
        : Optional.of(
            new Trouble(
                "kafka",
                "Kafka does not answer, so the gateway cannot read the manifest topic and"
                    + " loses audit events. Check that the brokers in"
                    + " capi.kafka.bootstrap-servers are running."));
  }
}
