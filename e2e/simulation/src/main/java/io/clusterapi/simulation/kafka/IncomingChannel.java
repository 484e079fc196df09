package io.clusterapi.simulation.kafka;

import io.clusterapi.schemas.kafka.DeadLetterHeaders;
import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.fault.Faults.Fault;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * A consumer of one service, which calls its method with {@code @Incoming}. It keeps the order
 * within a partition, and the seed chooses the order between partitions. It commits a second after
 * the acknowledgement, as the real channels do, so a crash brings records again.
 */
public final class IncomingChannel {
  private static final Duration COMMIT_BEHIND = Duration.ofSeconds(1);
  private static final Duration NOTICES_RESTART = Duration.ofSeconds(2);

  /**
   * @param mostAtOnce the size of the largest batch
   */
  public record Settings(String name, String group, List<String> topics, int mostAtOnce) {}

  private final Log log;
  private final Faults faults;
  private final Settings settings;
  private final Vertx vertx;
  private final Context context;
  private final Object bean;
  private final Method method;
  private final VirtualProcess process = VirtualProcess.current();
  private final Map<TopicPartition, Integer> positions = new LinkedHashMap<>();
  private final List<Map<TopicPartition, Integer>> uncommitted = new ArrayList<>();
  private Runnable onReconnect = () -> {};

  public IncomingChannel(
      Log log, Faults faults, Settings settings, Context context, Object bean, Method method) {
    this.log = log;
    this.faults = faults;
    this.settings = settings;
    this.vertx = context.owner();
    this.context = context;
    this.bean = bean;
    this.method = method;
  }

  /** Joins the group, at its committed offsets. */
  public void resume() {
    for (TopicPartition partition : Log.partitionsOf(settings.topics())) {
      positions.put(partition, log.committed(settings.group(), partition));
    }
    process.start("consumer-" + settings.name(), this::run);
  }

  /** Sets what happens when this consumer finds that the broker has restarted. */
  public void onReconnect(Runnable listener) {
    onReconnect = listener;
  }

  /**
   * Goes back to the start or to the committed offset of partitions, and answers those that it has.
   */
  public Set<TopicPartition> rewind(Map<TopicPartition, Boolean> toStart) {
    Set<TopicPartition> own = new LinkedHashSet<>(positions.keySet());
    own.removeIf(partition -> !log.isUp() || !toStart.containsKey(partition));
    for (TopicPartition partition : own) {
      int offset =
          toStart.get(partition)
              ? 0
              : log.validate(partition, log.committed(settings.group(), partition));
      uncommitted.forEach(offsets -> offsets.remove(partition));
      positions.put(partition, offset);
      log.commit(settings.group(), Map.of(partition, offset));
    }
    log.wakeWaiters();
    return own;
  }

  private void run() {
    AtomicInteger knownStarts = new AtomicInteger(log.starts());
    while (process.isAlive()) {
      log.await(() -> !behind().isEmpty() || knownStarts.get() != log.starts());
      LockSupport.parkNanos(faults.recordDelay(process.name(), settings.name()).toNanos());
      log.await(() -> true);
      if (knownStarts.getAndSet(log.starts()) != log.starts()) {
        vertx.setTimer(NOTICES_RESTART.toMillis(), _ -> onReconnect.run());
      }
      positions.replaceAll(log::validate);
      if (behind().isEmpty()) {
        continue;
      }
      Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> batch = poll();
      CompletableFuture<Object> taken = new CompletableFuture<>();
      context.runOnContext(_ ->
          CompletableFuture.completedFuture(batch)
              .thenCompose(this::deliver)
              .whenComplete((result, failure) -> {
                if (failure == null) {
                  taken.complete(result);
                } else {
                  taken.completeExceptionally(failure);
                }
              }));
      taken.join();
    }
  }

  private List<TopicPartition> behind() {
    List<TopicPartition> behind = new ArrayList<>();
    positions.forEach((partition, position) -> {
      if (position != log.partition(partition).size()) {
        behind.add(partition);
      }
    });
    return behind;
  }

  private Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> poll() {
    RandomGenerator random = faults.random(process.name(), "poll " + settings.name());
    Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> batch = new LinkedHashMap<>();
    List<TopicPartition> behind = behind();
    int room = settings.mostAtOnce();
    // One poll in four leaves some partitions for the next.
    int count = random.nextInt(4) == 0 ? 1 + random.nextInt(behind.size()) : behind.size();
    for (; count > 0 && room > 0; count--) {
      TopicPartition partition = behind.remove(random.nextInt(behind.size()));
      List<ConsumerRecord<String, byte[]>> records = log.partition(partition);
      int from =
          faults.strikes(Fault.REPEATED_RECORDS, process.name(), "of " + partition)
              ? Math.min(positions.get(partition), log.committed(settings.group(), partition))
              : positions.get(partition);
      int to = Math.min(records.size(), from + room);
      batch.put(partition, List.copyOf(records.subList(from, to)));
      positions.put(partition, to);
      room -= to - from;
    }
    return batch;
  }

  /** Completes when the method takes the next batch. */
  private CompletionStage<?> deliver(
      Map<TopicPartition, List<ConsumerRecord<String, byte[]>>> batch) {
    ConsumerRecords<String, byte[]> records = new ConsumerRecords<>(batch, Map.of());
    Class<?> wanted = method.getParameterTypes()[0];
    if (wanted == Message.class) {
      return (CompletionStage<?>) call(Message.of(records).withAck(() -> commitBehind(records)));
    }
    Object payload = wanted == ConsumerRecords.class ? records : raw(records.iterator().next());
    return ((Uni<?>) call(payload))
        .onFailure(_ -> payload instanceof ConsumerRecord)
        .recoverWithUni(failure -> reject(records.iterator().next(), failure))
        .subscribeAsCompletionStage()
        .thenCompose(_ -> commitBehind(records));
  }

  /** The failure strategy of the one channel that takes single records. */
  private <T> Uni<T> reject(ConsumerRecord<String, byte[]> record, Throwable failure) {
    log.append(
        record.topic() + ".dlq",
        record.key(),
        record.value(),
        DeadLetterHeaders.of(record, String.valueOf(failure.getMessage())));
    return Uni.createFrom().nullItem();
  }

  private static ConsumerRecord<byte[], byte[]> raw(ConsumerRecord<String, byte[]> record) {
    return new ConsumerRecord<>(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestamp(),
        record.timestampType(),
        record.serializedKeySize(),
        record.serializedValueSize(),
        record.key() == null ? null : record.key().getBytes(StandardCharsets.UTF_8),
        record.value(),
        record.headers(),
        record.leaderEpoch());
  }

  private Object call(Object payload) {
    try {
      return method.invoke(bean, payload);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(method + " failed", e.getCause());
    }
  }

  private CompletionStage<Void> commitBehind(ConsumerRecords<String, byte[]> records) {
    Map<TopicPartition, Integer> offsets = new HashMap<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      offsets.put(
          new TopicPartition(record.topic(), record.partition()), (int) record.offset() + 1);
    }
    uncommitted.add(offsets);
    vertx.setTimer(
        COMMIT_BEHIND.toMillis(), _ -> log.commit(settings.group(), uncommitted.removeFirst()));
    return CompletableFuture.completedFuture(null);
  }
}
