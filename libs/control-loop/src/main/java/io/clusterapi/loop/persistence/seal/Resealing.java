package io.clusterapi.loop.persistence.seal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.persistence.seal.SecretSeal.Keys;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.spec.SecretKeySpec;
import org.jboss.logging.Logger;

/**
 * Seals the stored Secrets again when the key file has a new first key, and counts them by key. The
 * count proves that a key may leave the file. It changes only their stored form, so it writes no
 * journal entry.
 */
@Singleton
public class Resealing implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(Resealing.class);
  private static final int PAGE = 50;

  /**
   * Another replica may see the new key some minutes later, and seal with the old one until then.
   * So the count is repeated each minute, until so many in a row have found nothing to do.
   */
  private static final int QUIET_RUNS = 10;

  private static final Duration BETWEEN_RUNS = Duration.ofMinutes(1);

  /** The journal comes last, since commits copy Secrets into it. */
  private static final List<Table> TABLES =
      List.of(
          new Table("resource", "resource", "uid", ""),
          new Table("remains", "remains", "uid", ""),
          new Table("journal", "journal", "revision", -1L),
          new Table(
              "journal_previous",
              "journal_previous join (select revision, kind from journal) kinds using (revision)",
              "revision",
              -1L));

  /**
   * A table that holds sealed Secrets.
   *
   * @param withKind the table's rows with their kinds, in SQL
   * @param start a value below all of the key column
   */
  private record Table(String name, String withKind, String key, Object start) {
    String read() {
      return "select %2$s, object from %1$s where kind = $1 and %2$s > $2 and object is not null order by %2$s limit %3$d"
          .formatted(withKind, key, PAGE);
    }

    /** Writes nothing if a commit in between has sealed the Secret itself. */
    String write() {
      return "update %s set object = $3 where %s = $1 and object = $2".formatted(name, key);
    }
  }

  /** What one run has found, before it sealed anything again. */
  private static final class Count {
    final Keys keys;
    final Map<SecretKeySpec, Integer> byKey = new HashMap<>();
    int locked;
    String firstLocked;

    Count(Keys keys) {
      this.keys = keys;
    }

    int of(SecretKeySpec key) {
      return byKey.getOrDefault(key, 0);
    }

    int underRemovedKeys() {
      return keys.removed().stream().mapToInt(this::of).sum();
    }

    int underFormerKeys() {
      return keys.all().skip(1).mapToInt(this::of).sum();
    }
  }

  private final Pool pool;
  private final SecretSeal seal;
  private final Clock clock;
  private final MultiGauge gauge;
  private Keys counted;
  private Instant nextRun = Instant.MAX;
  private int quietRuns;
  private boolean running;

  /** Null before the first run. */
  private volatile Count lastCount;

  public Resealing(Pool pool, SecretSeal seal, Clock clock, MeterRegistry metrics) {
    this.pool = pool;
    this.seal = seal;
    this.clock = clock;
    this.gauge =
        MultiGauge.builder("capi.stored.secrets")
            .description(
                "Number of stored Secret versions for each encryption key, labeled with the key's line"
                    + " number in capi.secrets.key-file. Counted at startup and after each change to that file")
            .register(metrics);
  }

  /** Looks at the key file. It reads the Secrets only after a start or a change of that file. */
  public Uni<Void> runIfDue() {
    return Uni.createFrom()
        .deferred(() -> begin().map(this::run).orElseGet(Uni.createFrom()::voidItem));
  }

  @Override
  public Optional<Trouble> trouble() {
    Count count = lastCount;
    if (seal.hasMissed() || (count != null && count.locked > 0)) {
      return Optional.of(
          new Trouble(
              "secrets",
              "No key in capi.secrets.key-file decrypts some stored Secrets, so their clusters are blocked."
                  + " Add the key that encrypted them to that file as another line."));
    }
    if (count != null && count.underRemovedKeys() > 0) {
      return Optional.of(
          new Trouble(
              "secrets",
              "Some stored Secrets are encrypted with a key that was removed from capi.secrets.key-file."
                  + " Only this process still has that key, and it is re-encrypting the Secrets."
                  + " Do not restart this process until the re-encryption has finished."));
    }
    return Optional.empty();
  }

  private synchronized Optional<Count> begin() {
    if (running || !seal.hasKeyFile()) {
      return Optional.empty();
    }
    Keys keys = seal.keys();
    if (!keys.equals(counted)) {
      counted = keys;
      quietRuns = 0;
    } else if (clock.instant().isBefore(nextRun)) {
      return Optional.empty();
    }
    running = true;
    nextRun = clock.instant().plus(BETWEEN_RUNS);
    return Optional.of(new Count(keys));
  }

  private Uni<Void> run(Count count) {
    Uni<Void> all = Uni.createFrom().voidItem();
    for (Table table : TABLES) {
      all = all.chain(() -> runThrough(table, count));
    }
    return all.invoke(() -> report(count)).eventually(this::end);
  }

  private synchronized void end() {
    running = false;
  }

  private Uni<Void> runThrough(Table table, Count count) {
    AtomicReference<Object> last = new AtomicReference<>(table.start());
    return Uni.createFrom()
        .deferred(() -> runPage(table, last, count))
        .repeat()
        .whilst(rows -> rows == PAGE)
        .onItem()
        .ignoreAsUni();
  }

  /** Returns the number of rows after {@code last} that it read, and advances {@code last}. */
  private Uni<Integer> runPage(Table table, AtomicReference<Object> last, Count count) {
    return pool.preparedQuery(table.read())
        .execute(Tuple.of(Kinds.of(Secret.class).toString(), last.get()))
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .flatMap(rows -> {
          List<Tuple> writes = new ArrayList<>();
          for (Row row : rows) {
            last.set(row.getValue(table.key()));
            String stored = row.getString("object");
            reseal(stored, count).ifPresent(next -> writes.add(Tuple.of(last.get(), stored, next)));
          }
          return writes.isEmpty()
              ? Uni.createFrom().item(rows.size())
              : pool.preparedQuery(table.write()).executeBatch(writes).replaceWith(rows.size());
        });
  }

  /** Counts a stored Secret. Returns its new text if a former key has sealed it. */
  private Optional<String> reseal(String stored, Count count) {
    ObjectNode secret;
    try {
      secret = (ObjectNode) Mapper.json().readTree(stored);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored Secret is not JSON", e);
    }
    if (!SecretSeal.isSealed(secret)) {
      return Optional.empty();
    }
    Optional<SecretKeySpec> key = SecretSeal.findKey(secret, count.keys);
    if (key.isPresent()) {
      count.byKey.merge(key.get(), 1, Integer::sum);
    } else if (count.locked++ == 0) {
      count.firstLocked = SecretSeal.name(secret);
    }
    return key.filter(found -> !found.equals(count.keys.first()))
        .map(_ -> seal.seal(seal.open(secret)).toString());
  }

  private synchronized void report(Count count) {
    show(count);
    lastCount = count;
    if (count.locked > 0) {
      LOG.errorf(
          "no key in capi.secrets.key-file decrypts %d stored Secrets, such as %s; their clusters"
              + " are blocked. Add the key that encrypted them to that file as another line",
          count.locked, count.firstLocked);
    }
    for (SecretKeySpec key : count.keys.removed()) {
      if (count.of(key) > 0) {
        LOG.warnf(
            "capi.secrets.key-file no longer has the key %s, which encrypted %d stored Secrets."
                + " This process still has that key in memory; do not stop the process until the metric"
                + " capi_stored_secrets is 0 for the key",
            id(key), count.of(key));
      }
    }
    boolean hasFormerKeys = count.keys.all().count() > 1;
    if (count.underFormerKeys() > 0) {
      LOG.infof(
          "%d stored Secrets used an older key in capi.secrets.key-file and are being re-encrypted"
              + " with the first key",
          count.underFormerKeys());
      quietRuns = 0;
      nextRun = clock.instant();
      return;
    }
    if (++quietRuns == 1 && hasFormerKeys && count.locked == 0) {
      LOG.infof(
          "all stored Secrets are encrypted with %s, the first key in capi.secrets.key-file",
          id(count.keys.first()));
    }
    // A locked Secret may go without a change of the file, and the health must show that.
    if (count.locked == 0 && (quietRuns >= QUIET_RUNS || !hasFormerKeys)) {
      nextRun = Instant.MAX;
    }
  }

  private void show(Count count) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (SecretKeySpec key : count.keys.all().toList()) {
      int line = count.keys.listed().indexOf(key) + 1;
      rows.add(row(id(key), line == 0 ? "removed" : String.valueOf(line), count.of(key)));
    }
    rows.add(row("unknown", "none", count.locked));
    gauge.register(rows, true);
  }

  private static MultiGauge.Row<?> row(String key, String line, int secrets) {
    return MultiGauge.Row.of(Tags.of("key", key, "line", line), () -> secrets);
  }

  private static String id(SecretKeySpec key) {
    return SealKeys.id(key.getEncoded());
  }
}
