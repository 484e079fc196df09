package io.clusterapi.loop.persistence.recovery;

import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;

/** Stores {@link RecordSample}s. Any replica may: a surplus sample costs at most a recovery. */
@Singleton
public class SampleRows {
  private static final String COLUMNS = "topic, number, record_offset, fingerprint";
  private static final String GIVEN =
      "select * from unnest($1::text[], $2::int[], $3::bigint[], $4::bigint[])";

  private static final String INSERT =
      "insert into record_sample ("
          + COLUMNS
          + ") "
          + GIVEN
          + " order by 1, 2, 3, 4 on conflict do nothing";

  private final Pool pool;

  SampleRows(Pool pool) {
    this.pool = pool;
  }

  public Uni<List<RecordSample>> list(int limit) {
    return pool.preparedQuery(
            "select " + COLUMNS + " from record_sample order by 1, 2, 3, 4 limit $1")
        .execute(Tuple.of(limit))
        .map(rows ->
            StreamSupport.stream(rows.spliterator(), false).map(SampleRows::toSample).toList());
  }

  public Uni<Void> add(Collection<RecordSample> samples) {
    return execute(INSERT, samples);
  }

  /** Also saves the journal's revision up to which everything is published. */
  public Uni<Void> addWithPosition(Collection<RecordSample> samples, long position) {
    return pool.preparedQuery(
            "with added as (" + INSERT + ") update relay set position = $5 where position < $5")
        .execute(toColumns(samples).addLong(position))
        .replaceWithVoid();
  }

  public Uni<Void> remove(Collection<RecordSample> samples) {
    return execute("delete from record_sample where (" + COLUMNS + ") in (" + GIVEN + ")", samples);
  }

  private Uni<Void> execute(String statement, Collection<RecordSample> samples) {
    if (samples.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return pool.preparedQuery(statement).execute(toColumns(samples)).replaceWithVoid();
  }

  private static Tuple toColumns(Collection<RecordSample> samples) {
    return RecoveryRows.toColumns(samples.stream().map(RecordSample::partition).toList())
        .addArrayOfLong(samples.stream().map(RecordSample::offset).toArray(Long[]::new))
        .addArrayOfLong(samples.stream().map(RecordSample::fingerprint).toArray(Long[]::new));
  }

  private static RecordSample toSample(Row row) {
    return new RecordSample(
        new TopicPartition(row.getString(0), row.getInteger(1)), row.getLong(2), row.getLong(3));
  }
}
