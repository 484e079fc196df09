package io.clusterapi.loop.messaging;

import io.clusterapi.loop.contact.Isolation;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import io.smallrye.reactive.messaging.kafka.impl.ReactiveKafkaConsumer;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.jboss.logging.Logger;

/**
 * Takes the leader's channels out of their consumer groups while it is cut off from the database.
 * It cannot learn there that another process leads. It would keep its share of the partitions, and
 * the new leader would never get their records.
 */
@Singleton
class ChannelMembership {
  private static final Logger LOG = Logger.getLogger(ChannelMembership.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final Leadership leadership;
  private final Ownership ownership;
  private final KafkaContact contact;
  private final Isolation isolation;
  private final Vertx vertx;
  private volatile boolean stopped;

  ChannelMembership(
      Leadership leadership,
      Ownership ownership,
      KafkaContact contact,
      Isolation isolation,
      Vertx vertx) {
    this.leadership = leadership;
    this.ownership = ownership;
    this.contact = contact;
    this.isolation = isolation;
    this.vertx = vertx;
  }

  /** Called once for each incoming channel. */
  void follow(KafkaConsumer<?, ?> channel) {
    contact.follow(channel.unwrap());
    isolation.start();
    AtomicBoolean away = new AtomicBoolean();
    vertx.setPeriodic(
        LOOK_EVERY.toMillis(),
        _ -> {
          if (leadership.isServing()
              && ownership.isCutOff(GroupMember.CUT_OFF)
              && away.compareAndSet(false, true)) {
            leave((ReactiveKafkaConsumer<?, ?>) channel, () -> away.set(false));
          }
        });
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
  }

  private void leave(ReactiveKafkaConsumer<?, ?> channel, Runnable back) {
    BooleanSupplier cutOff = () -> !stopped && ownership.isCutOff(Duration.ZERO);
    channel
        .runOnPollingThread(consumer -> {
          stayAway(consumer, channel.getRebalanceListener(), cutOff);
        })
        .eventually(back)
        .subscribe()
        .with(
            _ -> {},
            failure -> LOG.debugf("a channel did not leave its group: %s", failure.getMessage()));
  }

  /**
   * Holds the polling thread, since the connector's next poll would fail without a subscription.
   */
  static void stayAway(
      Consumer<?, ?> consumer, ConsumerRebalanceListener listener, BooleanSupplier cutOff) {
    Set<String> topics = Set.copyOf(consumer.subscription());
    if (topics.isEmpty()) {
      return;
    }
    try {
      consumer.unsubscribe();
      while (cutOff.getAsBoolean()) {
        LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      }
    } finally {
      consumer.subscribe(topics, listener);
    }
  }
}
