# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
PostgreSQL:
  capi.postgres.url: Database URL. It accepts `?sslmode=`, `sslrootcert`, `sslcert` and `sslkey`, but the `capi.postgres.tls.*` settings override them. Other parameters, such as `statement_timeout=10s`, are set for each session.
  capi.postgres.username:
    default: '`postgres`'
    meaning: Database user.
  capi.postgres.password-file: File with the password of `capi.postgres.username`.
  capi.postgres.password:
    default: '`postgres`'
    meaning: Database password, as an alternative to a file. Set it through the environment variable `CAPI_POSTGRES_PASSWORD`.
  capi.postgres.tls.mode:
    default: '`verify-full`; `prefer` for the embedded server, unless a CA is set'
    meaning: '`disable`, `prefer`, `require`, `verify-ca` or `verify-full`, as [PostgreSQL](https://www.postgresql.org/docs/current/libpq-ssl.html) defines them.'
  capi.postgres.tls.ca:
    default: the JDK's trust store
    meaning: PEM file with the database server's CA certificate.
  capi.postgres.tls.certificate: PEM file with the client certificate.
  capi.postgres.tls.key: PEM file with the unencrypted private key for `capi.postgres.tls.certificate`.
  capi.postgres.schema: Database schema for this service's tables, which is created if it is missing. Each service needs its own schema.
