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
  capi.backup.directory: Turns on [scheduled backups](../guide/scheduled-backups.md) to this absolute path; all replicas need the same volume.
  capi.backup.passphrase-file: File whose first line encrypts scheduled backups.
  capi.backup.every: Time between two backups, from one minute to 31 days.
  capi.backup.keep: The number of verified backups to keep, from 1 to 5000.
  capi.backup.s3.bucket: Turns on scheduled backups to this bucket, which must exist.
  capi.backup.s3.endpoint: URL of the bucket's server.
  capi.backup.s3.prefix: Directory in the bucket, such as `planes/production`.
  capi.backup.s3.region:
    default: that of an Amazon endpoint, else `us-east-1`
    meaning: Region for signatures.
  capi.backup.s3.path-style: Puts the bucket into the URL's path, not into its host name.
  capi.backup.s3.ca-file:
    default: the CAs that Java trusts
    meaning: PEM file with the server's CA.
  capi.backup.s3.access-key-id-file: File with the access key's ID.
  capi.backup.s3.secret-access-key-file: File with the secret access key.
