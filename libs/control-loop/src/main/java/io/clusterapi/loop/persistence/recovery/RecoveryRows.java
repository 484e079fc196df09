package io.clusterapi.loop.persistence.recovery;

import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.model.recovery.RecoveryState;
import io.clusterapi.model.recovery.RecoveryState.Phase;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;

/**
 * Stores the state of a recovery. Each change is a compare-and-set. The first and the last also
 * raise the round of the table {@code sharing}, which every replica follows.
 */
@Singleton
public class RecoveryRows {
  private static final String TELL_REPLICAS =
      " update sharing set round = round + 1 where exists (select from changed)";

  private static final String REPORT_LOSS =
      """
      with changed as (
        update kafka_recovery set round = round + (phase <> 'Preparing')::int, phase = 'Preparing', awaited = '' returning 1),
      rewinds as (
        insert into pending_rewind (topic, number, to_start) select *, true from unnest($1::text[], $2::int[]))
      """;

  private static final String JOIN =
      """
      with changed as (update kafka_recovery set round = $1, phase = 'Preparing' where round < $1 returning 1)
      """;

  private static final String CONTINUE =
      """
      update kafka_recovery set awaited = $3,
        phase = case when (phase, $2::text) in (('Prepared', 'Republishing'), ('Republished', 'CatchingUp')) then $2 else phase end
      where round = $1 and phase <> 'Finished'
      """;

  /** A republished command stays in Kafka as long as a new one, so its id has to stay as long. */
  private static final String FINISH =
      """
      with changed as (
        update kafka_recovery set phase = 'Finished', awaited = '' where round = $1 and phase = 'CatchingUp' returning 1),
      renewed as (update inbox set taken_at = clock_timestamp() where exists (select from changed))
      """;

  private static final String PLAN_REWINDS =
      """
      with wanted as (select * from unnest($1::text[], $2::int[]) as w(topic, number)),
      vanished as (delete from pending_rewind where (topic, number) not in (table wanted))
      insert into pending_rewind (topic, number, to_start)
      select *, false from wanted where (topic, number) not in (select topic, number from pending_rewind)
      """;

  /**
   * A consumer has to go back in a partition.
   *
   * @param toStart false to go back only to the committed offset
   */
  public record Rewind(long id, TopicPartition partition, boolean toStart) {}

  private final Pool pool;
  private final Locks locks;
  private final Announcements announcements;

  RecoveryRows(Pool pool, Locks locks, Announcements announcements) {
    this.pool = pool;
    this.locks = locks;
    this.announcements = announcements;
  }

  public Uni<RecoveryState> read() {
    return pool.query("select round, phase, awaited from kafka_recovery")
        .execute()
        .map(rows -> rows.iterator().next())
        .map(row ->
            new RecoveryState(row.getLong(0), Phase.valueOf(row.getString(1)), row.getString(2)));
  }

  /**
   * Begins a round, unless one has only just begun.
   *
   * @param reread the damaged partitions that this service consumes
   */
  public Uni<Void> reportLoss(List<TopicPartition> reread) {
    return changeForAll(REPORT_LOSS, toColumns(reread));
  }

  /** Follows an order of the gateway. An outdated or repeated order changes no phase. */
  public Uni<Void> obey(RecoveryState order) {
    return changeForAll(JOIN, Tuple.of(order.round()))
        .chain(() ->
            execute(CONTINUE, Tuple.of(order.round(), order.phase().name(), order.awaited())));
  }

  public Uni<Void> advance(RecoveryState from, Phase to) {
    return execute(
        "update kafka_recovery set phase = $3 where round = $1 and phase = $2",
        Tuple.of(from.round(), from.phase().name(), to.name()));
  }

  public Uni<Void> finish(long round) {
    return changeForAll(FINISH, Tuple.of(round));
  }

  /** Asks for a rewind of exactly these partitions. A pending rewind to the start stays one. */
  public Uni<Void> planRewinds(List<TopicPartition> consumed) {
    return execute(PLAN_REWINDS, toColumns(consumed));
  }

  public Uni<List<Rewind>> listRewinds() {
    return pool.query("select id, topic, number, to_start from pending_rewind order by id")
        .execute()
        .map(rows ->
            StreamSupport.stream(rows.spliterator(), false).map(RecoveryRows::toRewind).toList());
  }

  public Uni<Void> removeRewinds(List<Rewind> done) {
    return execute(
        "delete from pending_rewind where id = any($1)",
        Tuple.tuple().addArrayOfLong(done.stream().map(Rewind::id).toArray(Long[]::new)));
  }

  static Tuple toColumns(List<TopicPartition> partitions) {
    return Tuple.of(
        partitions.stream().map(TopicPartition::topic).toArray(String[]::new),
        partitions.stream().map(TopicPartition::partition).toArray(Integer[]::new));
  }

  private static Rewind toRewind(Row row) {
    return new Rewind(
        row.getLong(0), new TopicPartition(row.getString(1), row.getInteger(2)), row.getBoolean(3));
  }

  private Uni<Void> changeForAll(String change, Tuple values) {
    return pool.preparedQuery(change + TELL_REPLICAS)
        .execute(values)
        .invoke(rows -> {
          if (rows.rowCount() > 0) {
            locks.wake();
            announcements.announceRound();
          }
        })
        .replaceWithVoid();
  }

  private Uni<Void> execute(String statement, Tuple values) {
    return pool.preparedQuery(statement).execute(values).replaceWithVoid();
  }
}
