# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.mirror.registry.url: URL of a Confluent-compatible schema registry. Setting it enables the [mirror](../guide/events.md#read-with-a-schema-registry).
  capi.mirror.registry.username: Username for basic authentication to the schema registry.
  capi.mirror.registry.password-file: File with the password for the schema registry.
  capi.mirror.registry.ca-file:
    default: the JDK's trust store
    meaning: PEM file with the schema registry's CA certificate.
  capi.mirror.topics:
    default: all public topics
    meaning: Comma-separated topics to copy into the schema registry's wire format.
