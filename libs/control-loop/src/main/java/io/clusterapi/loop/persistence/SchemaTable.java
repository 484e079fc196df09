package io.clusterapi.loop.persistence;

import io.clusterapi.schemas.KnownSchemas;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;

/** The schemas of stored payloads. A payload of another build is readable without Kafka. */
public record SchemaTable(Pool pool) {

  /** Learns the schemas of the rows' column {@code payload}. Known schemas cost no query. */
  Uni<Void> learnPayloads(RowSet<Row> rows) {
    List<byte[]> payloads = new ArrayList<>();
    for (Row row : rows) {
      var payload = row.getBuffer("payload");
      if (payload != null) {
        payloads.add(payload.getBytes(0, Math.min(10, payload.length())));
      }
    }
    return learn(KnownSchemas.OF_PROCESS.findMissing(payloads));
  }

  /** Learns those of the schemas that the table has. */
  public Uni<Void> learn(Set<Long> fingerprints) {
    if (fingerprints.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return pool.preparedQuery(
            "select fingerprint, definition from event_schema where fingerprint = any($1)")
        .execute(Tuple.tuple().addArrayOfLong(fingerprints.toArray(Long[]::new)))
        .invoke(rows ->
            rows.forEach(row ->
                KnownSchemas.parse(row.getLong(0), row.getString(1))
                    .ifPresent(KnownSchemas.OF_PROCESS::learn)))
        .replaceWithVoid();
  }

  /** Stores schemas and then learns them, so that no payload is stored before its schema. */
  public Uni<Void> keep(Map<Long, Schema> schemas) {
    if (schemas.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return pool.preparedQuery(
            "insert into event_schema (fingerprint, definition) values ($1, $2) on conflict do nothing")
        .executeBatch(
            schemas.keySet().stream()
                .sorted()
                .map(fingerprint -> Tuple.of(fingerprint, schemas.get(fingerprint).toString()))
                .toList())
        .invoke(() -> schemas.values().forEach(KnownSchemas.OF_PROCESS::learn))
        .replaceWithVoid();
  }
}
