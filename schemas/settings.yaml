# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Kafka:
  capi.kafka.bootstrap-servers: Comma-separated `HOST:PORT` addresses of the brokers.
  capi.kafka.prefix: Prefix for the name of every topic, consumer group and transactional ID, such as `staging.`. Management planes with different prefixes can share one Kafka cluster. To change the prefix, follow the steps for a [move to another Kafka](../guide/kafka-recovery.md#move-to-another-kafka).
  capi.kafka.security-protocol:
    default: derived from the other settings
    meaning: '`PLAINTEXT`, `SSL`, `SASL_SSL` or `SASL_PLAINTEXT`. Set `SSL` to use TLS with the JDK''s trust store and without a client certificate.'
  capi.kafka.tls.ca:
    default: the JDK's trust store
    meaning: PEM file with the brokers' CA certificate.
  capi.kafka.tls.certificate: PEM file with the client certificate, for mutual TLS.
  capi.kafka.tls.key: PEM file with the unencrypted private key for `capi.kafka.tls.certificate`.
  capi.kafka.sasl.mechanism: '`SCRAM-SHA-512`, `SCRAM-SHA-256`, `PLAIN` or `OAUTHBEARER`.'
  capi.kafka.username: SASL username, or the client ID for OAUTHBEARER.
  capi.kafka.password-file: File with the SASL password, or with the client secret for OAUTHBEARER.
  capi.kafka.password: SASL password, as an alternative to a file. Set it through the environment variable `CAPI_KAFKA_PASSWORD`.
  capi.kafka.oauth.token-endpoint: URL of the OAuth token endpoint for OAUTHBEARER.
  capi.kafka.oauth.scope: OAuth scope to request.
  capi.kafka.oauth.ca:
    default: the JDK's trust store
    meaning: PEM file with the token endpoint's CA certificate.
