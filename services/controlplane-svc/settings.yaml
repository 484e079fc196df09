# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
controlplane-svc:
  capi.quota.unsigned-grants-per-user: The most waiting or refused AccessGrants of one user in one namespace.
  capi.restore.url: '`http://HOST:PORT`, where controlplane-svc serves a [restore](../guide/restore.md) from a folder to the new node. `./capi` sets it for simulated clouds.'
  capi.restore.listen:
    default: as in that URL
    meaning: '`HOST:PORT` to listen on, behind a proxy or a Service.'
  capi.restore.host-ca-file: Authority of the service's own cluster, which it refuses to restore.
  capi.snapshots.folder: The root of [folder stores](../guide/snapshots.md); all replicas need the same volume. `./capi` sets it for simulated clouds.
  capi.snapshots.endpoints: The allowed values of `spec.s3.endpoint`, separated by commas; `*` allows all but link-local addresses.
  capi.snapshots.call-timeout: Time for one call to S3, of at most 5 MiB.
  capi.pki.key-pool-size: RSA keys made ahead of time; a cluster needs five.
  capi.pki.management-directory: The directory `pki` of a local stack, whose [certificates](../guide/certificates.md#the-management-plane) controlplane-svc renews. `./capi` sets it.
