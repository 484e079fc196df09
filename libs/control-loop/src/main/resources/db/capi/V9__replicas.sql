-- Several active replicas of a service (ADR 0051). A service whose leader does all the work uses none of this.

create table sharing (
  single boolean primary key default true check (single),
  -- 0 while the leader works alone. Otherwise the term of the leader that let the replicas begin.
  epoch bigint not null unique,
  -- A step of a move raises it, and waits until every partition has caught up.
  round bigint not null
);
insert into sharing (epoch, round) values (0, 0);

-- Each claim of a partition gets a term that no claim had before.
create sequence partition_term;

-- The term is a key: a commit holds it "for key share", so a claim waits for that commit, and other updates do not.
create table partition_owner (
  number int primary key,
  term bigint not null unique,
  -- Kafka has given the partition to a replica that waits for its lock.
  asked boolean not null default false,
  round bigint not null default 0
);

-- The object before a journal entry, where watches and the history need it. The replica that commits has it in memory.
create table journal_previous (
  revision bigint primary key,
  object text not null
);

create function partition_lock(number int) returns bigint language sql stable as $$
  select hashtextextended('capi partition ' || number || ' of ' || current_schema(), 0)
$$;

-- The fence. Whether the replicas still work in this epoch, and no partition with one of these terms was claimed again.
create function holds_terms(of_epoch bigint, terms bigint[]) returns boolean language plpgsql as $$
begin
  perform from sharing where epoch = of_epoch for key share;
  return found and cardinality(terms) =
    (select count(*) from (select from partition_owner where term = any(terms) for key share) as held);
end
$$;

-- Removes all partitions, unless a replica has one.
create function drop_partitions() returns boolean language plpgsql as $$
begin
  if exists (select from partition_owner where not pg_try_advisory_xact_lock(partition_lock(number))) then
    return false;
  end if;
  delete from partition_owner;
  return true;
end
$$;

-- Takes the lock of a partition for this session, and answers the new term. Null while another session has the lock,
-- or works with another number of partitions.
create function claim_partition(of_epoch bigint, wanted int, partitions int) returns bigint language plpgsql as $$
declare
  raised bigint;
begin
  perform from sharing where epoch = of_epoch for no key update;
  if not found then
    return null;
  end if;
  if (select count(*) from partition_owner) <> partitions then
    if not drop_partitions() then
      return null;
    end if;
    insert into partition_owner (number, term) select n, nextval('partition_term') from generate_series(0, partitions - 1) n;
  end if;
  if not pg_try_advisory_lock(partition_lock(wanted)) then
    update partition_owner set asked = true where number = wanted and not asked;
    return null;
  end if;
  update partition_owner set term = nextval('partition_term'), asked = false where number = wanted returning term into raised;
  return raised;
end
$$;

-- commit_transition for a replica. No row when it has lost a term. "base" is the revision before its entries, "newest" the
-- last revision of any replica.
--   leader_term: 0, or the term of the leader for the step of a move
--   requested: the namespaces that clients write to; raises CA423 if one of them moves
--   compared: the UIDs whose previous object is kept
create function commit_as_replica(p jsonb, of_epoch bigint, terms bigint[], leader_term bigint, requested text[], compared text[])
  returns table (base bigint, newest bigint) language plpgsql
  set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
declare
  uids text[] := array(select e->>'uid' from jsonb_array_elements((p->'resources') || (p->'memories')) e);
  objects jsonb;
  memories jsonb;
  changed text[];
begin
  if leader_term > 0 then
    perform from leadership where term = leader_term for share;
    if not found then
      return;
    end if;
  end if;
  if not holds_terms(of_epoch, terms) then
    return;
  end if;
  -- First, so that the rows read here are those that the transition replaces.
  select revision into newest from clock where single for no key update;
  if exists (select from move where not ended and namespaces && requested) then
    raise exception 'a namespace moves' using errcode = 'CA423';
  end if;
  select jsonb_object_agg(uid, object) filter (where uid = any(compared)),
         jsonb_object_agg(uid, memory) filter (where cluster = '' and memory is not null)
    into objects, memories from resource where uid = any(uids);

  base := commit_transition(p);

  if objects is not null then
    insert into journal_previous (revision, object)
      select revision, objects->>uid from resource where uid = any(compared);
  end if;
  -- Every replica keeps the shared objects in memory, with the values that planners keep with them.
  changed := array(select uid from resource
    where uid = any(uids) and cluster = '' and memory is distinct from memories->>uid);
  update clock set revision = revision + cardinality(changed) where single and cardinality(changed) > 0;
  select revision into newest from clock where single;
  insert into journal (revision, change, kind, namespace, name, cluster, uid, payload)
    select newest - cardinality(changed) + array_position(changed, uid), 'REMEMBERED', kind, namespace, name, '', uid,
           convert_to(memory, 'UTF8')
    from resource where uid = any(changed);
  return next;
end
$$;

-- accept_facts for a replica. No row when it has lost a term. New shared states go into the journal, where all replicas
-- read them, and "newest" is the last of their revisions. "fresh" has the positions of the other new states.
create function accept_as_replica(p jsonb, of_epoch bigint, terms bigint[])
  returns table (fresh int[], newest bigint) language plpgsql as $$
declare
  shared int[];
begin
  if not holds_terms(of_epoch, terms) then
    return;
  end if;
  if p @> '[{"cluster": ""}]' then
    -- Before the views, as in a commit.
    perform from clock for no key update;
  end if;
  select coalesce(array_agg(n order by n) filter (where p->(n - 1)->>'cluster' <> ''), '{}'),
         array_agg(n order by n) filter (where p->(n - 1)->>'cluster' = '')
    into fresh, shared from accept_facts(p) n;
  newest := 0;
  if shared is not null then
    update clock set revision = revision + cardinality(shared) where single returning revision into newest;
    insert into journal (revision, change, topic, kind, namespace, name, cluster, uid, payload)
      select newest - cardinality(shared) + i, 'RECEIVED', f->>'topic', f->>'kind', f->>'ns', f->>'name', '',
             coalesce(f->>'gone', ''), decode(f->>'payload', 'base64')
      from unnest(shared) with ordinality as s(n, i), lateral (select p->(n - 1) as f) as e;
  end if;
  return next;
end
$$;
