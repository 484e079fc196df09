package io.clusterapi.loop.messaging;

import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.PublishedRows;
import io.clusterapi.loop.persistence.PublishedRows.Checkpoint;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * Searches this service's compacted topics for late records of a former leader, and has the relay
 * correct them. Compaction would keep their stale states for ever (ADR 0068).
 */
@Singleton
public class TopicCheck {
  private static final Logger LOG = Logger.getLogger(TopicCheck.class);
  private static final Duration EVERY = Duration.ofMinutes(1);
  private static final Duration WHILE_BEHIND = Duration.ofSeconds(2);
  private static final int CORRECTED_AT_ONCE = 100;

  private final String service;
  private final TopicSetup setup;
  private final TopicReader reader;
  private final PublishedRows rows;
  private final Journal journal;
  private final Relay relay;
  private final Vertx vertx;
  private final RecordFilter filter;
  private final Set<String> topics = new TreeSet<>();

  /** Null until they are read. */
  private volatile List<Checkpoint> checkpoints;

  TopicCheck(
      ServiceDefinition definition,
      TopicSetup setup,
      TopicReader reader,
      PublishedRows rows,
      Journal journal,
      Relay relay,
      Vertx vertx,
      RecordFilter filter) {
    this.filter = filter;
    this.service = definition.name();
    this.setup = setup;
    this.reader = reader;
    this.rows = rows;
    this.journal = journal;
    this.relay = relay;
    this.vertx = vertx;
    topics.addAll(RecordFactory.objectTopics(definition));
  }

  /** Starts in a leader. The first leader of a service has no predecessor to correct. */
  public void start(long term) {
    if (term > 1) {
      setup.done().thenRun(() -> checkAfter(EVERY));
    }
  }

  private void checkAfter(Duration pause) {
    vertx.setTimer(
        pause.toMillis(),
        _ ->
            load()
                .emitOn(TopicSetup.OWN_THREAD)
                .chain(this::check)
                .subscribe()
                .with(this::checkAfter, this::failed));
  }

  /** The journal still has every entry that the last leader may have had under way. */
  private Uni<?> load() {
    if (checkpoints != null) {
      return Uni.createFrom().voidItem();
    }
    return rows.journalTopics()
        .invoke(topics::addAll)
        .chain(rows::checkpoints)
        .invoke(stored -> {
          stored.forEach(checkpoint -> topics.add(checkpoint.topic()));
          checkpoints = stored;
        });
  }

  /** Blocks. Answers the pause before the next check. */
  private Uni<Duration> check() {
    LateRecords search = new LateRecords(service, checkpoints);
    Map<TopicPartition, Long> next =
        reader.read(
            topics, search.offsets(), record -> filter.isOfTwin(record) || search.take(record));
    if (next.equals(search.offsets())) {
      return Uni.createFrom().item(EVERY);
    }
    List<Checkpoint> reached = search.checkpoints(next, journal.newest());
    List<LateRecords.Late> late = search.found();
    Uni<Void> corrected = Uni.createFrom().voidItem();
    for (int start = 0; start < late.size(); start += CORRECTED_AT_ONCE) {
      List<LateRecords.Late> part =
          late.subList(start, Math.min(start + CORRECTED_AT_ONCE, late.size()));
      corrected = corrected.chain(() -> relay.correct(part));
    }
    return corrected
        .chain(() -> rows.save(reached))
        .invoke(() -> checkpoints = reached)
        .replaceWith(search.hasRoom() ? EVERY : WHILE_BEHIND);
  }

  private void failed(Throwable failure) {
    LOG.infof(
        "the check for out-of-order Kafka records failed; retrying in a minute: %s",
        failure.getMessage());
    checkAfter(EVERY);
  }
}
