package io.clusterapi.loop.messaging;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.schemas.WrongSetting;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * A replica in the consumer group of its service. It tells {@link Ownership} which partitions Kafka
 * has assigned, and reads a partition only while the replica has it in PostgreSQL too. For one
 * thread.
 */
final class GroupMember implements ConsumerRebalanceListener {
  private static final Logger LOG = Logger.getLogger(GroupMember.class);
  private static final Duration IDLE_POLL = Duration.ofMillis(300);
  private static final Duration BUSY_POLL = Duration.ofMillis(50);
  private static final Duration COMMIT_EVERY = Duration.ofSeconds(1);
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(1);

  /** A replica without its database leaves the group, so that the others get its partitions. */
  static final Duration CUT_OFF = Duration.ofSeconds(3);

  /**
   * The states or the commands of a service.
   *
   * @param keeper keeps the offsets, in the group that a leader without replicas uses too
   * @param handler completes when the effects of the records are stored
   */
  record Feed(
      Set<String> topics,
      Consumer<String, byte[]> keeper,
      Function<ConsumerRecords<String, byte[]>, Uni<Void>> handler,
      HandledOffsets offsets) {}

  private final Supplier<Uni<Void>> beforeCommit;
  private final Consumer<String, byte[]> consumer;
  private final Ownership ownership;
  private final BooleanSupplier standsAside;
  private final Feed states;
  private final Feed commands;
  private final Set<Integer> assigned = new HashSet<>();
  private final Set<Integer> reading = new HashSet<>();

  /** One batch of states is stored at a time, so that they stay in order. */
  private CompletableFuture<Void> storing = CompletableFuture.completedFuture(null);

  private int partitions;
  private boolean counted;
  private long committedAt = System.nanoTime();

  /**
   * @param standsAside whether the other replicas can do work that this one cannot
   * @param beforeCommit must succeed before offsets are committed
   */
  GroupMember(
      Consumer<String, byte[]> consumer,
      Ownership ownership,
      BooleanSupplier standsAside,
      Feed states,
      Feed commands,
      Supplier<Uni<Void>> beforeCommit) {
    this.beforeCommit = beforeCommit;
    this.consumer = consumer;
    this.ownership = ownership;
    this.standsAside = standsAside;
    this.states = states;
    this.commands = commands;
  }

  /**
   * Polls once. Blocks for about a second at most.
   *
   * @throws WrongSetting when the topics have different numbers of partitions
   */
  void step() {
    keepMembership();
    if (!counted) {
      count();
    }
    // The next poll would wait in vain while the states are paused.
    storing.copy().completeOnTimeout(null, BUSY_POLL.toMillis(), TimeUnit.MILLISECONDS).join();
    boolean stored = storing.isDone();
    if (stored) {
      // Not earlier: the batch needs the terms of its partitions.
      yieldDisputed();
      ownership.want(assigned, partitions);
      startReading();
    }
    boolean room = commands.offsets().countWaiting() < CommandsConsumer.MOST_AT_ONCE;
    readOnly(stored ? reading : Set.of(), room ? reading : Set.of());
    if (consumer.subscription().isEmpty()) {
      LockSupport.parkNanos(IDLE_POLL.toNanos());
      return;
    }
    boolean settled = room && reading.equals(assigned);
    ConsumerRecords<String, byte[]> records =
        consumer.poll(!stored ? Duration.ZERO : settled ? IDLE_POLL : BUSY_POLL);
    if (stored) {
      storing = hand(states, records);
    }
    var unused = hand(commands, records);
    if (System.nanoTime() - committedAt >= COMMIT_EVERY.toNanos()) {
      commit();
    }
  }

  /** See {@link ConsumerRewinds.Rewindable}. */
  Set<TopicPartition> rewind(Map<TopicPartition, Boolean> toStart) {
    Set<TopicPartition> moved = new HashSet<>();
    for (Feed feed : List.of(states, commands)) {
      Set<TopicPartition> own = new HashSet<>(partitionsOf(feed, reading));
      own.retainAll(toStart.keySet());
      own.forEach(feed.offsets()::forget);
      ConsumerRewinds.seek(consumer, feed.keeper(), own, toStart);
      moved.addAll(own);
    }
    return moved;
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> added) {
    consumer.pause(added);
    // A yielded partition is back too: the group has just confirmed it.
    assigned.addAll(numbersOf(consumer.assignment()));
    counted = false;
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
    commit();
    onPartitionsLost(revoked);
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> lost) {
    giveUp(numbersOf(lost));
  }

  /** Pauses all other partitions. Nothing changes from one poll to the next as a rule. */
  private void readOnly(Set<Integer> ofStates, Set<Integer> ofCommands) {
    Set<TopicPartition> wanted = new HashSet<>(partitionsOf(states, ofStates));
    wanted.addAll(partitionsOf(commands, ofCommands));
    Set<TopicPartition> paused = consumer.paused();
    consumer.pause(
        consumer.assignment().stream()
            .filter(partition -> !wanted.contains(partition) && !paused.contains(partition))
            .toList());
    consumer.resume(paused.stream().filter(wanted::contains).toList());
  }

