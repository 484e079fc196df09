# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
All services:
  capi.http.host: Address to listen on.
  capi.http.port: Port to listen on.
  capi.http.advertised-host:
    default: '`capi.http.host`, or the machine''s address if that setting is `0.0.0.0`'
    meaning: Address at which [other replicas of the service](operations.md#several-processes-of-a-service) reach this one. On Kubernetes, use the Pod's IP address.
  capi.installation.server-address: Address of the server that runs this service, as shown by `capi server list`. The service exits if that server is removed. It is set automatically in an installation with several servers.
  capi.http.shutdown-delay: How long a process keeps serving after SIGTERM while reporting that it is not ready. This gives a Kubernetes Service time to stop routing requests to it.
  capi.tracing.endpoint: URL of an OTLP/HTTP collector, such as `http://collector:4318`. Requires a [build with tracing](../guide/operations.md#traces).
  capi.log.cloud-calls: With `DEBUG`, the providers [log every cloud call](../guide/cloud-calls.md#log-every-call). With `INFO`, they do not. With `inherit`, the value of `capi.log.level` applies.
  capi.log.level: 'Log level: `DEBUG`, `INFO`, `WARN` or `ERROR`.'
Kafka:
  capi.kafka.partitions: Number of partitions of the topics that a service creates. Do not change it later, because that breaks the ordering of a cluster's records.
  capi.kafka.replication: Replication factor of the topics that a service creates, or -1 for the broker's default. If you set a factor, a service does not start while a state topic has fewer replicas.
PostgreSQL:
  capi.postgres.pool-size: Maximum number of database connections per process.
  capi.postgres.call-timeout: Timeout after which a database call fails and its connection is closed. It is also the server's timeout for locks and idle transactions. A migration statement may take 5 minutes.
Services with a store:
  capi.secrets.key-file:
    default: none, required where Secrets are stored
    meaning: 'File with the Secret encryption key: 32 random bytes in base64. Stored Secrets cannot be read without it. After a rotation, the file has [several lines](../guide/plane-keys.md#the-secret-encryption-key).'
  capi.feature-level.raise-at-start: Whether a service raises its [feature level](../guide/kubernetes.md#upgrade) at startup. Enable it only if you stop all services for an upgrade. The local stack sets `true`.
  capi.replicas.active: Whether [all replicas of a service share the work](../guide/replicas.md), instead of only the leader.
  capi.leadership.candidate: If `false`, the process validates its settings and forwards requests, but never becomes the leader or migrates the database. It also starts beside services of an older release. `clusterctl upgrade apply` uses this to test a new version.
  capi.reconcile.at-once: Maximum number of clusters that are reconciled concurrently.
  capi.reconcile.threads: Number of reconciliation threads.
  capi.reconcile.clusters-in-memory: Number of clusters that are cached between reconciliations. Other clusters are read from the database when they change.
  capi.conditions.settle: How long a service may delay writing [changes that trigger no action](../adr/0017-changes-nobody-acts-on-wait.md). Zero disables the delay.
  capi.operations.at-once: Maximum number of concurrent operations, such as cloud calls.
  capi.journal.kept-in-memory: Maximum number of entries of the change journal that are cached for watches and for publishing to Kafka.
  capi.journal.bytes-in-memory: Approximate memory limit for cached journal entries. The default is enough for about 600 typical entries. Older entries are read from the database.
Gateway:
  capi.services.bridge.url: URL of bridge-svc. If it is set, cluster-svc accepts Clusters and ClusterClasses that use [foreign kinds](../guide/topology.md#foreign-kinds).
  capi.host.left-versions: Comma-separated API groups or `GROUP/VERSION`s that the host cluster serves instead of the gateway, for [foreign providers](../guide/kubernetes.md#foreign-providers). Set it on all services.
