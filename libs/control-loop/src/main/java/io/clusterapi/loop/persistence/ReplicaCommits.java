package io.clusterapi.loop.persistence;

import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import io.vertx.pgclient.PgException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The statements of {@link Commits} and {@link ReceivedStates}. Each shows the terms of this
 * replica.
 */
@Singleton
public class ReplicaCommits {
  private static final String COMMIT =
      "select base, newest from commit_as_owner(require_current($1::text::jsonb, $8, $9),"
          + " $2, $3, $4, $5, $6, $7::text::jsonb)";
  private static final String ACCEPT =
      "select fresh, newest from accept_as_owner(require_current($1::text::jsonb, $5, true), $2, $3, $4)";

  /** The server takes no sessions yet, or {@code require_current} has refused a statement. */
  private static final String UNAVAILABLE = "57P03";

  private static final String FIND_ACCEPTED =
      """
      select 1 from view where (namespace, cluster, topic, kind, name) = ($1, $2, $3, $4, $5) and source_revision >= $6
      union all
      select 1 from tombstone where (namespace, cluster, topic, kind, name) = ($1, $2, $3, $4, $5) and revision >= $6
      """;

  /** Much shorter than the time for which the tables keep a tombstone. */
  private static final Duration ACCEPTED_KEPT = Duration.ofDays(1);

  private record Accepted(String topic, RecordKey key, long revision, long atNanos) {}

  private final Pool pool;
  private final Journal journal;
  private final Ownership ownership;
  private final Announcements announcements;
  private volatile Runnable onUnavailable = () -> {};

  /** The last received state that was news; null for none. */
  private volatile Accepted accepted;

  /**
   * @param base the revision before the first entry of the commit; 0 if it has none
   * @param newest the revision of the journal after the commit; 0 if no other replica follows it
   */
  record Written(long base, long newest) {}

  /** What the database checks and keeps for the transitions of one statement. */
  static final class Conditions {
    private final List<ClusterKey> planned = new ArrayList<>();
    private final Set<String> requested = new HashSet<>();
    private final List<String> compared = new ArrayList<>();
    private long leaderTerm;

    /** The plan of a cluster needs the term of its partition. */
    void addPlan(Transition transition, ClusterKey origin) {
      planned.add(origin);
      compare(transition);
    }

    /** A client's write needs no term. The revisions of its objects protect it. */
    void addRequest(Transition transition) {
      transition.resources().forEach(write -> requested.add(write.namespace()));
      compare(transition);
    }

    /** The step of a move needs the term of the leader. */
    void addMove(long term) {
      // No leader has the term of a process that never led.
      leaderTerm = term == 0 ? Long.MAX_VALUE : term;
    }

    /** Selectors compare labels, and the history compares specs. */
    private void compare(Transition transition) {
      for (Transition.ResourceWrite write : transition.resources()) {
        if (write.change() == ResourceChange.Type.MODIFIED
            && ((write.aspects() & JournalEntry.DESIRED) != 0
                || !ObjectShape.sameIdentity(write.previous().object(), write.object()))) {
          compared.add(write.uid());
        }
      }
    }
  }

  public ReplicaCommits(
      Pool pool, Journal journal, Ownership ownership, Announcements announcements) {
    this.pool = pool;
    this.journal = journal;
    this.ownership = ownership;
    this.announcements = announcements;
  }

  /**
   * Sets the listener for the statements that may need a check of the database. It must not block.
   */
  public void onUnavailable(Runnable listener) {
    onUnavailable = listener;
  }

  private Uni<RowSet<Row>> execute(String statement, Tuple values) {
    return pool.preparedQuery(statement)
        .execute(values)
        .onFailure(
            failure -> failure instanceof PgException pg && UNAVAILABLE.equals(pg.getSqlState()))
        .invoke(() -> onUnavailable.run());
  }

  /** Whether other replicas follow the journal. It then carries what they need, too. */
  private boolean isFollowed() {
    return ownership.epoch() > 0;
  }

