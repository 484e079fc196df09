-- The revision up to which the journal is on the history's topic. Null until the existing objects are there too.
alter table relay add column history bigint;

-- The history of clusters. Only cluster-svc fills these tables.

-- One change of an object, and the object after it.
create table history_entry (
  namespace text not null,
  cluster text not null,
  -- The order of arrival, which watches follow.
  id bigint generated always as identity,
  uid text not null,
  kind text not null,
  revision bigint not null,
  at timestamptz not null,
  -- The time of the object's first entry.
  born timestamptz not null,
  gone boolean not null,
  level int not null,
  -- The entry as the timeline shows it.
  entry text not null,
  -- The user's change that the object is carrying out.
  cause text,
  object text not null,
  bytes int not null,
  primary key (namespace, cluster, id),
  unique (namespace, cluster, uid, revision)
);
create index history_entry_time on history_entry (namespace, cluster, at, id);
create index history_entry_clusters on history_entry (namespace, cluster, uid) where kind = 'Cluster.cluster.x-k8s.io';

-- How much is kept under a cluster's name. A row with an empty cluster notes when its namespace was deleted.
create table history_extent (
  namespace text not null,
  cluster text not null,
  -- The history is complete from this time on. Earlier entries only give the state of their objects at this time.
  since timestamptz not null,
  trimmed boolean not null default false,
  -- The size of the entries from that time on.
  bytes bigint not null,
  primary key (namespace, cluster)
);
