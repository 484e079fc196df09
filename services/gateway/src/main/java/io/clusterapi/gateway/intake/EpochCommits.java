package io.clusterapi.gateway.intake;

import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.IncomingKafkaRecord;
import io.smallrye.reactive.messaging.kafka.KafkaConnectorIncomingConfiguration;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import io.smallrye.reactive.messaging.kafka.commit.KafkaCommitHandler;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * The commit strategy {@code with-epoch}: commits each handled record with its leader epoch. By
 * that epoch, Kafka's client finds where a log was truncated, even if it has grown past its old
 * end. The connector's strategies leave it out, and the next gateway would skip submissions.
 */
@ApplicationScoped
@Identifier("with-epoch")
class EpochCommits implements KafkaCommitHandler.Factory {
  private static final Logger LOG = Logger.getLogger(EpochCommits.class);

  @Override
  public KafkaCommitHandler create(
      KafkaConnectorIncomingConfiguration channel,
      Vertx vertx,
      KafkaConsumer<?, ?> consumer,
      BiConsumer<Throwable, Boolean> reportFailure) {
    return new KafkaCommitHandler() {
      @Override
      public <K, V> Uni<Void> handle(IncomingKafkaRecord<K, V> handled) {
        commit(
            consumer,
            handled.getMetadata(IncomingKafkaRecordMetadata.class).orElseThrow().getRecord());
        return Uni.createFrom().voidItem();
      }
    };
  }

  /** After a failure, the submission comes again as a repeat. */
  private static void commit(KafkaConsumer<?, ?> consumer, ConsumerRecord<?, ?> record) {
    consumer
        .commitAsync(
            Map.of(
                new TopicPartition(record.topic(), record.partition()),
                new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "")))
        .subscribe()
        .with(
            _ -> {},
            failure -> LOG.debugf("an offset was not committed: %s", failure.getMessage()));
  }
}
