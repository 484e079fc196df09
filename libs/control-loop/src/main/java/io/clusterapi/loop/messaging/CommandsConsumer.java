package io.clusterapi.loop.messaging;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Takes the commands addressed to this service. A record is acknowledged when its effects are
 * committed. One that cannot be read or applied goes to the dead letters with the reason.
 *
 * <p>The next batch is read while clusters of the last one still wait to be reconciled: the work
 * queue decides which cluster goes first, not the order of the topic.
 */
@ApplicationScoped
public class CommandsConsumer implements HealthIndicator {
  /** Commands that may wait in the work queue before the consumer stops reading. */
  static final int MOST_AT_ONCE = 2_000;

  private final RecordSampler sampler;
  private final RecordFilter filter;
  private final Map<Class<?>, CommandHandler<?>> handlers = new HashMap<>();
  private final Intake queue;
  private final DeadLetters deadLetters;
  private final SchemaLearning schemas;
  private final Ownership ownership;
  private final EventCodec codec = new EventCodec();
  private final Progress progress = new Progress("commands", "read its commands");
  private final AcknowledgedInOrder acknowledged =
      new AcknowledgedInOrder(MOST_AT_ONCE, progress::fail);
  private CompletableFuture<?> lastQueued = CompletableFuture.completedFuture(null);

  public CommandsConsumer(
      ServiceDefinition definition,
      Intake queue,
      DeadLetters deadLetters,
      SchemaLearning schemas,
      Ownership ownership,
      RecordSampler sampler,
      RecordFilter filter) {
    this.filter = filter;
    this.sampler = sampler;
    this.schemas = schemas;
    this.ownership = ownership;
    this.queue = queue;
    this.deadLetters = deadLetters;
    definition.commandHandlers().forEach(handler -> handlers.put(handler.command(), handler));
  }

  @Incoming("commands")
  public CompletionStage<Void> consume(Message<ConsumerRecords<String, byte[]>> batch) {
    return progress.follow(() -> learnAndTake(batch));
  }

  @Override
  public Optional<Trouble> trouble() {
    return progress.trouble();
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  private CompletionStage<Void> learnAndTake(Message<ConsumerRecords<String, byte[]>> batch) {
    ConsumerRecords<String, byte[]> records = batch.getPayload();
    // The next batch waits for the schemas too, so that the commands keep their order.
    return learn(records)
        .subscribeAsCompletionStage()
        .thenCompose(_ -> acknowledged.take(batch, records.count(), take(records)));
  }

  /** For an active replica, whose one thread hands over the next batch at any time. */
  Uni<Void> consumeInOrder(ConsumerRecords<String, byte[]> records) {
    CompletableFuture<CompletableFuture<Void>> queued =
        lastQueued
            .thenCompose(_ -> learn(records).subscribeAsCompletionStage())
            .thenApply(_ -> take(records).subscribeAsCompletionStage());
    lastQueued = queued;
    return Uni.createFrom().completionStage(queued.thenCompose(applied -> applied));
  }

  private Uni<Void> learn(ConsumerRecords<String, byte[]> records) {
    return schemas.learn(records).chain(() -> filter.learn(records));
  }

  private Uni<Void> take(ConsumerRecords<String, byte[]> records) {
    sampler.noteRead(records);
    List<Uni<Void>> all = new ArrayList<>(records.count());
    for (ConsumerRecord<String, byte[]> record : records) {
      if (!filter.accepts(record)) {
        continue;
      }
      Uni<Void> one;
      try {
        one = CrashGuard.ofProcess().read(record, () -> take(record));
      } catch (RuntimeException e) {
        one = deadLetters.send(record, e.getMessage());
      }
      all.add(one.onFailure().recoverWithUni(e -> deadLetters.send(record, e.getMessage())));
    }
    return all.isEmpty()
        ? Uni.createFrom().voidItem()
        : Uni.join().all(all).andFailFast().replaceWithVoid();
  }

  private Uni<Void> take(ConsumerRecord<String, byte[]> record) {
    if (record.value() == null) {
      throw new EventCodec.UnreadableEvent(
          "the record has no value; a command cannot be a tombstone");
    }
    SpecificRecord command = codec.decode(record.value());
    CommandHandler<?> handler = handlers.get(command.getClass());
    if (handler == null) {
      throw new EventCodec.UnreadableEvent(
          command.getSchema().getName() + " is not a command of this service");
    }
    Traces.get().receive(record);
    return hand(handler, command, record);
  }

  private <C extends SpecificRecord> Uni<Void> hand(
      CommandHandler<C> handler, SpecificRecord command, ConsumerRecord<?, ?> record) {
    C typed = handler.command().cast(command);
    Placement.require(ownership, handler.clusterKey(typed), record);
    return queue.command(
        handler.clusterKey(typed),
        handler.id(typed),
        snapshot -> CrashGuard.ofProcess().read(record, () -> handler.apply(typed, snapshot)));
  }
}
