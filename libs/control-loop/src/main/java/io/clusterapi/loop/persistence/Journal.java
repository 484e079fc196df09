package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * What happened in this service, in order of revision. The newest entries stay in memory, so that
 * the relay and the watches usually need no query. Older entries come from the table.
 */
@ApplicationScoped
public class Journal {
  private static final Logger LOG = Logger.getLogger(Journal.class);
  private static final int MISSED_AT_ONCE = 500;
  static final String COLUMNS =
      "revision, change, topic, kind, namespace, name, cluster, former_cluster, uid, object,"
          + " payload, notes, aspects, committed_at";

  private final Pool pool;
  private final SecretSeal seal;
  private final int kept;
  private final long keptBytes;

  private final JournalEntry[] ring;
  private final long[] weights;
  private long weight;
  private long newest = -1;
  private long packed;
  private long oldestInRing = Long.MAX_VALUE;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final JournalFollowers followers = new JournalFollowers();
  private static final Map<String, Kind> KINDS_BY_TEXT = byText();

  /**
   * @param kept {@code capi.journal.kept-in-memory}: most entries kept in memory
   * @param keptBytes {@code capi.journal.bytes-in-memory}: memory they may take, estimated. An
   *     entry takes some ten kilobytes, and some megabytes for a large ConfigMap. A reader that is
   *     further behind reads the table.
   */
  public Journal(
      Pool pool,
      SecretSeal seal,
      @ConfigProperty(name = "capi.journal.kept-in-memory", defaultValue = "2000") int kept,
      @ConfigProperty(name = "capi.journal.bytes-in-memory", defaultValue = "8388608")
          long keptBytes) {
    this.pool = pool;
    this.seal = seal;
    this.kept = kept;
    this.keptBytes = keptBytes;
    this.ring = new JournalEntry[kept];
    this.weights = new long[kept];
  }

  /** Adds committed entries and notifies the listeners. Entries must come in order. */
  void append(List<JournalEntry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    synchronized (ring) {
      for (JournalEntry entry : entries) {
        keep(entry);
      }
    }
    for (Runnable listener : listeners) {
      try {
        listener.run();
      } catch (RuntimeException e) {
        // A listener that fails must not stop the writes.
        LOG.errorf(e, "a journal listener failed");
      }
    }
    followers.wake();
  }

  private void keep(JournalEntry entry) {
    long revision = entry.revision();
    if (newest >= 0 && revision != newest + 1) {
      // Another process wrote in between. Memory lacks its entries, so older ones are of no use.
      forgetBefore(revision);
    }
    oldestInRing = Math.min(oldestInRing, revision);
    forgetBefore(revision - kept + 1);
    int place = (int) (revision % kept);
    ring[place] = entry;
    weights[place] = entry.weight();
    weight += weights[place];
    newest = revision;
    while (weight > keptBytes && oldestInRing < newest) {
      forgetBefore(oldestInRing + 1);
    }
  }

  private void forgetBefore(long revision) {
    for (; oldestInRing < revision && oldestInRing <= newest; oldestInRing++) {
      int place = (int) (oldestInRing % kept);
      ring[place] = null;
      weight -= weights[place];
      weights[place] = 0;
    }
    oldestInRing = Math.max(oldestInRing, revision);
  }

  /** Sets the position before the first commit of this process. */
  void startAt(long revision) {
    synchronized (ring) {
      newest = Math.max(newest, revision);
    }
  }

  /** Revision of the newest entry that this process knows. */
  public long newest() {
    synchronized (ring) {
      return Math.max(newest, 0);
    }
  }

