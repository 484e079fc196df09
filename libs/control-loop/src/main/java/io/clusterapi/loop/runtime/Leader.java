package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.LeaderAddress;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.messaging.Consumers;
import io.clusterapi.loop.messaging.HistoryRelay;
import io.clusterapi.loop.messaging.Relay;
import io.clusterapi.loop.messaging.TopicCheck;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.seal.Resealing;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.recovery.DatabaseRecovery;
import io.clusterapi.loop.recovery.KafkaRecovery;
import io.clusterapi.model.Kinds;
import io.fabric8.kubernetes.api.model.Secret;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * The work that one replica does for all: it publishes the journal and the history, prunes the
 * journal, and answers the requests that the others forward.
 */
@Singleton
class Leader {
  private static final Logger LOG = Logger.getLogger(Leader.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration JOURNAL_KEPT = Duration.ofMinutes(15);
  private static final Duration PRUNE_EVERY = Duration.ofMinutes(5);
  private static final Duration LOOK_AT_KEYS_EVERY = Duration.ofSeconds(5);

  private final KafkaRecovery recovery;
  private final DatabaseRecovery database;
  private final ServiceDefinition definition;
  private final Leadership leadership;
  private final LeaderAddress address;
  private final Journal journal;
  private final Resealing resealing;
  private final Relay relay;
  private final TopicCheck topicCheck;
  private final HistoryRelay history;
  private final Consumers consumers;
  private final Vertx vertx;

  Leader(
      ServiceDefinition definition,
      Leadership leadership,
      LeaderAddress address,
      Journal journal,
      Resealing resealing,
      Relay relay,
      TopicCheck topicCheck,
      HistoryRelay history,
      Consumers consumers,
      Vertx vertx,
      KafkaRecovery recovery,
      DatabaseRecovery database) {
    this.database = database;
    this.recovery = recovery;
    this.definition = definition;
    this.leadership = leadership;
    this.address = address;
    this.journal = journal;
    this.resealing = resealing;
    this.relay = relay;
    this.topicCheck = topicCheck;
    this.history = history;
    this.consumers = consumers;
    this.vertx = vertx;
  }

  /** Blocks. After a failure nothing has begun, so the caller may try again. */
  void start() {
    long[] positions = journal.positions().await().atMost(PATIENCE);
    address.publish(leadership.term()).await().atMost(PATIENCE);
    relay.start(positions[1], database.whenChecked());
    topicCheck.start(leadership.term());
    history.start(positions[0]);
    vertx.setPeriodic(PRUNE_EVERY.toMillis(), _ -> prune());
    if (definition.owner() == Kinds.of(Secret.class).owner()) {
      reseal();
      vertx.setPeriodic(LOOK_AT_KEYS_EVERY.toMillis(), _ -> reseal());
    }
    leadership.setServing(true);
    consumers.lead();
    recovery.lead();
    LOG.infof("%s is up at revision %d, and is the leader", definition.name(), positions[0]);
  }

  /** Saves the positions. Called after the last commit. Blocks. */
  void stop() {
    try {
      relay.stop().await().atMost(Duration.ofSeconds(2));
    } catch (RuntimeException e) {
      // After a restart, the relay sends again what it sent since the last save. Receivers drop it.
      LOG.debugf("the relay's position was not saved: %s", e.getMessage());
    }
    history.stop();
  }

  private void prune() {
    journal
        .prune(JOURNAL_KEPT)
        .subscribe()
        .with(
            rowCount -> LOG.debugf("pruned %d journal entries", rowCount),
            failure ->
                LOG.warnf(
                    "old entries could not be removed from the change journal: %s",
                    failure.getMessage()));
  }

  private void reseal() {
    resealing
        .runIfDue()
        .subscribe()
        .with(
            _ -> {},
            failure ->
                LOG.warnf("the Secrets could not be re-encrypted: %s", failure.getMessage()));
  }
}
