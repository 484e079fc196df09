package io.clusterapi.loop.origin;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.persistence.recovery.StoreCatalog;
import io.clusterapi.loop.persistence.recovery.StoreCatalog.Store;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.recovery.DatabaseState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jboss.logging.Logger;

/**
 * Decides which records this service may act on (ADR 0097). A record is foreign if this database
 * has a store of its sender, and the record names another one. So a service with a database of its
 * own accepts the others' records unchecked.
 */
@Singleton
public class RecordFilter implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(RecordFilter.class);

  /** How long health reports a conflict after its last record. */
  private static final Duration CONFLICT = Duration.ofMinutes(10);

  /** Bounds the memory for headers that anybody with access to Kafka can write. */
  private static final int MOST_SENDERS = 1000;

  private record Sender(String service, String store) {}

  private final String service;
  private final Supplier<Uni<List<Store>>> catalog;
  private final Clock clock;
  private final Counter ignored;

  /** A store enters the catalog before its first record, so one look for each sender is enough. */
  private final Set<Sender> lookedUp = ConcurrentHashMap.newKeySet();

  private volatile List<Store> stores = List.of();
  private volatile DatabaseState state;
  private volatile Instant conflictEnds = Instant.MIN;

  @Inject
  RecordFilter(
      ServiceDefinition definition, StoreCatalog catalog, Clock clock, MeterRegistry metrics) {
    this(definition.name(), catalog::list, clock, metrics);
  }

  RecordFilter(
      String service, Supplier<Uni<List<Store>>> catalog, Clock clock, MeterRegistry metrics) {
    this.service = service;
    this.catalog = catalog;
    this.clock = clock;
    this.ignored =
        Counter.builder("capi.kafka.foreign.records")
            .description(
                "Kafka records that came from another management plane or an earlier installation")
            .register(metrics);
  }

  /** Called before the first record is read or written, and after each change. */
  public void follow(DatabaseState stored) {
    state = stored;
  }

  /** The header for the records of this service. */
  public RecordHeader storeHeader() {
    return new RecordHeader(
        Origin.STORE_HEADER, state.own().store().getBytes(StandardCharsets.UTF_8));
  }

  /** Looks up the senders that are new. It waits while the database is away. */
  public Uni<Void> learn(Iterable<ConsumerRecord<String, byte[]>> records) {
    Set<Sender> fresh = new HashSet<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      Origin origin = Origin.of(record.headers());
      Sender sender = new Sender(origin.service(), origin.store());
      if (!sender.store().isEmpty() && !lookedUp.contains(sender)) {
        fresh.add(sender);
      }
    }
    return fresh.isEmpty() ? Uni.createFrom().voidItem() : lookUp(fresh);
  }

  /** Reads the catalog, which has this service's own store from then on. */
  public Uni<Void> load() {
    return catalog.get().invoke(found -> stores = found).replaceWithVoid();
  }

  private Uni<Void> lookUp(Set<Sender> senders) {
    return Uni.createFrom()
        .deferred(this::load)
        .onFailure()
        .retry()
        .withBackOff(Duration.ofMillis(100), Duration.ofSeconds(2))
        .indefinitely()
        .invoke(() -> {
          if (lookedUp.size() > MOST_SENDERS) {
            lookedUp.clear();
          }
          lookedUp.addAll(senders);
        });
  }

  /** Whether a consumer may act on a record that has passed {@link #learn}. */
  public boolean accepts(ConsumerRecord<String, byte[]> record) {
    Origin origin = Origin.of(record.headers());
    return !isForeign(origin, record) && (state == null || !origin.isOutdatedBy(state));
  }

  /** Whether this same service has written a record, but from another store. */
  public boolean isOfTwin(ConsumerRecord<String, byte[]> record) {
    Origin origin = Origin.of(record.headers());
    return origin.service().equals(service) && isForeign(origin, record);
  }

  private boolean isForeign(Origin origin, ConsumerRecord<String, byte[]> record) {
    if (origin.store().isEmpty()) {
      return false;
    }
    Instant newest = null;
    for (Store store : stores) {
      if (store.service().equals(origin.service())) {
        if (store.id().equals(origin.store())) {
          return false;
        }
        newest = newest == null || store.since().isAfter(newest) ? store.since() : newest;
      }
    }
    if (newest == null) {
      return false;
    }
    ignored.increment();
    // The records of an earlier installation are older than this one.
    if (Origin.timeOf(record.headers()).isAfter(newest)) {
      noteConflict(origin.service(), record.topic());
    }
    return true;
  }

  private void noteConflict(String sender, String topic) {
    if (trouble().isEmpty()) {
      LOG.errorf(
          "service %s of another management plane is writing to topic %s; its records are ignored",
          sender, topic);
    }
    conflictEnds = clock.instant().plus(CONFLICT);
  }

  @Override
  public Optional<Trouble> trouble() {
    return clock.instant().isBefore(conflictEnds)
        ? Optional.of(
            new Trouble(
                "kafka-conflict",
                "Another management plane has written to the same Kafka topics."
                    + " This service ignores those records, but may have missed records from its own"
                    + " management plane. Stop the other management plane or give it its own topics, then run"
                    + " clusterctl republish."))
        : Optional.empty();
  }
}
