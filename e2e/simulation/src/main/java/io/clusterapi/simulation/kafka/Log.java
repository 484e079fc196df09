package io.clusterapi.simulation.kafka;

import io.clusterapi.schemas.RecordKey;
import io.clusterapi.simulation.kernel.Scheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;

/**
 * The topics and committed offsets of one management plane. It never compacts or expires a record.
 */
public final class Log {
  static final int PARTITIONS = 3;

  private final Scheduler scheduler;
  private final List<ConsumerRecord<String, byte[]>> all = new ArrayList<>();
  private final Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> partitions =
      new HashMap<>();
  private final Map<String, Map<TopicPartition, Integer>> committed = new HashMap<>();
  private final List<Consumer<ConsumerRecord<String, byte[]>>> listeners = new ArrayList<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private boolean up;

  private record Waiter(BooleanSupplier condition, Semaphore wake) {}

  public Log(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** While the broker is down, it takes and gives no record. */
  public void setUp(boolean up) {
    this.up = up;
    wakeWaiters();
  }

  /** All records, in the order in which they came. */
  public List<ConsumerRecord<String, byte[]>> records() {
    return List.copyOf(all);
  }

  /** Calls the listener with each new record, before any consumer gets it. It must not wait. */
  public void listen(Consumer<ConsumerRecord<String, byte[]>> listener) {
    listeners.add(listener);
  }

  public void append(String topic, String key, byte[] value, Headers headers) {
    int number = RecordKey.partition(key == null ? "" : key, PARTITIONS);
    List<ConsumerRecord<String, byte[]>> partition = partition(new TopicPartition(topic, number));
    ConsumerRecord<String, byte[]> record =
        new ConsumerRecord<>(
            topic,
            number,
            partition.size(),
            scheduler.now().toEpochMilli(),
            TimestampType.CREATE_TIME,
            ConsumerRecord.NULL_SIZE,
            ConsumerRecord.NULL_SIZE,
            key,
            value,
            headers,
            Optional.empty());
    partition.add(record);
    all.add(record);
    listeners.forEach(listener -> listener.accept(record));
    wakeWaiters();
  }

  /** The records of these topics that a group has not committed, or all of them. */
  public List<ConsumerRecord<String, byte[]>> unread(
      String group, Collection<String> topics, boolean fromStart) {
    List<ConsumerRecord<String, byte[]>> found = new ArrayList<>();
    for (TopicPartition key : partitionsOf(topics)) {
      List<ConsumerRecord<String, byte[]>> records = partition(key);
      found.addAll(records.subList(fromStart ? 0 : committed(group, key), records.size()));
    }
    return found;
  }

  /** Reads from these offsets while the reader wants more, and answers the next offsets. */
  public Map<TopicPartition, Long> read(
      Collection<String> topics,
      Map<TopicPartition, Long> from,
      Predicate<ConsumerRecord<String, byte[]>> reader) {
    Map<TopicPartition, Long> next = new HashMap<>();
    boolean wanted = true;
    for (TopicPartition key : partitionsOf(topics)) {
      int offset = from.getOrDefault(key, 0L).intValue();
      while (wanted && offset < partition(key).size()) {
        wanted = reader.test(partition(key).get(offset++));
      }
      next.put(key, (long) offset);
    }
    return next;
  }

  /** The number of records that each of these groups has not committed, by topic. */
  public Map<String, Map<String, Long>> lag(Collection<String> groups) {
    Map<String, Map<String, Long>> lag = new TreeMap<>();
    for (String group : groups) {
      for (TopicPartition key : committed.getOrDefault(group, Map.of()).keySet()) {
        lag.computeIfAbsent(group, absent -> new TreeMap<>())
            .put(key.topic(), (long) unread(group, List.of(key.topic()), false).size());
      }
    }
    return lag;
  }

  /** Forgets the offsets of a group, whose consumers must not run meanwhile. */
  public void rewind(String group) {
    committed.remove(group);
  }

  public boolean isUp() {
    return up;
  }

  static List<TopicPartition> partitionsOf(Collection<String> topics) {
    List<TopicPartition> keys = new ArrayList<>();
    for (String topic : topics) {
      for (int number = 0; number < PARTITIONS; number++) {
        keys.add(new TopicPartition(topic, number));
      }
    }
    return keys;
  }

  List<ConsumerRecord<String, byte[]>> partition(TopicPartition key) {
    return partitions.computeIfAbsent(key, absent -> new ArrayList<>());
  }

  int committed(String group, TopicPartition key) {
    return committed.getOrDefault(group, Map.of()).getOrDefault(key, 0);
  }

  void commit(String group, Map<TopicPartition, Integer> offsets) {
    committed.computeIfAbsent(group, absent -> new HashMap<>()).putAll(offsets);
  }

  /** Waits until the broker is up and the condition holds. */
  void await(BooleanSupplier condition) {
    while (!up || !condition.getAsBoolean()) {
      Waiter waiter = new Waiter(condition, new Semaphore(0));
      waiters.add(waiter);
      try {
        waiter.wake().acquireUninterruptibly();
      } finally {
        waiters.removeIf(other -> other == waiter);
      }
    }
  }

  private void wakeWaiters() {
    for (Waiter waiter : waiters) {
      if (up && waiter.wake().availablePermits() == 0 && waiter.condition().getAsBoolean()) {
        waiter.wake().release();
      }
    }
  }
}