  /** Whether this process gets a stored state from the journal, and not from {@link #accept}. */
  boolean comesByJournal(ReceivedState state) {
    return isFollowed() && state.key().cluster().isEmpty();
  }

  Uni<Written> write(TransitionJson json, Conditions conditions) {
    Tuple values =
        Tuple.of(
                json.text(journal.newest()),
                Math.max(conditions.leaderTerm, ownership.leaderTerm()),
                ownership.epoch())
            .addArrayOfLong(ownership.terms(conditions.planned))
            .addArrayOfString(conditions.requested.toArray(String[]::new))
            .addArrayOfString(conditions.compared.toArray(String[]::new))
            .addString(json.collectedText())
            .addLong(journal.newest())
            .addBoolean(!conditions.planned.isEmpty());
    return execute(COMMIT, values)
        .map(rows -> {
          if (rows.size() == 0) {
            throw ownership.superseded(
                "the database rejected a commit because this replica no longer owns the"
                    + " partition");
          }
          Row row = rows.iterator().next();
          if (row.getLong(0) > 0 || row.getLong(1) > journal.newest()) {
            announcements.announce(row.getLong(1));
          }
          return new Written(row.getLong(0), row.getLong(1));
        });
  }

  /**
   * Stores received states, and answers the new ones that do not come by the journal.
   *
   * @param follower gets the revision of the journal that has the new shared states
   */
  Uni<List<ReceivedState>> accept(
      List<ReceivedState> states, String argument, LongConsumer follower) {
    List<ClusterKey> keys =
        states.stream()
            .map(state -> new ClusterKey(state.key().namespace(), state.key().cluster()))
            .toList();
    return execute(
            ACCEPT,
            Tuple.of(argument, ownership.leaderTerm(), ownership.epoch())
                .addArrayOfLong(ownership.terms(keys))
                .addLong(journal.newest()))
        .map(rows -> {
          if (rows.size() == 0) {
            throw ownership.superseded(
                "the database did not store object states received from Kafka, because this replica no"
                    + " longer owns their partition");
          }
          Row row = rows.iterator().next();
          announcements.announce(row.getLong(1));
          follower.accept(row.getLong(1));
          List<ReceivedState> fresh =
              Arrays.stream(row.getArrayOfIntegers(0)).map(n -> states.get(n - 1)).toList();
          if (!fresh.isEmpty()) {
            ReceivedState last = fresh.getLast();
            accepted = new Accepted(last.topic(), last.key(), last.revision(), System.nanoTime());
          }
          return fresh;
        });
  }

  /**
   * Whether the tables lack the last state that this process has stored. Such a write takes no
   * revision, so nothing else would show its loss.
   */
  public Uni<Boolean> hasLostReceivedState() {
    Accepted last = accepted;
    if (last == null
        || last.revision() == 0
        || System.nanoTime() - last.atNanos() > ACCEPTED_KEPT.toNanos()) {
      return Uni.createFrom().item(false);
    }
    RecordKey key = last.key();
    return pool.preparedQuery(FIND_ACCEPTED)
        .execute(
            Tuple.of(
                key.namespace(),
                key.cluster(),
                last.topic(),
                key.kind(),
                key.name(),
                last.revision()))
        .map(rows -> rows.size() == 0);
  }

  /** The newest revision, once a running commit has ended. */
  Uni<Long> awaitClock() {
    return pool.query("select revision from clock for share")
        .execute()
        .map(rows -> rows.iterator().next().getLong(0));
  }

  /** Reads the entries that this process lacks up to a committed revision, in order. */
  Uni<Void> readUpTo(long revision, Consumer<List<JournalEntry>> reader) {
    long known = journal.newest();
    if (known >= revision) {
      return Uni.createFrom().voidItem();
    }
    return journal
        .followed(known, revision, isFollowed())
        .chain(entries -> {
          if (entries.isEmpty() || entries.getLast().revision() != known + entries.size()) {
            throw ownership.superseded(
                "the change journal no longer has all entries after revision %d, so this replica cannot catch up"
                    .formatted(known));
          }
          journal.append(entries);
          reader.accept(entries);
          return readUpTo(revision, reader);
        });
  }
}
