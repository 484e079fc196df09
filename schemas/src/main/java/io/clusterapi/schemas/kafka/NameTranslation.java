package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Adds the prefix to the topics in a client's arguments, and removes it from its results. It goes
 * by their types, so it also covers the methods that a newer client adds.
 */
final class NameTranslation implements InvocationHandler {
  /** Their text is no topic, and their results need no copy. */
  private static final Set<String> UNCHANGED = Set.of("enforceRebalance", "metrics", "toString");

  private final Object client;
  private final KafkaPrefix prefix;

  private NameTranslation(Object client, KafkaPrefix prefix) {
    this.client = client;
    this.prefix = prefix;
  }

  static <T> T wrap(Class<T> type, T client, KafkaPrefix prefix) {
    return prefix.isEmpty()
        ? client
        : type.cast(
            Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new NameTranslation(client, prefix)));
  }

  /** Kafka's own client. */
  static Object unwrap(Object client) {
    return Proxy.isProxyClass(client.getClass())
            && Proxy.getInvocationHandler(client) instanceof NameTranslation translation
        ? translation.client
        : client;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      if (UNCHANGED.contains(method.getName())) {
        return method.invoke(client, arguments);
      }
      if (method.getName().equals("equals")) {
        return client.equals(unwrap(arguments[0]));
      }
      Object[] inKafka = new Object[method.getParameterCount()];
      for (int index = 0; index < inKafka.length; index++) {
        inKafka[index] = translateArgument(method.getParameterTypes()[index], arguments[index]);
      }
      return translateResult(method, method.invoke(client, inKafka));
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private Object translateArgument(Class<?> type, Object argument) {
    if (type == Pattern.class || type == SubscriptionPattern.class) {
      throw new UnsupportedOperationException(
          "subscribing by pattern is not supported, because a pattern could match another"
              + " management plane's topics");
    }
    if (argument != null
        && (type == ConsumerRebalanceListener.class || type == OffsetCommitCallback.class)) {
      return wrapCallback(type, argument);
    }
    return rename(argument, prefix::add);
  }

  /** Kafka's client calls it with the names in Kafka. */
  private Object wrapCallback(Class<?> type, Object callback) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, method, arguments) -> {
          Object[] own = new Object[method.getParameterCount()];
          for (int index = 0; index < own.length; index++) {
            own[index] = rename(arguments[index], prefix::remove);
          }
          try {
            return method.invoke(callback, own);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private Object translateResult(Method method, Object result) {
    if (result instanceof ConsumerRecords<?, ?> records) {
      return withoutPrefix(records, prefix);
    }
    if (method.getName().equals("listTopics")) {
      Map<?, ?> own = new LinkedHashMap<>((Map<?, ?>) result);
      own.keySet().removeIf(topic -> !prefix.begins((String) topic));
      return rename(own, prefix::remove);
    }
    return rename(result, prefix::remove);
  }

  private static Object rename(Object value, UnaryOperator<String> name) {
    if (value instanceof String topic) {
      return name.apply(topic);
    }
    if (value instanceof TopicPartition one) {
      return new TopicPartition(name.apply(one.topic()), one.partition());
    }
    if (value instanceof PartitionInfo one) {
      return new PartitionInfo(
          name.apply(one.topic()),
          one.partition(),
          one.leader(),
          one.replicas(),
          one.inSyncReplicas(),
          one.offlineReplicas());
    }
    if (value instanceof Collection<?> all) {
      Collection<Object> renamed = all instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
      all.forEach(one -> renamed.add(rename(one, name)));
      return renamed;
    }
    if (value instanceof Map<?, ?> all) {
      Map<Object, Object> renamed = new LinkedHashMap<>();
      all.forEach((key, one) -> renamed.put(rename(key, name), rename(one, name)));
      return renamed;
    }
    return value;
  }

  static <K, V> ConsumerRecords<K, V> withoutPrefix(
      ConsumerRecords<K, V> records, KafkaPrefix prefix) {
    Map<TopicPartition, List<ConsumerRecord<K, V>>> renamed = new LinkedHashMap<>();
    for (TopicPartition partition : records.partitions()) {
      TopicPartition own = prefix.remove(partition);
      renamed.put(
          own, records.records(partition).stream().map(one -> copy(one, own.topic())).toList());
    }
    Map<TopicPartition, OffsetAndMetadata> next = new LinkedHashMap<>();
    records
        .nextOffsets()
        .forEach((partition, offset) -> next.put(prefix.remove(partition), offset));
    return new ConsumerRecords<>(renamed, next);
  }

  private static <K, V> ConsumerRecord<K, V> copy(ConsumerRecord<K, V> record, String topic) {
    return new ConsumerRecord<>(
        topic,
        record.partition(),
        record.offset(),
        record.timestamp(),
        record.timestampType(),
        record.serializedKeySize(),
        record.serializedValueSize(),
        record.key(),
        record.value(),
        record.headers(),
        record.leaderEpoch());
  }
}
