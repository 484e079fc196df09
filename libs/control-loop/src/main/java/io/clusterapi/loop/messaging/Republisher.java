package io.clusterapi.loop.messaging;

import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.PublishedRows;
import io.clusterapi.loop.persistence.PublishedRows.TopicKey;
import io.clusterapi.loop.persistence.RepublishRows;
import io.clusterapi.loop.persistence.RepublishRows.Page;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * Publishes this service's store again, with the original revisions and ids. Each page goes out
 * between two chunks of the {@link Relay}, so no key ends with an outdated record. All methods
 * block.
 */
@Singleton
public class Republisher {
  private static final Logger LOG = Logger.getLogger(Republisher.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int KEYS_AT_ONCE = 5000;
  private static final int CORRECTED_AT_ONCE = 100;

  private final RepublishRows rows;
  private final PublishedRows published;
  private final Relay relay;
  private final TopicReader reader;
  private final RecordFilter filter;
  private final RecordFactory factory;
  private final String source;
  private final List<String> objectTopics;
  private final Set<String> observationTopics;

  Republisher(
      ServiceDefinition definition,
      RepublishRows rows,
      PublishedRows published,
      Relay relay,
      TopicReader reader,
      RecordFilter filter) {
    this.filter = filter;
    this.rows = rows;
    this.published = published;
    this.relay = relay;
    this.reader = reader;
    this.factory = new RecordFactory(definition, new EventCodec());
    this.source = "/capi/" + definition.name();
    this.objectTopics = RecordFactory.objectTopics(definition);
    // The same table has the states that the service has received.
    this.observationTopics =
        Topics.ALL.stream()
            .filter(topic ->
                topic.kind() == Topic.Kind.STATE && !definition.subscriptions().contains(topic))
            .map(Topic::name)
            .collect(Collectors.toSet());
  }

  /** Returns when Kafka has acknowledged everything. After a failure, call it again. */
  public void republish() {
    long position = await(relay.betweenChunks(relay::publishCommitted));
    int tombstones = sendPages(rows.tombstones(position), this::sendTombstones) + retractAbsent();
    int states =
        sendPages(rows.objects(), this::send)
            + sendPages(rows.observations(observationTopics), this::send);
    int commands = sendPages(rows.commands(position), this::send);
    LOG.infof("republished %d states, %d deletions and %d commands", states, tombstones, commands);
  }

  private int sendPages(Uni<Page> first, Function<List<JournalEntry>, Uni<Void>> sender) {
    int count = 0;
    for (Optional<Uni<Page>> next = Optional.of(first); next.isPresent(); ) {
      Uni<Page> read = next.get();
      Page page =
          await(relay.betweenChunks(() -> read.call(found -> sender.apply(found.entries()))));
      count += page.entries().size();
      next = page.next();
    }
    return count;
  }

  private Uni<Void> send(List<JournalEntry> entries) {
    return relay.publishUpTo(newestOf(entries)).chain(() -> relay.publish(entries));
  }

  private Uni<Void> sendTombstones(List<JournalEntry> removals) {
    List<TopicKey> keys =
        removals.stream().map(one -> new TopicKey(one.topic(), one.key())).toList();
    return published
        .current(keys, Long.MAX_VALUE)
        .call(current -> relay.publishUpTo(newestOf(current)))
        .chain(current ->
            relay.sendAll(
                removals.stream()
                    .flatMap(one -> factory.repeatRemoval(one, current).stream())
                    .toList()));
  }

  /** Ends the states whose tombstones are too old for the store, as on a broker from a backup. */
  private int retractAbsent() {
    Set<String> topics = new TreeSet<>(objectTopics);
    topics.addAll(observationTopics);
    Map<TopicPartition, Long> ends = reader.inspect(Set.of(), List.of()).ends();
    Map<TopicKey, Long> absent = new LinkedHashMap<>();
    Map<TopicPartition, Long> offsets = Map.of();
    do {
      Map<TopicKey, Long> live = new LinkedHashMap<>();
      offsets =
          reader.read(
              topics,
              offsets,
              record -> {
                track(record, live, absent);
                return live.size() < KEYS_AT_ONCE;
              });
      await(published.findAbsent(List.copyOf(live.keySet())))
          .forEach(key -> absent.put(key, live.get(key)));
    } while (offsets.entrySet().stream()
            .anyMatch(next -> next.getValue() < ends.getOrDefault(next.getKey(), 0L))
        && isStillThere(ends));
    List<LateRecords.Late> stale =
        absent.entrySet().stream()
            .map(one -> new LateRecords.Late(one.getKey(), one.getValue(), false))
            .toList();
    for (int start = 0; start < stale.size(); start += CORRECTED_AT_ONCE) {
      await(relay.correct(stale.subList(start, Math.min(start + CORRECTED_AT_ONCE, stale.size()))));
    }
    return stale.size();
  }

  /** After a further loss, the search would never reach these ends. That loss has its own round. */
  private boolean isStillThere(Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Long> now = reader.inspect(Set.of(), List.of()).ends();
    return ends.keySet().stream().allMatch(one -> now.getOrDefault(one, 0L) >= ends.get(one));
  }

  private void track(
      ConsumerRecord<String, byte[]> record, Map<TopicKey, Long> live, Map<TopicKey, Long> absent) {
    LateRecords.parse(record)
        .ifPresent(last -> {
          live.remove(last.place());
          absent.remove(last.place());
          if (!last.tombstone()
              && source.equals(CloudEvents.text(record.headers(), "ce_source"))
              && !filter.isOfTwin(record)) {
            live.put(last.place(), last.revision());
          }
        });
  }

  private static long newestOf(List<JournalEntry> entries) {
    return entries.stream().mapToLong(JournalEntry::revision).max().orElse(0);
  }

  private static <T> T await(Uni<T> answer) {
    return answer.await().atMost(PATIENCE);
  }
}
