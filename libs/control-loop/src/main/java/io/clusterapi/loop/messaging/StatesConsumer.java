package io.clusterapi.loop.messaging;

import io.clusterapi.events.Meta;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.ReceivedStates;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.Refusals;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Takes the states that other services publish. One statement stores a batch, then its clusters go
 * into the work queue. A stored batch is acknowledged: after a restart every cluster is reconciled
 * anyway, and the tables name the owners that are gone.
 */
@ApplicationScoped
public class StatesConsumer implements HealthIndicator {
  /** Records that may wait for their statement before the consumer stops reading. */
  private static final int MOST_AT_ONCE = 500;

  /** States that no planner reads wait this long for the statement of another state. */
  private static final long UNREAD_WAIT_MS = 1000;

  private final RecordSampler sampler;
  private final RecordFilter filter;
  private final ReceivedStates states;
  private final Intake queue;
  private final DeadLetters deadLetters;
  private final Ownership ownership;
  private final ServiceDefinition definition;
  private final SchemaLearning schemas;
  private final CredentialNotices notices;
  private final EventCodec codec = new EventCodec();
  private final Progress progress =
      new Progress("states", "read the objects that other services publish");
  private final AcknowledgedInOrder acknowledged =
      new AcknowledgedInOrder(MOST_AT_ONCE, progress::fail);
  private final JoinedWrites<Read> writes =
      new JoinedWrites<>(
          this::storeInParts,
          CompletableFuture.delayedExecutor(
              UNREAD_WAIT_MS, TimeUnit.MILLISECONDS, Infrastructure.getDefaultWorkerPool()));

  StatesConsumer(
      ReceivedStates states,
      Intake queue,
      DeadLetters deadLetters,
      ServiceDefinition definition,
      SchemaLearning schemas,
      Ownership ownership,
      CredentialNotices notices,
      RecordSampler sampler,
      RecordFilter filter) {
    this.filter = filter;
    this.sampler = sampler;
    this.notices = notices;
    this.schemas = schemas;
    this.ownership = ownership;
    this.states = states;
    this.queue = queue;
    this.deadLetters = deadLetters;
    this.definition = definition;
  }

  /** Takes further batches while a statement runs. They share the next statement. */
  @Incoming(Channels.STATES)
  public CompletionStage<Void> receive(Message<ConsumerRecords<String, byte[]>> batch) {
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
    return learn(records)
        .subscribeAsCompletionStage()
        .thenCompose(_ ->
            acknowledged.take(
                batch, records.count(), take(records, acknowledged.hasRoomFor(records.count()))));
  }

  /** Stores a batch at once. An active replica reads the next one only afterwards. */
  public Uni<Void> consume(ConsumerRecords<String, byte[]> records) {
    return learn(records).chain(() -> take(records, false));
  }

  private Uni<Void> learn(ConsumerRecords<String, byte[]> records) {
    return schemas.learn(records).chain(() -> filter.learn(records));
  }

  private Uni<Void> take(ConsumerRecords<String, byte[]> records, boolean mayWait) {
    sampler.noteRead(records);
    List<Read> read = new ArrayList<>(records.count());
    List<Uni<Void>> unreadable = new ArrayList<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      if (!filter.accepts(record)) {
        continue;
      }
      try {
        ReceivedState received = CrashGuard.ofProcess().read(record, () -> read(record));
        notices.received(received);
        if (definition.usesKind(received.topic(), received.key().kind())) {
          read.add(new Read(record, received));
          if (received.relevant()) {
            Traces.get().receive(record);
          }
        }
      } catch (RuntimeException e) {
        unreadable.add(deadLetters.send(record, e.getMessage()));
      }
    }
    boolean urgent =
        !mayWait
            || read.stream()
                .map(Read::received)
                .anyMatch(state -> state.relevant() && !queue.isUnread(state));
    Uni<Void> stored = writes.add(read, urgent);
    return unreadable.isEmpty()
        ? stored
        : stored.chain(() -> Uni.join().all(unreadable).andFailFast().replaceWithVoid());
  }

  private Uni<Void> storeInParts(List<Read> batch) {
    return Multi.createFrom()
        .iterable(splitAfterDeletions(batch))
        .onItem()
        .transformToUniAndConcatenate(this::store)
        .onItem()
        .ignoreAsUni();
  }

  private record Read(ConsumerRecord<String, byte[]> record, ReceivedState received) {}

  /**
   * One statement stores only the newest record of a key. So an object's successor of the same name
   * begins a new part, or it would hide the deletion.
   */
  private static List<List<Read>> splitAfterDeletions(List<Read> batch) {
    List<List<Read>> parts = new ArrayList<>();
    Set<String> deleted = new HashSet<>();
    int start = 0;
    for (int i = 0; i < batch.size(); i++) {
      ReceivedState received = batch.get(i).received();
      String id = received.topic() + " " + received.key();
      if (deleted.contains(id)) {
        parts.add(batch.subList(start, i));
        start = i;
        deleted.clear();
      }
      if (received.gone().isPresent()) {
        deleted.add(id);
      }
    }
    parts.add(batch.subList(start, batch.size()));
    return parts;
  }

  /**
   * Stores a batch, and waits while the database is away. If the database refuses a record for its
   * content, such as a key with U+0000, halving the batch finds it, and it goes to the dead
   * letters.
   */
  private Uni<Void> store(List<Read> batch) {
    return states
        .accept(batch.stream().map(Read::received).toList())
        .onFailure(failure -> !Refusals.isRefused(failure))
        .retry()
        .withBackOff(Duration.ofMillis(100), Duration.ofSeconds(2))
        .indefinitely()
        .invoke(queue::views)
        .replaceWithVoid()
        .onFailure(Refusals::isRefused)
        .recoverWithUni(failure -> {
          if (batch.size() == 1) {
            return deadLetters.send(batch.getFirst().record(), failure.getMessage());
          }
          int half = batch.size() / 2;
          return store(batch.subList(0, half))
              .chain(() -> store(batch.subList(half, batch.size())));
        });
  }

  private ReceivedState read(ConsumerRecord<String, byte[]> record) {
    if (record.key() == null) {
      throw new EventCodec.UnreadableEvent(
          "the record has no key; expected a key in the form namespace/cluster/kind/name");
    }
    RecordKey key = RecordKey.parse(record.key());
    Placement.require(ownership, new ClusterKey(key.namespace(), key.cluster()), record);
    String infrastructure = CloudEvents.text(record.headers(), Relay.INFRASTRUCTURE_HEADER);
    boolean relevant = infrastructure == null || definition.usesInfrastructure(infrastructure);
    if (record.value() == null) {
      String revision = CloudEvents.text(record.headers(), Relay.REVISION_HEADER);
      return new ReceivedState(
          record.topic(),
          key,
          revision == null ? 0 : Long.parseLong(revision),
          null,
          null,
          relevant,
          Optional.ofNullable(CloudEvents.text(record.headers(), Relay.DELETED_UID_HEADER)));
    }
    SpecificRecord state = codec.decode(record.value());
    Topic topic = Topics.named(record.topic());
    if (topic == null
        || !topic.records().contains(state.getClass())
        || !(state.get(0) instanceof Meta meta)) {
      throw new EventCodec.UnreadableEvent(
          "a record of type "
              + state.getSchema().getName()
              + " does not belong on topic "
              + record.topic());
    }
    return new ReceivedState(
        record.topic(), key, meta.getResourceVersion(), record.value(), state, relevant);
  }
}
