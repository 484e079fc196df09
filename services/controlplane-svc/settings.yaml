# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
controlplane-svc:
  capi.quota.unsigned-grants-per-user: Maximum number of pending or rejected AccessGrants per user and namespace.
  capi.restore.url: '`http://HOST:PORT` at which the new node of a [restore](../guide/restore.md) downloads a folder store''s snapshot from controlplane-svc. `./capi` sets it for simulated clouds.'
  capi.restore.listen:
    default: the address in the restore URL
    meaning: '`HOST:PORT` on which controlplane-svc serves snapshots, if `capi.restore.url` points to a proxy or a Service.'
  capi.restore.host-ca-file: File with the CA certificate of the cluster in which controlplane-svc runs. Restores of that cluster are rejected.
  capi.snapshots.folder: Root directory of [folder stores](../guide/snapshots.md). All replicas must share its volume. `./capi` sets it for simulated clouds.
  capi.snapshots.endpoints: The allowed values of `spec.s3.endpoint`, separated by commas; `*` allows all but link-local addresses.
  capi.snapshots.call-timeout: Timeout for each S3 call, which transfers at most 5 MiB.
  capi.pki.key-pool-size: Number of RSA keys to generate in advance. A cluster needs five.
  capi.installation.files: The settings and key files that scheduled backups include, separated by commas. A server installation sets it.
  capi.pki.management-directory: The directory `pki` of a local stack, whose [certificates](../guide/certificates.md#the-management-plane) controlplane-svc renews. `./capi` sets it.
  capi.data-directory: Directory of a database on the same server. `get safety` warns if the backups share its disk. `./capi` sets it.
  capi.backup.directory: Turns on [scheduled backups](../guide/scheduled-backups.md) to this absolute path; all replicas need the same volume.
  capi.backup.passphrase-file: File whose first line is the passphrase for scheduled backups.
  capi.backup.every: Time between two backups, from one minute to 31 days.
  capi.backup.keep: The number of scheduled backups to keep, from 1 to 5000.
  capi.backup.s3.bucket: Turns on scheduled backups to this bucket, which must exist.
  capi.backup.s3.endpoint: URL of the bucket's server.
  capi.backup.s3.prefix: Directory in the bucket, such as `planes/production`.
  capi.backup.s3.region:
    default: that of an Amazon endpoint, else `us-east-1`
    meaning: Region for signing S3 requests.
  capi.backup.s3.path-style: Puts the bucket into the URL's path, not into its host name.
  capi.backup.s3.ca-file:
    default: the JDK's trust store
    meaning: PEM file with the server's CA.
  capi.backup.s3.access-key-id-file: File with the access key's ID.
  capi.backup.s3.secret-access-key-file: File with the secret access key.
