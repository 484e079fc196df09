package io.clusterapi.loop.database;

import io.clusterapi.model.feature.Features;

/**
 * Tells which builds use the database. Each session holds a shared advisory lock that names its
 * service and the newest feature level of its build. The server frees it when the session ends.
 */
public final class BuildMarks {

  private static final String PREFIX = "capi level of ";

  private static final String LOCKS =
      "pg_locks where locktype = 'advisory' and granted"
          + " and database = (select oid from pg_database where datname = current_database())";

  /** The lowest of the newest levels of the processes that use the current schema. */
  public static final String LOWEST_LEVEL =
      "select min(objid::bigint)::int from %s and objsubid = 2 and classid = hashtext('%s' || current_schema())::oid"
          .formatted(LOCKS, PREFIX);

  /**
   * The schemas of services that run a build without feature levels. Such a build holds the lock of
   * a leader without a mark, or it is release 0.1, which has only its driver's name.
   */
  public static final String SERVICES_WITHOUT_LEVELS =
      """
      select schemaname::text from pg_tables t
        where tablename = 'inbox'
          and not exists (select from pg_tables where schemaname = t.schemaname and tablename = 'compatibility')
          and (exists (select from %1$s and objsubid = 1
                  and (classid::bigint << 32 | objid::bigint) = hashtextextended('capi leader of ' || t.schemaname, 0)
                  and pid not in (select pid from %1$s and objsubid = 2))
            or exists (select from pg_stat_activity
                  where datname = current_database() and usename = current_user and application_name = 'vertx-pg-client'))
        order by 1"""
          .formatted(LOCKS);

  private BuildMarks() {}

  /** The statement that marks a session. */
  static String mark(String schema) {
    return "select pg_advisory_lock_shared(hashtext('%s%s'), %d)"
        .formatted(PREFIX, schema.replace("'", "''"), Features.BUILT_IN.newestLevel());
  }
}
