-- Identifies these tables, so that a move recognizes both of its sides at any address.
create table store (
  single boolean primary key default true check (single),
  id text not null
);
insert into store (id) values (gen_random_uuid()::text);

-- Moves of clusters from and to here. Those that ended stay: the other side may still ask for the decision.
create table move (
  id text primary key,
  side text not null,
  peer text not null,
  peer_name text not null,
  namespaces text[] not null,
  phase text not null,
  ended boolean not null,
  begun_at timestamptz not null default clock_timestamp()
);
create unique index move_open on move (ended) where not ended;

-- What the open move has brought. An abort removes this and nothing else.
create table arrival (
  key text primary key,
  namespace text not null,
  uid text not null
);
