package io.clusterapi.loop.database;

import io.clusterapi.model.feature.Builds;
import io.clusterapi.model.feature.Features;

/**
 * Tells which builds use the database. Each session holds two shared advisory locks that name its
 * service: one with the number of its build, and one with the newest feature level of that build.
 * The server frees them when the session ends.
 */
public final class BuildMarks {

  private static final String BUILD = "capi build of ";
  private static final String LEVEL = "capi features of ";

  /** The only mark of releases 0.3 to 0.8. */
  private static final String UNNUMBERED = "capi level of ";

  private static final String LOCKS =
      "pg_locks where locktype = 'advisory' and granted"
          + " and database = (select oid from pg_database where datname = current_database())";

  /** The lowest of the newest levels of the processes that use the current schema. */
  public static final String LOWEST_LEVEL =
      "select min(objid::bigint)::int from %s and objsubid = 2 and classid = hashtext('%s' || current_schema())::oid"
          .formatted(LOCKS, LEVEL);

  /**
   * The schemas of the services that have a process older than {@link Builds#OLDEST_PEER}. Releases
   * 0.1 and 0.2 lack the table {@code compatibility} and set no mark, so the leader's lock or their
   * driver's name shows them.
   */
  public static final String OLDER_SERVICES =
      """
      with locks as (select pid, classid, objid, objsubid from %s),
        marks as (select * from locks where objsubid = 2)
      select schemaname::text from pg_tables t
        where tablename = 'inbox' and (
          exists (select from marks where classid = hashtext('%s' || t.schemaname)::oid and objid::bigint < %d
                                       or classid = hashtext('%s' || t.schemaname)::oid)
          or not exists (select from pg_tables where schemaname = t.schemaname and tablename = 'compatibility')
            and exists (
              select from (
                select pid from locks where objsubid = 1
                  and (classid::bigint << 32 | objid::bigint) = hashtextextended('capi leader of ' || t.schemaname, 0)
                union select pid from pg_stat_activity
                  where datname = current_database() and usename = current_user and application_name = 'vertx-pg-client'
              ) sessions where pid not in (select pid from marks)))
        order by 1\
      """
          .formatted(LOCKS, BUILD, Builds.OLDEST_PEER, UNNUMBERED);

  private BuildMarks() {}

  /** The statement that marks a session. */
  static String mark(String schema) {
    String lock = "pg_advisory_lock_shared(hashtext('%s%s'), %d)";
    String name = schema.replace("'", "''");
    return "select %s, %s"
        .formatted(
            lock.formatted(BUILD, name, Builds.CURRENT),
            lock.formatted(LEVEL, name, Features.BUILT_IN.newestLevel()));
  }
}
