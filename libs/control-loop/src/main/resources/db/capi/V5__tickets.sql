-- The gateway's sign-in links and sessions. Only cluster-svc uses the table. The id is a hash of a secret that only a browser has,
-- and the value is encrypted with that secret.
create table ticket (
  id text primary key,
  holder text not null,
  value text not null,
  expires_at timestamptz not null
);
create index ticket_holder on ticket (holder, expires_at);
create index ticket_expiry on ticket (expires_at);
