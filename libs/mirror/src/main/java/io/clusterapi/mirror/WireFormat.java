package io.clusterapi.mirror;

import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.kafka.CrashGuard;
import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Replaces the header of a value: a zero byte and the schema's ID, in place of its fingerprint. */
final class WireFormat {
  private static final int OWN_HEADER = 10;
  private static final int REGISTRY_HEADER = 5;

  private final EventCodec codec = new EventCodec();
  private final Registry registry;
  private final KafkaPrefix prefix;

  WireFormat(Registry registry, KafkaPrefix prefix) {
    this.prefix = prefix;
    this.registry = registry;
  }

  /**
   * The body stays as it is, so it keeps the fields that only a newer build knows.
   *
   * @throws EventCodec.UnreadableEvent if the value is no record of this topic
   * @throws CrashGuard.FatalRecord if reading the value would crash the process
   */
  byte[] convert(Topic topic, ConsumerRecord<byte[], byte[]> record)
      throws Registry.Failure, InterruptedException {
    byte[] value = record.value();
    Class<?> type = CrashGuard.ofProcess().read(record, () -> codec.decode(value).getClass());
    // A broken value would stop every consumer of the copy.
    if (!topic.records().contains(type)) {
      throw new EventCodec.UnreadableEvent("the record's type does not belong in this Kafka topic");
    }
    // Clients derive the subject from the name in Kafka.
    int id =
        registry.register(prefix.add(MirrorSettings.copyOf(topic.name())), codec.findWriter(value));
    int length = value.length - OWN_HEADER;
    return ByteBuffer.allocate(REGISTRY_HEADER + length)
        .put((byte) 0)
        .putInt(id)
        .put(value, OWN_HEADER, length)
        .array();
  }
}
