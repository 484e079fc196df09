-- Kafka can be rebuilt from these tables and the store (ADR 0083). Older builds ignore them, and the triggers also see their commits.

-- The latest recovery. "awaited" names the services that keep it from its next phase.
create table kafka_recovery (
  single boolean primary key default true check (single),
  round bigint not null,
  phase text not null,
  awaited text not null default ''
);
insert into kafka_recovery (round, phase) values (0, 'Finished');

-- Records that this service has written or read. Kafka has lost data if it no longer has one of them.
create table record_sample (
  topic text not null,
  number int not null,
  record_offset bigint not null,
  fingerprint bigint not null,
  primary key (topic, number, record_offset, fingerprint)
);

-- Partitions whose consumer has yet to go back: to the start, or else to its committed offset.
create table pending_rewind (
  id bigint generated always as identity primary key,
  topic text not null,
  number int not null,
  to_start boolean not null
);

-- Recent tombstones. The topic is empty for an API object, and the UID is empty unless the object was deleted.
create table sent_tombstone (
  revision bigint primary key,
  topic text not null,
  kind text not null,
  namespace text not null,
  cluster text not null,
  name text not null,
  uid text not null,
  committed_at timestamptz not null
);
create index sent_tombstone_age on sent_tombstone (committed_at);

-- The latest recent command of each key.
create table sent_command (
  revision bigint not null,
  topic text not null,
  kind text not null,
  namespace text not null,
  cluster text not null,
  name text not null,
  id text not null,
  payload bytea not null,
  committed_at timestamptz not null,
  primary key (namespace, cluster, name, topic, kind)
);
create index sent_command_order on sent_command (revision);
create index sent_command_age on sent_command (committed_at);

create function keep_sent(e journal) returns void language plpgsql as $$
begin
  if e.change = 'COMMAND' then
    insert into sent_command (revision, topic, kind, namespace, cluster, name, id, payload, committed_at)
    values (e.revision, e.topic, e.kind, e.namespace, e.cluster, e.name, e.uid, e.payload, e.committed_at)
    on conflict (namespace, cluster, name, topic, kind) do update
      set revision = excluded.revision, id = excluded.id, payload = excluded.payload, committed_at = excluded.committed_at
      where sent_command.revision < excluded.revision;
  else
    insert into sent_tombstone (revision, topic, kind, namespace, cluster, name, uid, committed_at)
    values (e.revision, e.topic, e.kind, e.namespace,
            case when e.change = 'MODIFIED' then e.former_cluster else e.cluster end, e.name,
            case when e.change = 'DELETED' and strpos(coalesce(e.notes, ''), '"reason":"MovedAway"') = 0 then e.uid else '' end,
            e.committed_at)
    on conflict do nothing;
  end if;
end $$;

create function note_sent() returns trigger language plpgsql as $$
begin
  perform keep_sent(new);
  return null;
end $$;

create trigger journal_sent after insert on journal for each row
  when (new.change in ('COMMAND', 'DELETED', 'RETRACTED') or new.former_cluster is not null)
  execute function note_sent();

do $$
begin
  perform keep_sent(journal) from journal where change in ('COMMAND', 'DELETED', 'RETRACTED') or former_cluster is not null;
end $$;

update compatibility set oldest_build = 9;
