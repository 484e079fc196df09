-- A management plane acts only while it has no evidence that it is stale. Older builds ignore these tables.

-- Which management plane manages a cluster that was restored or moved (ADR 0098). Only cluster-svc has rows.
create table cluster_manager (
  uid text primary key,
  -- The generation that this management plane writes to the cluster's marker; 0 if it has no claim.
  generation bigint not null default 0,
  -- How the cluster came here, for people.
  origin text not null default '',
  -- When it came. Null once the marker is written.
  pending_since timestamptz,
  -- The marker of the management plane that has taken the cluster over, if one has.
  successor jsonb
);

-- Whether the database has lost commits, and how far the recovery is (ADR 0097).
create table database_check (
  single boolean primary key default true check (single),
  -- When the store first named itself in its records.
  registered_at timestamptz,
  -- The server_identity() that all services have checked, and the one that this service has checked.
  server text,
  checked text,
  -- The revision and the sampled offsets that a new leader found on a server that it has yet to check.
  baseline bigint,
  offsets jsonb,
  phase text not null default 'None',
  finding text not null default '',
  -- The first revision of this service since it was last held, and the same of each service, by name.
  first_revision bigint not null default 0,
  first_revisions jsonb not null default '{}'
);
insert into database_check default values;

-- Changes with every restart, promotion and restore. Without one of those, no commit is lost.
create function server_identity() returns text language sql stable as $$
  select extract(epoch from pg_postmaster_start_time()) || '/' || pg_relation_filepath('clock')
$$;

-- Returns its first argument. Fails as an unavailable server does if the caller knows another history than the tables.
--   known: the newest revision that the caller knows; null for a write without revisions
--   derived: whether the write comes from a plan or a record, which may belong to lost commits
create function require_current(p jsonb, known bigint, derived boolean) returns jsonb language plpgsql as $$
declare
  seen record;
begin
  select c.revision, d.first_revision, d.server into strict seen from clock c, database_check d;
  if known > seen.revision or known < seen.first_revision then
    raise exception 'the database has lost commits' using errcode = '57P03';
  elsif derived and seen.server <> server_identity() then
    raise exception 'the services are checking the database after its restart or failover' using errcode = '57P03';
  end if;
  return p;
end
$$;

-- Names the store in the catalog, where the other services may read it whichever user they are. A leader calls it
-- before it writes. If the server has changed, it also keeps what the leader has to compare with Kafka.
create function open_store(service text) returns void language plpgsql as $$
declare
  named text;
begin
  update database_check set registered_at = coalesce(registered_at, clock_timestamp()),
    server = coalesce(server, case when (select revision from clock) > 1 then '' else server_identity() end);
  update database_check set baseline = (select revision from clock),
      offsets = (select coalesce(jsonb_agg(jsonb_build_array(topic, number, last + 1)), '[]')
        from (select topic, number, max(record_offset) as last from record_sample group by 1, 2) sampled)
    where baseline is null and server <> server_identity() and checked is distinct from server_identity();
  select format('capi store %s %s %s', service, id, (extract(epoch from registered_at) * 1000)::bigint) into named
    from store, database_check;
  if obj_description('store'::regclass, 'pg_class') is distinct from named then
    begin
      execute format('comment on table store is %L', named);
    exception when insufficient_privilege then
      -- The others then accept this service's records from any store.
      null;
    end;
  end if;
end
$$;

-- Holds all clusters, and gives all that this service publishes a revision above those of the lost commits. No clock
-- has counted as far as the time in units of 10 microseconds. As in a restore, planners send their commands again.
--   received: the topics whose views other services own
--   reason: for the rows of held_cluster, which release 0.7 obeys too
create function hold_after_loss(evidence text, known bigint, received text[], reason text) returns void language plpgsql as $$
declare
  lowest bigint;
  newest bigint;
  stamped bigint;
begin
  select greatest(revision, known, (extract(epoch from clock_timestamp()) * 100000)::bigint) + 1 into lowest
    from clock for no key update;
  newest := lowest;

  update sent_tombstone t set revision = newest + n
    from (select revision, row_number() over (order by revision) as n from sent_tombstone) o where o.revision = t.revision;
  get diagnostics stamped = row_count;
  newest := newest + stamped;

  update resource t set revision = newest + n
    from (select uid, row_number() over (order by revision) as n from resource) o where o.uid = t.uid;
  get diagnostics stamped = row_count;
  newest := newest + stamped;

  update view t set source_revision = newest + n
    from (select namespace, cluster, topic, kind, name, row_number() over (order by source_revision) as n from view
          where topic <> all(received)) o
    where (o.namespace, o.cluster, o.topic, o.kind, o.name) = (t.namespace, t.cluster, t.topic, t.kind, t.name);
  get diagnostics stamped = row_count;
  newest := newest + stamped;

  -- Without the journal, every watch has to list again.
  delete from journal;
  delete from journal_previous;
  delete from sent_command;
  update clock set revision = newest;
  update relay set position = newest, history = newest;

  insert into held_cluster (namespace, cluster, reasons)
    select distinct namespace, cluster, array[reason] from resource where cluster <> '' on conflict do nothing;
  update database_check set phase = 'Held', finding = evidence, first_revision = lowest, server = server_identity(),
    checked = null, baseline = null, offsets = null;
end
$$;

update compatibility set oldest_build = 9;
