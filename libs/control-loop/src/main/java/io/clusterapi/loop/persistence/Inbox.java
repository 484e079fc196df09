package io.clusterapi.loop.persistence;

import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The commands and submissions that this service has already applied. */
@ApplicationScoped
public class Inbox {
  /**
   * A generation is the time at which an id got its content. The rows hold that time for the id's
   * latest content ($1), for each content ($2), for each record ($3), and for its first content
   * ($4).
   */
  private static final String REGISTER =
      """
      with known as (select taken_at from inbox where id = $3),
      latest as (select taken_at from inbox where id = $1),
      generation as (
        select coalesce(
          (select taken_at from known),
          (select taken_at from inbox join latest using (taken_at) where id = $2),
          clock_timestamp()) as since),
      first as (
        insert into inbox (id, taken_at) select $4::text, since from generation
        where not exists (select from latest) on conflict do nothing returning taken_at),
      noted as (
        insert into inbox (id, taken_at) select unnest(array[$1, $2, $3]), since from generation
        where not exists (select from known)
        on conflict (id) do update set taken_at = excluded.taken_at)
      select since from generation
      except select taken_at from first
      except select taken_at from inbox where id = $4
      """;

  private final Pool pool;

  public Inbox(Pool pool) {
    this.pool = pool;
  }

  /** Enters ids that no transition carries. */
  public Uni<Void> take(Collection<String> ids) {
    return pool.preparedQuery(
            "insert into inbox (id) select unnest($1::text[]) on conflict do nothing")
        .execute(Tuple.of(ids.toArray(String[]::new)))
        .replaceWithVoid();
  }

  /**
   * Notes that a record gives a submission's id this content, and answers the generation. It is
   * empty for the id's first content, and new after each change. A known record changes nothing,
   * and gets its first answer.
   */
  public Uni<String> register(String id, String content, String record) {
    return pool.preparedQuery(REGISTER)
        .execute(Tuple.of("latest:" + id, "content:" + content, "record:" + record, "first:" + id))
        .map(rows ->
            rows.size() == 0
                ? ""
                : "-"
                    + ChronoUnit.MICROS.between(
                        Instant.EPOCH, rows.iterator().next().getOffsetDateTime(0)));
  }

  /** Answers which of these commands were already applied. */
  public Uni<Set<String>> taken(Collection<String> ids) {
    return pool.preparedQuery("select id from inbox where id = any ($1)")
        .execute(Tuple.of(ids.toArray(String[]::new)))
        .map(rows -> {
          Set<String> taken = new HashSet<>();
          rows.forEach(row -> taken.add(row.getString(0)));
          return taken;
        });
  }
}
