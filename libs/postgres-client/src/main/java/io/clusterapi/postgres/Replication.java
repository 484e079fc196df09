package io.clusterapi.postgres;

/** Finds out whether a failover of PostgreSQL may lose commits that it has acknowledged. */
public final class Replication {
  /** Answers a row if a standby exists, and commits do not wait for one. Any user may run it. */
  public static final String FIND_ASYNCHRONOUS =
      """
      select 1
      where (current_setting('synchronous_standby_names') = '' or current_setting('synchronous_commit') in ('off', 'local'))
        and (exists (select from pg_replication_slots where slot_type = 'physical')
          or exists (select from pg_stat_replication r
            where not exists (select from pg_replication_slots where active_pid = r.pid)))
      """;

  public static final String WARNING =
      "PostgreSQL replicates asynchronously."
          + " A failover may lose the latest changes, and all clusters are then held (not reconciled"
          + " until they are released). Set synchronous_standby_names, or synchronous_mode in"
          + " Patroni, and keep synchronous_commit on.";

  private Replication() {}
}