  private void keepMembership() {
    boolean member = !consumer.subscription().isEmpty();
    boolean aside = standsAside.getAsBoolean();
    if (member && (aside || ownership.isCutOff(CUT_OFF))) {
      consumer.unsubscribe();
      giveUp(Set.copyOf(assigned));
    } else if (!member && !aside && !ownership.isCutOff(Duration.ZERO)) {
      consumer.subscribe(topics(), this);
    }
  }

  /** A replica that cannot reach Kafka learns from the database that the group has gone on. */
  private void yieldDisputed() {
    Set<Integer> disputed = new HashSet<>(ownership.disputed());
    disputed.retainAll(reading);
    if (!disputed.isEmpty()) {
      giveUp(disputed);
      consumer.enforceRebalance("another replica asks for partitions " + disputed);
    }
  }

  private void giveUp(Set<Integer> numbers) {
    assigned.removeAll(numbers);
    reading.removeAll(numbers);
    states.offsets().forget(numbers);
    commands.offsets().forget(numbers);
  }

  private void count() {
    Map<Integer, String> examples = new TreeMap<>();
    for (String topic : topics()) {
      int count = consumer.partitionsFor(topic, BROKER_TIMEOUT).size();
      if (count < partitions) {
        // The topic was lost, and the leader repairs it. Only a poll would refresh the cached
        // number.
        count = consumer.listTopics(BROKER_TIMEOUT).getOrDefault(topic, List.of()).size();
      }
      if (count == 0 || count < partitions) {
        throw new KafkaException(
            "the broker has not reported all partitions of topic " + topic + " yet");
      }
      examples.put(count, topic + " has " + count);
    }
    if (examples.size() > 1 || (partitions > 0 && !examples.containsKey(partitions))) {
      throw new WrongSetting(
          ("With capi.replicas.active, all topics must have the same, fixed number of partitions,"
                  + " but %s. Give all capi.* topics the same number and restart all replicas, or"
                  + " set capi.replicas.active to false.")
              .formatted(String.join(" and ", examples.values())));
    }
    partitions = examples.keySet().iterator().next();
    counted = true;
  }

  /** The former owner may have committed offsets after the assignment, so they are read here. */
  private void startReading() {
    Set<Integer> opened =
        assigned.stream()
            .filter(number -> !reading.contains(number) && ownership.isOpen(number))
            .collect(Collectors.toSet());
    if (opened.isEmpty()) {
      return;
    }
    for (Feed feed : List.of(states, commands)) {
      Set<TopicPartition> own = partitionsOf(feed, opened);
      Map<TopicPartition, OffsetAndMetadata> offsets =
          own.isEmpty() ? Map.of() : feed.keeper().committed(own, BROKER_TIMEOUT);
      for (TopicPartition partition : own) {
        OffsetAndMetadata offset = offsets.get(partition);
        if (offset == null) {
          consumer.seekToBeginning(List.of(partition));
        } else {
          consumer.seek(partition, offset.offset());
        }
      }
    }
    reading.addAll(opened);
  }

  private static CompletableFuture<Void> hand(Feed feed, ConsumerRecords<String, byte[]> polled) {
    Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> own = new HashMap<>();
    polled.partitions().stream()
        .filter(partition -> feed.topics().contains(partition.topic()))
        .forEach(partition -> own.put(partition, polled.records(partition)));
    if (own.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    ConsumerRecords<String, byte[]> records = new ConsumerRecords<>(own, Map.of());
    CompletableFuture<Void> work =
        Uni.createFrom().deferred(() -> feed.handler().apply(records)).subscribeAsCompletionStage();
    feed.offsets().add(records, work);
    return work;
  }

  /** After a failure, the next commit includes these offsets, or the records come again. */
  private void commit() {
    committedAt = System.nanoTime();
    for (Feed feed : List.of(states, commands)) {
      Map<TopicPartition, OffsetAndMetadata> offsets = feed.offsets().toCommit();
      try {
        if (!offsets.isEmpty()) {
          beforeCommit.get().await().atMost(BROKER_TIMEOUT);
          feed.keeper().commitSync(offsets, BROKER_TIMEOUT);
          feed.offsets().committed();
        }
      } catch (RuntimeException e) {
        LOG.debugf("offsets could not be committed: %s", e.getMessage());
      }
    }
  }

  private List<String> topics() {
    List<String> topics = new ArrayList<>(states.topics());
    topics.addAll(commands.topics());
    return topics;
  }

  private static Set<TopicPartition> partitionsOf(Feed feed, Set<Integer> numbers) {
    return feed.topics().stream()
        .flatMap(topic -> numbers.stream().map(number -> new TopicPartition(topic, number)))
        .collect(Collectors.toSet());
  }

  private static Set<Integer> numbersOf(Collection<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::partition).collect(Collectors.toSet());
  }
}
