# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
PostgreSQL:
  capi.postgres.url: The database. `?sslmode=`, `sslrootcert`, `sslcert` and `sslkey` stand for the `tls` keys, which win. Other parameters are set for each session, such as `statement_timeout=10s`.
  capi.postgres.username:
    default: '`postgres`'
    meaning: The user of the database.
  capi.postgres.password-file: File with the password of `capi.postgres.username`.
  capi.postgres.password:
    default: '`postgres`'
    meaning: The password, instead of a file; meant for the environment variable `CAPI_POSTGRES_PASSWORD`.
  capi.postgres.tls.mode:
    default: '`verify-full` with an authority, else `prefer`'
    meaning: '`disable`, `prefer`, `require`, `verify-ca` or `verify-full`, as [PostgreSQL](https://www.postgresql.org/docs/current/libpq-ssl.html) defines them.'
  capi.postgres.tls.ca:
    default: what the JDK trusts
    meaning: PEM file with the authority of the server's certificate.
  capi.postgres.tls.certificate: PEM file with the client certificate.
  capi.postgres.tls.key: PEM file with the key of `capi.postgres.tls.certificate`, not encrypted.
  capi.postgres.schema: Schema of this service's tables, made if missing; no two services may share one.
