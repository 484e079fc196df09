# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
All services:
  capi.http.host: Address to listen on.
  capi.http.port: Port to listen on.
  capi.http.advertised-host:
    default: '`capi.http.host`; where that is `0.0.0.0`, the machine''s address'
    meaning: Where [other processes of the service](../guide/operations.md#several-processes-of-a-service) reach this one; in Kubernetes, the Pod's IP.
  capi.http.shutdown-delay: How long a process serves on after SIGTERM while it reports that it is not ready, since a Kubernetes Service still sends requests for a moment.
  capi.tracing.endpoint: Address of a collector that takes OTLP over HTTP, such as `http://collector:4318`; needs a [build with tracing](../guide/operations.md#traces).
  capi.log.level: '`DEBUG`, `INFO`, `WARN`, `ERROR`.'
Kafka:
  capi.kafka.partitions: Partitions of topics a service creates; do not change it later, since that breaks the order of a cluster's records.
  capi.kafka.replication: Copies of each record on topics a service creates; -1 is the broker's default. With a number, a service refuses to start when a state topic has fewer.
PostgreSQL:
  capi.postgres.pool-size: Most connections of a process to the database.
  capi.postgres.call-timeout: After this time without an answer, a call fails and its connection is closed. The server gives up a wait for a lock and an idle transaction after the same time. A statement of a migration may take 5 min.
Services with a store:
  capi.secrets.key-file:
    default: none, required where Secrets are stored
    meaning: File with 32 random bytes in base64, the key Secrets are encrypted with; without it they cannot be read again. It has [several lines](../guide/plane-keys.md#the-secret-encryption-key) after a rotation.
  capi.feature-level.raise-at-start: Whether a service raises its [feature level](../guide/kubernetes.md#upgrade) when it starts; only for installations that stop all services for an upgrade. The local stack sets `true`.
  capi.replicas.active: Whether [all processes of a service work](../guide/replicas.md).
  capi.leadership.candidate: With `false`, the process checks its settings and forwards requests, but never leads or migrates; `clusterctl upgrade apply` tries a new version this way.
  capi.reconcile.at-once: Clusters planned and committed at the same time. Its former name `capi.lanes.at-once` still works.
  capi.reconcile.threads: Threads that plan. Its former name `capi.lanes.threads` still works.
  capi.reconcile.clusters-in-memory: Clusters kept in memory between reconciliations; a service reads the others from the database when they change. Its former name `capi.lanes.slices-in-memory` still works.
  capi.conditions.settle: How long [changes without consequences](../adr/0017-changes-nobody-acts-on-wait.md) may wait; zero for not at all.
  capi.operations.at-once: Operations tried at the same time.
  capi.journal.kept-in-memory: Most journal entries kept in memory for relay and watches.
  capi.journal.bytes-in-memory: Most memory for journal entries, estimated; the default holds some 600 entries of usual size. A reader that is further behind reads the table.
Gateway:
  capi.services.bridge.url: Address of bridge-svc; with it, cluster-svc admits Clusters and classes with [foreign kinds](../guide/topology.md#foreign-kinds).
  capi.host.left-versions: Groups or `GROUP/VERSION`s, separated by commas, that the host serves for [foreign providers](../guide/kubernetes.md#foreign-providers); give it to all services.
