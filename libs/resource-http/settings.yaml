# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
All services:
  capi.http.max-body: Most bytes of a request body, and of a submission on `capi.manifests.v1`; larger ones get 413.
  capi.internal.token-file:
    default: none, required
    meaning: File with the secret the services of an installation share, at least 16 characters; [several](../guide/plane-keys.md#the-internal-token) during a rotation. With this secret, a client can make requests on behalf of any user.
  capi.monitoring.token-file: File with the bearer tokens for [metrics and health details](../guide/external-access.md#prometheus), one on each line. Without it, they need no credentials. An installation sets it.
  capi.internal.tls.certificate: PEM file with the certificate by which the [services know each other](../guide/configuration.md#tls-between-services).
  capi.internal.tls.key: PEM file with the key of `capi.internal.tls.certificate`, not encrypted.
  capi.internal.tls.ca: PEM file with the authority of these certificates.
  capi.services.<owner>.url: Address of the service that owns a kind, `http://HOST:PORT`, with TLS `https://HOST:PORT`; `<owner>` is `cluster`, `machine`, `controlplane`, or a provider's name. Commas separate the addresses of replicas. The gateway serves the kinds of the services whose address it has. The three core services need all addresses; providers need those of the core services. With only that of `controlplane`, a provider retains every deleted template.
  capi.log.rotated-directory: Directory whose `*.log` files the service [rotates](../guide/operations.md#logs-and-disk-space). `./capi` sets it.
  capi.disk.directory: Directory whose disk the health check watches. `./capi` sets it for the gateway.
  capi.disk.min-free-mb: With less free space on that disk, the process reports that it is not healthy. 0 turns the check off.
