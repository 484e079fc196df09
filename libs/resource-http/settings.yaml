# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
All services:
  capi.http.max-body: Maximum size in bytes of a request body, or of a submission on `capi.manifests.v1`. Larger ones are rejected with status 413.
  capi.internal.token-file:
    default: none, required
    meaning: File with the token that the services use to authenticate to each other, at least 16 characters long. It contains [several tokens](../guide/plane-keys.md#the-internal-token) during a rotation. Anyone who has the token can impersonate any user.
  capi.monitoring.token-file: File with the bearer tokens for [metrics and health details](../guide/external-access.md#prometheus), one on each line. Without this file, metrics and health details need no credentials. It is set automatically in a server installation.
  capi.internal.tls.certificate: PEM file with the certificate for [mutual TLS between the services](operations.md#tls-between-services).
  capi.internal.tls.key: PEM file with the unencrypted private key for `capi.internal.tls.certificate`.
  capi.internal.tls.ca: PEM file with the CA certificate for TLS between the services.
  capi.services.<owner>.url: 'URL of a service: `http://HOST:PORT`, or `https://HOST:PORT` with TLS. Separate the URLs of replicas with commas. `<owner>` is `cluster`, `machine`, `controlplane` or a provider''s name. The gateway serves only the kinds of services whose URL it has. The three core services (`cluster`, `machine` and `controlplane`) need the URLs of all services, and providers need the URLs of the core services. A provider that has only the URL of `controlplane` cannot check whether a template is in use, so it retains every deleted template.'
  capi.outbound.ca-file: PEM file with [additional CAs](../guide/configuration.md#private-cas) for clouds, chart repositories, S3 and the OIDC issuer.
  capi.outbound.proxy-s3: Whether calls to snapshot stores and the backup bucket use [the proxy](../guide/configuration.md#proxies) in `HTTPS_PROXY`.
  capi.outbound.proxy-oidc: Whether calls to the OIDC issuer use [the proxy](../guide/configuration.md#proxies) in `HTTPS_PROXY`.
  capi.log.rotated-directory: Directory whose `*.log` files the service [rotates](../guide/operations.md#logs-and-disk-space). `./capi` sets it.
  capi.disk.directory: Directory on the disk whose free space the health check monitors. `./capi` sets it for the gateway.
  capi.disk.min-free-mb: Free space in `capi.disk.directory`, in MB, below which the process reports that it is unhealthy. 0 disables the check.
