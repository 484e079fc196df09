# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Kafka:
  capi.kafka.bootstrap-servers: The brokers, `HOST:PORT` separated by commas.
  capi.kafka.security-protocol:
    default: what the other settings need
    meaning: '`PLAINTEXT`, `SSL`, `SASL_SSL` or `SASL_PLAINTEXT`. Set `SSL` for TLS with an authority the JDK trusts and no client certificate.'
  capi.kafka.tls.ca:
    default: what the JDK trusts
    meaning: PEM file with the authority of the brokers' certificates.
  capi.kafka.tls.certificate: PEM file with the client certificate, for mutual TLS.
  capi.kafka.tls.key: PEM file with the key of `capi.kafka.tls.certificate`, not encrypted.
  capi.kafka.sasl.mechanism: '`SCRAM-SHA-512`, `SCRAM-SHA-256`, `PLAIN` or `OAUTHBEARER`.'
  capi.kafka.username: The user; with OAUTHBEARER the client id.
  capi.kafka.password-file: File with the password; with OAUTHBEARER the client secret.
  capi.kafka.password: The password, instead of a file; meant for the environment variable `CAPI_KAFKA_PASSWORD`.
  capi.kafka.oauth.token-endpoint: Address that gives out tokens for OAUTHBEARER.
  capi.kafka.oauth.scope: Scope of the tokens.
  capi.kafka.oauth.ca:
    default: what the JDK trusts
    meaning: PEM file with the authority of the token endpoint's certificate.
