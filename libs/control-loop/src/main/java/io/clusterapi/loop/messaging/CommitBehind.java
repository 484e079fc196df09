package io.clusterapi.loop.messaging;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.IncomingKafkaRecord;
import io.smallrye.reactive.messaging.kafka.KafkaConnectorIncomingConfiguration;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import io.smallrye.reactive.messaging.kafka.commit.KafkaCommitHandler;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * The commit strategy {@code behind}: commits the offsets of handled batches once a second.
 * Channels that use it acknowledge batches in order.
 *
 * <p>Of the connector's own strategies, {@code latest} asks the broker after every batch. {@code
 * throttled} asks for the committed offset of each new partition on the polling thread, and the
 * partition's first record waits for that.
 */
@ApplicationScoped
@Identifier("behind")
class CommitBehind implements KafkaCommitHandler.Factory {
  private static final Logger LOG = Logger.getLogger(CommitBehind.class);
  private static final long DELAY_MS = 1000;
  private static final Duration LAST_COMMIT = Duration.ofSeconds(2);

  private final ConsumerRewinds rewinds;
  private final RecordSampler sampler;
  private final ChannelMembership membership;
  private final KafkaPrefix prefix;

  CommitBehind(
      ChannelMembership membership,
      RecordSampler sampler,
      ConsumerRewinds rewinds,
      Channels channels) {
    this.prefix = channels.prefix();
    this.rewinds = rewinds;
    this.sampler = sampler;
    this.membership = membership;
  }

  @Override
  public KafkaCommitHandler create(
      KafkaConnectorIncomingConfiguration channel,
      Vertx vertx,
      KafkaConsumer<?, ?> consumer,
      BiConsumer<Throwable, Boolean> reportFailure) {
    // The connector shows the consumer of a new channel only here.
    membership.follow(consumer);
    Handler handler = new Handler(channel.getChannel(), vertx, consumer);
    rewinds.register(handler::rewind);
    return handler;
  }

  private final class Handler implements KafkaCommitHandler {
    private final String channel;
    private final Vertx vertx;
    private final KafkaConsumer<?, ?> consumer;
    private final Map<TopicPartition, OffsetAndMetadata> handled = new HashMap<>();

    /**
     * The polling thread reads it when it sends the commit, so a rewind can still take offsets out.
     */
    private final Map<TopicPartition, OffsetAndMetadata> underWay = new ConcurrentHashMap<>();

    private boolean committing;
    private boolean ended;

    Handler(String channel, Vertx vertx, KafkaConsumer<?, ?> consumer) {
      this.channel = channel;
      this.vertx = vertx;
      this.consumer = consumer;
    }

    @Override
    public synchronized <K, V> Uni<Void> handle(IncomingKafkaRecord<K, V> record) {
      handled.merge(
          new TopicPartition(record.getTopic(), record.getPartition()),
          new OffsetAndMetadata(record.getOffset() + 1),
          (before, now) -> now.offset() > before.offset() ? now : before);
      later();
      return Uni.createFrom().voidItem();
    }

    private void later() {
      if (!committing && !ended) {
        committing = true;
        vertx.setTimer(DELAY_MS, _ -> commit());
      }
    }

    private synchronized void commit() {
      underWay.putAll(handled);
      handled.clear();
      sampler
          .whenSaved()
          .chain(() -> consumer.commitAsync(underWay))
          .subscribe()
          .with(_ -> committed(), this::failed);
    }

    private synchronized void committed() {
      underWay.clear();
      committing = false;
      if (!handled.isEmpty()) {
        later();
      }
    }

    /** The next commit includes these offsets; at worst Kafka delivers the records again. */
    private synchronized void failed(Throwable failure) {
      LOG.debugf("offsets of %s could not be committed: %s", channel, failure.getMessage());
      underWay.forEach(handled::putIfAbsent);
      committed();
    }

    private Uni<Set<TopicPartition>> rewind(Map<TopicPartition, Boolean> toStart) {
      return consumer.runOnPollingThread(inKafka -> {
        Consumer<?, ?> client = PrefixedClients.view(inKafka, prefix);
        Set<TopicPartition> own = new HashSet<>(client.assignment());
        own.retainAll(toStart.keySet());
        forget(own.stream().map(prefix::add).toList());
        ConsumerRewinds.seek(client, client, own, toStart);
        return own;
      });
    }

    private synchronized void forget(Collection<TopicPartition> partitions) {
      partitions.forEach(handled::remove);
      partitions.forEach(underWay::remove);
    }

    /** Called on the polling thread while this consumer still has the partitions. */
    @Override
    public void partitionsRevoked(Collection<TopicPartition> partitions) {
      // Their topic may have been deleted.
      sampler.suspectLoss();
      Map<TopicPartition, OffsetAndMetadata> last = new HashMap<>();
      synchronized (this) {
        for (TopicPartition partition : partitions) {
          OffsetAndMetadata offset = handled.getOrDefault(partition, underWay.get(partition));
          if (offset != null) {
            last.put(partition, offset);
          }
        }
        forget(partitions);
      }
      if (!last.isEmpty()) {
        Consumer<?, ?> client = consumer.unwrap();
        try {
          sampler.save().await().atMost(LAST_COMMIT);
          client.commitSync(last, LAST_COMMIT);
        } catch (RuntimeException e) {
          LOG.debugf("the last offsets of %s were not committed: %s", channel, e.getMessage());
        }
      }
    }

    @Override
    public synchronized void terminate(boolean graceful) {
      ended = true;
    }
  }
}
