package io.clusterapi.local.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import java.util.ArrayList;
import java.util.List;

/**
 * The lists of an installation's servers in its database. Services read only that of the removed
 * ones.
 */
public record MemberTable(ExternalDatabase database) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public List<Member> list() {
    List<Member> members = new ArrayList<>();
    if (exists()) {
      for (String report :
          database.query("select report from capi_installation.server order by address")) {
        try {
          members.add(JSON.readValue(report, Member.class));
        } catch (JsonProcessingException _) {
          throw new Failure(
              "The table capi_installation.server has a damaged row.",
              "Delete all rows of capi_installation.server, and then recreate them by running on each"
                  + " server: sudo capi status");
        }
      }
    }
    return members;
  }

  void put(Member member) {
    if (database.holds("to_regnamespace('capi_installation') is null")) {
      database.query("create schema if not exists capi_installation");
    }
    if (!exists()) {
      database.query(
          "create table if not exists capi_installation.server (address text primary key, report text not null)");
    }
    database.query(
        "insert into capi_installation.server as old (address, report) values (?, ?) on conflict (address) do update set report = excluded.report where old.report <> excluded.report",
        member.address(),
        JSON.valueToTree(member).toString());
  }

  void remove(String address) {
    database.query(
        "create table if not exists capi_installation.removed_server (address text primary key)");
    database.query(
        "with listed as (delete from capi_installation.server where address = ? returning address) insert into capi_installation.removed_server select address from listed on conflict do nothing",
        address);
  }

  boolean isRemoved(String address) {
    return database.holds("to_regclass('capi_installation.removed_server') is not null")
        && !database
            .query("select 1 from capi_installation.removed_server where address = ?", address)
            .isEmpty();
  }

  /** Lets a server with this address run again. */
  void readmit(String address) {
    if (isRemoved(address)) {
      database.query("delete from capi_installation.removed_server where address = ?", address);
    }
  }

  /** Keeps other servers from changing their release, until this session ends. */
  public void lockForUpgrade() {
    database.keepAlive();
    if (!database.holds("pg_try_advisory_lock(hashtextextended('capi server upgrade', 0))")) {
      throw new Failure(
          "Another server is being upgraded or rolled back.",
          "Wait until the other server's upgrade or rollback has finished, and repeat the command.");
    }
  }

  /** Whether a service of any server is connected. Each of their sessions holds such a lock. */
  boolean hasRunningServices() {
    return database.holds(
        "exists (select from pg_locks l join pg_database d on d.oid = l.database where locktype = 'advisory' and objsubid = 2 and datname = current_database())");
  }

  private boolean exists() {
    return database.holds("to_regclass('capi_installation.server') is not null");
  }
}
