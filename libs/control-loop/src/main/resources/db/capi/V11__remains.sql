-- Infrastructure objects that were removed by force, with their planners' memory (ADR 0056). Their cloud resources still exist.
create table remains (
  uid text primary key,
  kind text not null,
  namespace text not null,
  name text not null,
  cluster text not null,
  revision bigint not null,
  object text not null,
  memory text not null,
  left_at timestamptz not null default clock_timestamp(),
  constraint remains_name unique (namespace, cluster, kind, name)
);

-- Runs in the statement of commit_transition, before it, and returns its argument. A refused transition undoes both.
--   keep: the UIDs of objects that the transition removes and that leave remains
--   drop: the UIDs of remains that a planner has adopted or given up
create function keep_remains(p jsonb) returns jsonb language plpgsql as $$
declare
  kept text[];
  space text;
begin
  if p ? 'drop' then
    delete from remains where uid = any(array(select jsonb_array_elements_text(p->'drop')));
  end if;
  if p ? 'keep' then
    kept := array(select jsonb_array_elements_text(p->'keep'));
    insert into remains (uid, kind, namespace, name, cluster, revision, object, memory)
      select uid, kind, namespace, name, cluster, revision, object, memory from resource
        where uid = any(kept) and memory is not null
      on conflict on constraint remains_name do update set uid = excluded.uid, revision = excluded.revision,
        object = excluded.object, memory = excluded.memory, left_at = excluded.left_at;
    -- No quota counts these rows, so each namespace keeps only its newest.
    for space in select distinct namespace from remains where uid = any(kept) loop
      delete from remains where uid in
        (select uid from remains where namespace = space order by left_at desc offset 5000);
    end loop;
  end if;
  return p;
end
$$;

update compatibility set oldest_build = 9;
