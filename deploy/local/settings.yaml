# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Local stack:
  capi.local.state:
    default: '`.local`'
    meaning: State directory, which contains the data, keys and logs.
  capi.local.port-offset: Number added to every port that is not set explicitly. For example, `100` lets a second stack run on the same machine.
  capi.local.<part>.port: Port of one component, such as `gateway` or `kafka`.
  capi.local.secure:
    default: '`true` with real clouds or Docker, otherwise `false`; always `true` on an installation'
    meaning: Whether the embedded broker, the metrics and the simulator [require credentials](installation.md#listeners).
  capi.local.kafka.external-address: '`HOST:PORT` at which [your own Kafka clients](../guide/topic-users.md) on other hosts reach the embedded broker over TLS.'
  capi.local.kafka.flush-each-write:
    default: '`false`; `true` on an installation'
    meaning: Whether the embedded broker writes each record to the disk before it acknowledges it. If `false`, a power failure can lose the records of the last two seconds.
  capi.local.restore.port:
    default: '`18090`'
    meaning: The loopback port on which controlplane-svc serves etcd snapshots to the gateway. It is used when `capi.external-url` is set.
  capi.external-proxy: 'Where a [reverse proxy](../guide/external-access.md#behind-a-reverse-proxy) terminates TLS for `capi.external-url`: `none`, `local` or `remote`.'
  capi.external-ca-file: PEM file with the CA that signed your own server certificate or your proxy's certificate. Generated kubeconfigs and client settings use this CA.
  capi.local.server-address: The IP address or DNS name at which an installation's [other servers](../guide/high-availability.md) reach this server.
  capi.local.start-timeout: Startup timeout of a process, in seconds. A process that is still busy is allowed ten times as long.
  capi.local.heap: Maximum heap of each service, in MB. The default is enough for about 300 small clusters. An installation [computes its default](installation.md#memory).
  capi.local.kafka.heap: Maximum heap of the embedded broker, in MB. An installation computes its default.
  capi.local.compiler: 'The highest tier of the JIT compiler: `c1` starts faster and needs less memory, `c2` optimizes hot code.'
  capi.local.cloud: '`sim` or `real`: the default of `--cloud` for `up` and `install`.'
  capi.local.replicas: Number of active replicas of each service except the gateway, at most 6. Stop the stack before you change it.
  capi.local.providers: Comma-separated providers that always run, or `all`. Providers that were used before are also started.
