-- A former leader's records may arrive after those of its successor (ADR 0068).

-- The newest tombstone that this service has received for each key.
create table tombstone (
  namespace text not null,
  cluster text not null,
  topic text not null,
  kind text not null,
  name text not null,
  revision bigint not null,
  received_at timestamptz not null default clock_timestamp(),
  primary key (namespace, cluster, topic, kind, name)
);
create index tombstone_age on tombstone (received_at);

-- How far the leader has searched a partition for late records, and the highest revision of this service up to there.
create table topic_checkpoint (
  topic text not null,
  number int not null,
  next_offset bigint not null,
  revision bigint not null,
  primary key (topic, number)
);

-- As in V10, and a state that is older than its key's tombstone is dropped. An object that was created after the
-- tombstone is new with any revision: its owner may be another service, or may have been installed again.
create or replace function accept_facts(p jsonb) returns setof int language plpgsql
  set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
declare
  gone_from text[] := array(select f->>'ns' from jsonb_array_elements(p) f where f->>'payload' is null);
  gone_of text[] := array(select f->>'cluster' from jsonb_array_elements(p) f where f->>'payload' is null);
begin
  return query
  with input as (
    select e.n::int as n, f->>'topic' as topic, f->>'ns' as namespace, f->>'cluster' as cluster, f->>'kind' as kind,
           f->>'name' as name, (f->>'revision')::bigint as revision, f->>'payload' as payload,
           (f->>'heeded')::boolean as heeded, f->>'gone' as gone,
           to_timestamp(coalesce((f->>'created')::bigint, 0)) as created_at
    from jsonb_array_elements(p) with ordinality as e(f, n)
  ), stored as (
    insert into view as v (topic, namespace, cluster, kind, name, source_revision, payload)
    select topic, namespace, cluster, kind, name, revision, decode(payload, 'base64') from input i
      where payload is not null
        -- A value, not "exists": that may be planned as a look through the whole table.
        and (heeded or (select true from view v where v.namespace = i.namespace and v.cluster = i.cluster
          and v.topic = i.topic and v.kind = i.kind and v.name = i.name))
        and (select t.revision > i.revision and t.received_at >= i.created_at from tombstone t
          where t.namespace = i.namespace and t.cluster = i.cluster and t.topic = i.topic and t.kind = i.kind
            and t.name = i.name) is not true
      order by namespace, cluster, topic, kind, name
    on conflict (namespace, cluster, topic, kind, name)
    do update set source_revision = excluded.source_revision, payload = excluded.payload
      where v.source_revision < excluded.source_revision
    returning v.topic, v.namespace, v.cluster, v.kind, v.name
  ), removed as (
    delete from view v using input i
      where v.namespace = any(gone_from) and v.cluster = any(gone_of)
        and i.payload is null and v.namespace = i.namespace and v.cluster = i.cluster and v.topic = i.topic
        and v.kind = i.kind and v.name = i.name and (i.revision = 0 or v.source_revision < i.revision)
    returning v.topic, v.namespace, v.cluster, v.kind, v.name, i.gone
  ), kept as (
    insert into tombstone as t (namespace, cluster, topic, kind, name, revision)
    select namespace, cluster, topic, kind, name, revision from input where payload is null and revision > 0
      order by 1, 2, 3, 4, 5
    on conflict (namespace, cluster, topic, kind, name)
    do update set revision = excluded.revision, received_at = excluded.received_at where t.revision < excluded.revision
  ), noted as (
    insert into gone_owner (namespace, cluster, uid, kind)
    select r.namespace, r.cluster, r.gone, r.kind from removed r where r.gone is not null order by 1, 2, 3
    on conflict do nothing
  )
  select i.n from input i
    join (select * from stored union all select topic, namespace, cluster, kind, name from removed) c
      on c.namespace = i.namespace and c.cluster = i.cluster and c.topic = i.topic and c.kind = i.kind
         and c.name = i.name;
end
$$;

update compatibility set oldest_build = 9;