  /**
   * Calls a listener within every append. The committing thread waits for it, so it has to hand its
   * work to a thread of its own, as the relay does.
   */
  public void onAppend(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Wakes a follower after appends, on the caller's event loop or else on a thread of the pool. No
   * commit waits for it. Several appends may cause one wake.
   *
   * @return ends the wakes; one that is under way may still arrive
   */
  public Runnable follow(Runnable follower) {
    Executor here = JournalFollowers.here();
    followers.add(here, follower);
    return () -> followers.remove(here, follower);
  }

  /**
   * The entries in memory after a revision, without gaps. Empty when memory does not reach back
   * that far.
   */
  public Optional<List<JournalEntry>> inMemoryAfter(long revision, int limit) {
    synchronized (ring) {
      if (revision >= newest) {
        return Optional.of(List.of());
      }
      if (revision + 1 < oldestInRing) {
        return Optional.empty();
      }
      List<JournalEntry> entries = new ArrayList<>();
      for (long r = revision + 1; r <= newest && entries.size() < limit; r++) {
        entries.add(ring[(int) (r % kept)]);
      }
      return Optional.of(entries);
    }
  }

  /** Entries after a revision, in order, at most {@code limit}. */
  public Uni<List<JournalEntry>> after(long revision, int limit) {
    Optional<List<JournalEntry>> inMemory = inMemoryAfter(revision, limit);
    return inMemory.isPresent() ? Uni.createFrom().item(inMemory.get()) : stored(revision, limit);
  }

  /** As {@link #after}, but always from the table. */
  public Uni<List<JournalEntry>> stored(long revision, int limit) {
    return pool.preparedQuery(
            "select " + COLUMNS + " from journal where revision > $1 order by revision limit $2")
        .execute(Tuple.of(revision, limit))
        .call(new SchemaTable(pool)::learnPayloads)
        .map(rows -> {
          List<JournalEntry> entries = new ArrayList<>(rows.size());
          rows.forEach(row -> entries.add(entry(row, false)));
          return entries;
        });
  }

  /**
   * Entries that this process does not know yet, at most some hundreds.
   *
   * @param withPrevious whether their commits have stored the previous state of modified objects
   */
  Uni<List<JournalEntry>> followed(long after, long upTo, boolean withPrevious) {
    return pool.preparedQuery(
            "select "
                + COLUMNS
                + ", (select object from journal_previous p where p.revision = j.revision) as previous"
                + " from journal j where revision > $1 and revision <= $2 order by revision")
        .execute(Tuple.of(after, Math.min(upTo, after + MISSED_AT_ONCE)))
        .call(new SchemaTable(pool)::learnPayloads)
        .map(rows -> {
          List<JournalEntry> entries = new ArrayList<>(rows.size());
          rows.forEach(row -> entries.add(entry(row, withPrevious)));
          return entries;
        });
  }

  /** Packs the objects that were appended since the last call. For one thread. */
  public void pack() {
    List<JournalEntry> entries;
    synchronized (ring) {
      entries = inMemoryAfter(Math.max(packed, oldestInRing - 1), kept).orElse(List.of());
      packed = newest;
    }
    entries.forEach(JournalEntry::pack);
  }

  /** Oldest revision from which a watch can still start. */
  public Uni<Long> oldest() {
    return pool.query(
            "select coalesce((select min(revision) from journal), (select revision + 1 from clock)) - 1")
        .execute()
        .map(rows -> rows.iterator().next().getLong(0));
  }

  /** Revision of the last commit of any process, and the position of the relay. */
  public Uni<long[]> positions() {
    return pool.query("select c.revision, r.position from clock c, relay r")
        .execute()
        .map(rows -> rows.iterator().next())
        .map(row -> new long[] {row.getLong(0), row.getLong(1)});
  }

  /**
   * Deletes entries that were relayed and are older than this, and the ids of commands that Kafka
   * cannot deliver any more. Kafka deletes a segment a week after its last write, and a segment may
   * take writes for a week. Received tombstones are kept as long.
   */
  public Uni<Integer> prune(Duration age) {
    return pool.preparedQuery(
            "with gone as (delete from journal where committed_at < clock_timestamp() - $1::int * interval '1 second'"
                + " and revision <= (select least(position, history) from relay) returning revision),"
                + " previous as (delete from journal_previous where revision <= (select max(revision) from gone))"
                + " select count(*)::int from gone")
        .execute(Tuple.of((int) age.toSeconds()))
        .map(rows -> rows.iterator().next().getInteger(0))
        .call(() ->
            pool.query(
                    "with commands as (delete from inbox where taken_at < clock_timestamp() - interval '15 days')"
                        + " delete from tombstone where received_at < clock_timestamp() - interval '15 days'")
                .execute());
  }

  JournalEntry entry(Row row, boolean withPrevious) {
    JournalEntry.Change change = JournalEntry.Change.valueOf(row.getString("change"));
    RecordKey key =
        new RecordKey(
            row.getString("namespace"),
            row.getString("cluster"),
            simpleKind(row.getString("kind")),
            row.getString("name"));
    long revision = row.getLong("revision");
    StoredResource resource = null;
    if (row.getString("object") != null && isKnown(row.getString("kind"))) {
      Kind kind = kind(row.getString("kind"));
      ObjectNode object = read(kind, row.getString("object"), seal);
      resource =
          new StoredResource(
              kind,
              row.getString("uid"),
              key.namespace(),
              key.name(),
              key.cluster(),
              revision,
              ObjectShape.fillIn(object, revision));
    }
    return new JournalEntry(
        revision,
        change,
        resource,
        withPrevious && resource != null && change == JournalEntry.Change.MODIFIED
            ? previous(resource, row.getString("previous"))
            : null,
        row.getString("former_cluster"),
        row.getString("topic"),
        key,
        row.getBuffer("payload") == null ? null : row.getBuffer("payload").getBytes(),
        row.getString("uid"),
        acts(row.getString("notes")),
        row.getInteger("aspects"),
        row.getOffsetDateTime("committed_at").withOffsetSameInstant(ZoneOffset.UTC).toInstant());
  }

  /** Without a stored text, only the status has changed, and no reader compares that. */
  private StoredResource previous(StoredResource now, String text) {
    if (text == null) {
      return now;
    }
    ObjectNode object = read(now.kind(), text, seal);
    return new StoredResource(
        now.kind(),
        now.uid(),
        now.namespace(),
        now.name(),
        ObjectShape.cluster(now.kind(), object),
        now.revision() - 1,
        ObjectShape.fillIn(object, now.revision() - 1));
  }

  public static ObjectNode read(Kind kind, String text, SecretSeal seal) {
    try {
      ObjectNode object = (ObjectNode) Mapper.json().readTree(text);
      return SecretSeal.isSecret(kind) ? seal.open(object) : object;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** False for a kind of a newer build. Its rows stay as they are, and nothing reads them. */
  public static boolean isKnown(String kind) {
    return KINDS_BY_TEXT.containsKey(kind);
  }

  public static Set<String> knownKinds() {
    return KINDS_BY_TEXT.keySet();
  }

  /** Finds a kind by its text in the tables, {@code Kind.group}. */
  public static Kind kind(String text) {
    Kind kind = KINDS_BY_TEXT.get(text);
    if (kind == null) {
      throw new IllegalStateException(
          "the database contains a kind that this version does not support: " + text);
    }
    return kind;
  }

  private static String simpleKind(String text) {
    int dot = text.indexOf('.');
    return dot < 0 ? text : text.substring(0, dot);
  }

  private static Map<String, Kind> byText() {
    Map<String, Kind> kinds = new java.util.HashMap<>();
    Kinds.all().forEach(kind -> kinds.put(kind.toString(), kind));
    return kinds;
  }

  private static List<JournalEntry.Act> acts(String notes) {
    if (notes == null) {
      return List.of();
    }
    try {
      return Mapper.json().readValue(notes, new TypeReference<List<JournalEntry.Act>>() {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
