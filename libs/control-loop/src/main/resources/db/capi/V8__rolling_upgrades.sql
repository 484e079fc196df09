-- Two builds share these tables during an upgrade, and the older one has them alone after a rollback.

create table compatibility (
  single boolean primary key default true check (single),
  -- The oldest build that may use these tables, by the newest migration that it knows.
  oldest_build int not null,
  -- Nothing that needs a higher level is written. A store without any commit gets the newest level of its first build.
  feature_level int
);
insert into compatibility (oldest_build, feature_level) select 8, case when revision > 1 then 1 end from clock;

-- The schemas of all payloads in view and journal, whichever build wrote them.
create table event_schema (
  fingerprint bigint primary key,
  definition text not null
);
