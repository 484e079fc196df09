package io.clusterapi.schemas.kafka;

import java.lang.reflect.Field;
import java.util.Map;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;

/**
 * Lets a long-lived client use a topic that was recreated with fewer partitions and then extended.
 *
 * <p>When a topic's ID changes, Kafka's client resets the leader epochs only of the partitions that
 * exist at that moment. It then rejects the other partitions as stale until it is restarted. No
 * public API clears these epochs. {@code LeaderEpochsTest} fails when a new client changes this.
 */
public final class LeaderEpochs {
  private LeaderEpochs() {}

  /** Makes the consumer forget the epoch of each partition that disappears from its topic. */
  public static void forgetLostPartitions(Consumer<?, ?> consumer) {
    follow(metadataOf(consumer));
  }

  /** Makes the producer forget the epoch of each partition that disappears from its topic. */
  public static void forgetLostPartitions(Producer<?, ?> producer) {
    follow(metadataOf(producer));
  }

  static Metadata metadataOf(Object given) {
    Object client = NameTranslation.unwrap(given);
    Object holder =
        client instanceof Consumer ? read(client, client.getClass(), "delegate") : client;
    return (Metadata) read(holder, holder.getClass(), "metadata");
  }

  private static void follow(Metadata metadata) {
    Map<?, ?> epochs = (Map<?, ?>) read(metadata, Metadata.class, "lastSeenLeaderEpochs");
    // The client calls its listeners with the lock that guards the epochs.
    metadata.addClusterUpdateListener(
        _ -> epochs.keySet().removeIf(key -> isLost((TopicPartition) key, metadata.fetch())));
  }

  private static boolean isLost(TopicPartition partition, Cluster cluster) {
    return cluster.topics().contains(partition.topic()) && cluster.partition(partition) == null;
  }

  private static Object read(Object holder, Class<?> type, String name) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(holder);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type.getName() + " has no field " + name, e);
    }
  }
}
