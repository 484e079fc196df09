package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Creates Kafka's consumers and producers. Their callers name topics, consumer groups and
 * transactional IDs without the {@link KafkaPrefix}, and get records and partitions without it.
 * Only exceptions, metrics and a producer's {@link RecordMetadata} have the names in Kafka.
 */
public final class PrefixedClients {
  private PrefixedClients() {}

  /**
   * @param properties see {@link KafkaConnection}
   */
  public static <K, V> Consumer<K, V> consumer(
      Map<String, ?> properties, Deserializer<K> keys, Deserializer<V> values) {
    return view(
        new KafkaConsumer<>(consumerProperties(properties), keys, values),
        KafkaPrefix.of(properties));
  }

  /**
   * @param properties see {@link KafkaConnection}
   */
  @SuppressWarnings("unchecked")
  public static <K, V> Producer<K, V> producer(
      Map<String, ?> properties, Serializer<K> keys, Serializer<V> values) {
    return NameTranslation.wrap(
        Producer.class,
        new KafkaProducer<>(producerProperties(properties), keys, values),
        KafkaPrefix.of(properties));
  }

  /** The same view of a consumer that a library has created. */
  @SuppressWarnings("unchecked")
  public static <K, V> Consumer<K, V> view(Consumer<K, V> consumer, KafkaPrefix prefix) {
    return NameTranslation.wrap(Consumer.class, consumer, prefix);
  }

  /** The same view of records that a library has received. */
  public static <K, V> ConsumerRecords<K, V> view(
      ConsumerRecords<K, V> records, KafkaPrefix prefix) {
    return prefix.isEmpty() ? records : NameTranslation.withoutPrefix(records, prefix);
  }

  /** The properties for a consumer that a library creates. Its topics need the prefix too. */
  public static Map<String, Object> consumerProperties(Map<String, ?> properties) {
    return withPrefixIn(ConsumerConfig.GROUP_ID_CONFIG, properties);
  }

  /** The properties for a producer that a library creates. */
  public static Map<String, Object> producerProperties(Map<String, ?> properties) {
    Map<String, Object> result = withPrefixIn(ProducerConfig.TRANSACTIONAL_ID_CONFIG, properties);
    if (!KafkaPrefix.of(properties).isEmpty()) {
      // First, so that the user's interceptors see the names in Kafka.
      List<Object> interceptors = new ArrayList<>(List.of(Interceptor.class));
      Object others = properties.get(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG);
      if (others instanceof List<?> list) {
        interceptors.addAll(list);
      } else if (others != null && !others.toString().isBlank()) {
        interceptors.addAll(List.of(others.toString().strip().split("\\s*,\\s*")));
      }
      result.put(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, interceptors);
    }
    return result;
  }

  private static Map<String, Object> withPrefixIn(String key, Map<String, ?> properties) {
    KafkaPrefix prefix = KafkaPrefix.of(properties);
    Map<String, Object> result = new HashMap<>(properties);
    result.computeIfPresent(key, (_, name) -> prefix.add(name.toString()));
    return result;
  }

  /** Adds the prefix to the topic of each record. Kafka's producer creates it. */
  public static final class Interceptor<K, V> implements ProducerInterceptor<K, V> {
    private KafkaPrefix prefix = KafkaPrefix.NONE;

    @Override
    public void configure(Map<String, ?> properties) {
      prefix = KafkaPrefix.of(properties);
    }

    @Override
    public ProducerRecord<K, V> onSend(ProducerRecord<K, V> record) {
      return new ProducerRecord<>(
          prefix.add(record.topic()),
          record.partition(),
          record.timestamp(),
          record.key(),
          record.value(),
          record.headers());
    }

    @Override
    public void close() {}
  }
}
