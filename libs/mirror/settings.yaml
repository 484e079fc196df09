# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.mirror.registry.url: Address of a schema registry's Confluent API; switches on the [mirror](../guide/events.md#read-with-a-schema-registry).
  capi.mirror.registry.username: User for basic authentication.
  capi.mirror.registry.password-file: File with that user's password.
  capi.mirror.registry.ca-file:
    default: what the JDK trusts
    meaning: PEM file with the authority of the registry's certificate.
  capi.mirror.topics:
    default: all public ones
    meaning: The topics to copy, separated by commas.
