-- Deleted objects whose dependants are not collected yet. The statement that removes an owner adds its row, and the
-- commit that collects its dependants removes it. Older builds add rows too, and leave them to a newer build.
create table gone_owner (
  namespace text not null,
  cluster text not null,
  uid text not null,
  kind text not null,
  gone_at timestamptz not null default clock_timestamp(),
  primary key (namespace, cluster, uid)
);

create function note_gone_owner() returns trigger language plpgsql as $$
begin
  insert into gone_owner (namespace, cluster, uid, kind) values (new.namespace, new.cluster, new.uid, new.kind)
    on conflict do nothing;
  return null;
end
$$;

-- An object that moved to another management plane is not gone. The notes are read as text: jsonb refuses some strings.
create trigger journal_deletion after insert on journal for each row
  when (new.change = 'DELETED' and strpos(new.notes, '"reason":"MovedAway"') = 0)
  execute function note_gone_owner();

insert into gone_owner (namespace, cluster, uid, kind, gone_at)
  select namespace, cluster, uid, kind, committed_at from journal
    where (change = 'DELETED' and strpos(notes, '"reason":"MovedAway"') = 0) or (change = 'RECEIVED' and uid <> '')
  on conflict do nothing;

-- Takes a list of [namespace, cluster, uid].
create function forget_gone_owners(collected jsonb) returns void language plpgsql
  set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
declare
  one jsonb;
begin
  for one in select value from jsonb_array_elements(collected) loop
    delete from gone_owner where namespace = one->>0 and cluster = one->>1 and uid = one->>2;
  end loop;
end
$$;

-- As in V1, and a tombstone that names a deleted object adds its row.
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
           (f->>'heeded')::boolean as heeded, f->>'gone' as gone
    from jsonb_array_elements(p) with ordinality as e(f, n)
  ), stored as (
    insert into view as v (topic, namespace, cluster, kind, name, source_revision, payload)
    select topic, namespace, cluster, kind, name, revision, decode(payload, 'base64') from input i
      where payload is not null
        -- A value, not "exists": that may be planned as a look through the whole table.
        and (heeded or (select true from view v where v.namespace = i.namespace and v.cluster = i.cluster
          and v.topic = i.topic and v.kind = i.kind and v.name = i.name))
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

update compatibility set oldest_build = 8;
