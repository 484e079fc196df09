-- Clusters that differ from the backup that was restored (ADR 0061). Nobody plans them until an operator releases them.
create table held_cluster (
  -- "*" if the cloud names only the cluster.
  namespace text not null,
  cluster text not null,
  reasons text[] not null,
  primary key (namespace, cluster)
);

update compatibility set oldest_build = 9;
