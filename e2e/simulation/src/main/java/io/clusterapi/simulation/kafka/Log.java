package io.clusterapi.simulation.kafka;

import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.simulation.kernel.Scheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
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
  private int starts;

  private record Waiter(BooleanSupplier condition, Semaphore wake) {}

  public Log(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** While the broker is down, it takes and gives no record. */
  public void setUp(boolean up) {
    this.up = up;
    starts += up ? 1 : 0;
    wakeWaiters();
  }

  /** All records, in the order in which they came, including the lost ones. */
  public List<ConsumerRecord<String, byte[]>> records() {
    return List.copyOf(all);
  }

  /** Calls the listener with each new record, before any consumer gets it. It must not wait. */
  public void listen(Consumer<ConsumerRecord<String, byte[]>> listener) {
    listeners.add(listener);
  }

  public ConsumerRecord<String, byte[]> append(
      String topic, String key, byte[] value, Headers headers) {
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
    return record;
  }

  /**
   * Cuts up to ten records off most partitions. Most groups keep their offsets, which are then too
   * high.
   */
  public void loseTail(RandomGenerator random) {
    for (TopicPartition key : ends().keySet()) {
      truncate(key, random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(10));
    }
    new TreeSet<>(committed.keySet())
        .stream().filter(_ -> random.nextInt(4) == 0).forEach(committed::remove);
  }

  /** Removes the last records of a partition. */
  public void truncate(TopicPartition key, int count) {
    List<ConsumerRecord<String, byte[]>> records = partition(key);
    records.subList(Math.max(0, records.size() - count), records.size()).clear();
  }

  public void loseEverything() {
    partitions.clear();
    committed.clear();
  }

  /** The end offset of each partition of the project's topics. */
  public Map<TopicPartition, Long> ends() {
    Map<TopicPartition, Long> ends = new LinkedHashMap<>();
    partitionsOf(TopicCreation.settingsByTopic().keySet())
        .forEach(key -> ends.put(key, (long) partition(key).size()));
    return ends;
  }

  public Optional<ConsumerRecord<String, byte[]>> find(TopicPartition key, long offset) {
    return offset >= 0 && offset < partition(key).size()
        ? Optional.of(partition(key).get((int) offset))
        : Optional.empty();
  }

  /** How often the broker has started. */
  int starts() {
    return starts;
  }

  /**
   * A consumer whose offset is beyond the end goes to the start, as {@code auto.offset.reset} says.
   */
  int validate(TopicPartition key, int offset) {
    return offset > partition(key).size() ? 0 : offset;
  }

  /** The records of these topics that a group has not committed, or all of them. */
  public List<ConsumerRecord<String, byte[]>> unread(
      String group, Collection<String> topics, boolean fromStart) {
    List<ConsumerRecord<String, byte[]>> found = new ArrayList<>();
    for (TopicPartition key : partitionsOf(topics)) {
      List<ConsumerRecord<String, byte[]>> records = partition(key);
      found.addAll(
          records.subList(fromStart ? 0 : validate(key, committed(group, key)), records.size()));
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
      int offset = validate(key, from.getOrDefault(key, 0L).intValue());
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
        lag.computeIfAbsent(group, _ -> new TreeMap<>())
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
    return partitions.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  int committed(String group, TopicPartition key) {
    return committed.getOrDefault(group, Map.of()).getOrDefault(key, 0);
  }

  void commit(String group, Map<TopicPartition, Integer> offsets) {
    committed.computeIfAbsent(group, _ -> new HashMap<>()).putAll(offsets);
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

  void wakeWaiters() {
    for (Waiter waiter : waiters) {
      if (up && waiter.wake().availablePermits() == 0 && waiter.condition().getAsBoolean()) {
        waiter.wake().release();
      }
    }
  }
}
