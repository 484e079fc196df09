package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.avro.specific.SpecificRecord;

/**
 * Stores the states that other services publish: one statement for each batch of records, without
 * outdated states.
 */
@ApplicationScoped
public class ReceivedStates {
  private final Pool pool;
  private final ReplicaCommits replica;
  private final Commits commits;

  public ReceivedStates(Pool pool, ReplicaCommits replica, Commits commits) {
    this.pool = pool;
    this.replica = replica;
    this.commits = commits;
  }

  /**
   * One record from a state topic.
   *
   * @param revision resource version given by its owner; 0 for a tombstone without one
   * @param payload encoded value, null for a tombstone
   * @param state decoded value, null for a tombstone
   * @param relevant whether the service uses the state. An irrelevant state is stored only over an
   *     earlier state of the same object, which must not become stale
   * @param gone UID of the object that was deleted; empty for a state, and for a tombstone that
   *     ends a publication while the object still exists
   */
  public record ReceivedState(
      String topic,
      RecordKey key,
      long revision,
      byte[] payload,
      SpecificRecord state,
      boolean relevant,
      Optional<String> gone) {

    public ReceivedState(
        String topic,
        RecordKey key,
        long revision,
        byte[] payload,
        SpecificRecord state,
        boolean relevant) {
      this(topic, key, revision, payload, state, relevant, Optional.empty());
    }
  }

  /**
   * Stores a batch and answers the states that were new, in order. After a failure, subscribing
   * again also answers states that the failed try may have stored: the tables have them, but the
   * clusters in memory do not. An active replica gets shared states from the journal instead.
   */
  public Uni<List<ReceivedState>> accept(List<ReceivedState> batch) {
    if (batch.isEmpty()) {
      return Uni.createFrom().item(List.of());
    }
    // The newest state of each key is enough, since states are whole. It need not be the last one:
    // a relay that sends again after a fault may end a batch with an old state.
    Map<String, ReceivedState> newest = new LinkedHashMap<>();
    for (ReceivedState received : batch) {
      String id = received.topic() + " " + received.key();
      ReceivedState known = newest.get(id);
      if (known == null || !isOlder(received, known)) {
        newest.remove(id);
        newest.put(id, received);
      }
    }
    List<ReceivedState> states = new ArrayList<>(newest.values());
    ArrayNode argument = Mapper.json().createArrayNode();
    for (ReceivedState received : states) {
      ObjectNode row = argument.addObject();
      row.put("topic", received.topic()).put("ns", received.key().namespace());
      row.put("cluster", received.key().cluster()).put("kind", received.key().kind());
      row.put("name", received.key().name()).put("revision", received.revision());
      row.put("heeded", received.relevant());
      if (received.state() != null && received.state().get(0) instanceof Meta meta) {
        row.put("created", meta.getCreatedAt().getEpochSecond());
      }
      received.gone().ifPresent(uid -> row.put("gone", uid));
      row.put(
          "payload",
          received.payload() == null
              ? null
              : Base64.getEncoder().encodeToString(received.payload()));
    }
    AtomicBoolean unsure = new AtomicBoolean();
    return Uni.createFrom()
        .deferred(() -> {
          Uni<List<ReceivedState>> changes =
              replica.accept(states, argument.toString(), commits::follow);
          return unsure.get() ? changes.chain(() -> held(states)) : changes;
        })
        .onFailure()
        .invoke(() -> unsure.set(true));
  }

  /**
   * The states that the tables have with this very revision, and those that the tables no longer
   * have.
   */
  private Uni<List<ReceivedState>> held(List<ReceivedState> states) {
    return pool.preparedQuery(
            "select topic, namespace, cluster, kind, name, source_revision from view"
                + " where namespace = any($1) and cluster = any($2)")
        .execute(
            Tuple.of(
                states.stream()
                    .map(observation -> observation.key().namespace())
                    .toArray(String[]::new),
                states.stream()
                    .map(observation -> observation.key().cluster())
                    .toArray(String[]::new)))
        .map(rows -> {
          Map<String, Long> revisions = new HashMap<>();
          for (Row row : rows) {
            RecordKey key =
                new RecordKey(
                    row.getString("namespace"),
                    row.getString("cluster"),
                    row.getString("kind"),
                    row.getString("name"));
            revisions.put(row.getString("topic") + " " + key, row.getLong("source_revision"));
          }
          return states.stream()
              .filter(state -> !replica.comesByJournal(state))
              .filter(observation ->
                  Objects.equals(
                      revisions.get(observation.topic() + " " + observation.key()),
                      observation.payload() == null ? null : (Long) observation.revision()))
              .toList();
        });
  }

  private static boolean isOlder(ReceivedState received, ReceivedState known) {
    return received.revision() != 0
        && known.revision() != 0
        && received.revision() < known.revision();
  }
}
