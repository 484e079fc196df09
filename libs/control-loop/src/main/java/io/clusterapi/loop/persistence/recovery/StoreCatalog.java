package io.clusterapi.loop.persistence.recovery;

import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.stream.StreamSupport;

/** Lists the stores of all services in this database, as {@code open_store} has named them. */
@Singleton
public class StoreCatalog {
  private static final String LIST =
      """
      select named[1], named[2], named[3]::bigint
      from pg_description, regexp_match(description, '^capi store (\\S+) (\\S+) (\\d{1,18})$') as named
      where classoid = 'pg_class'::regclass and named is not null
      """;

  /**
   * @param since when it first named itself
   */
  public record Store(String service, String id, Instant since) {}

  private final Pool pool;

  StoreCatalog(Pool pool) {
    this.pool = pool;
  }

  public Uni<List<Store>> list() {
    return pool.query(LIST)
        .execute()
        .map(rows ->
            StreamSupport.stream(rows.spliterator(), false)
                .map(row ->
                    new Store(
                        row.getString(0), row.getString(1), Instant.ofEpochMilli(row.getLong(2))))
                .toList());
  }
}
