# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Local stack:
  capi.local.state:
    default: '`.local`'
    meaning: State directory, which contains the data, keys and logs.
  capi.local.port-offset: Number added to every port that is not set explicitly. For example, `100` lets a second stack run on the same machine.
  capi.local.<part>.port: Port of one component, such as `gateway` or `kafka`.
  capi.local.secure:
    default: '`false`; always `true` on an installation'
    meaning: Whether the embedded broker, the metrics and the simulator [require credentials](installation.md#listeners).
  capi.local.kafka.external-address: '`HOST:PORT` at which [topic users](../guide/topic-users.md) on other hosts reach the embedded broker, with TLS.'
  capi.local.kafka.flush-each-write:
    default: '`false`; `true` on an installation'
    meaning: Whether the embedded broker writes each record to the disk before it acknowledges it. Otherwise a power cut can lose two seconds.
  capi.local.restore.port:
    default: '`18090`'
    meaning: The loopback port at which controlplane-svc serves etcd snapshots to the gateway, with `capi.external-url`.
  capi.external-proxy:
    default: '`none`'
    meaning: 'Where a [reverse proxy](../guide/external-access.md#behind-a-reverse-proxy) terminates TLS for `capi.external-url`: `none`, `local` or `remote`.'
  capi.external-ca-file: PEM file with the CA of your own certificate or your proxy's, for kubeconfigs and client settings.
  capi.local.server-address: The IP address or DNS name at which an installation's [other servers](../guide/high-availability.md) reach this one.
  capi.local.start-timeout: Seconds that a starting process may be idle before its start fails. A busy process gets ten times as long.
  capi.local.heap: Maximum heap of each service, in MB. The default is enough for about 300 small clusters. An installation [computes its default](installation.md#memory).
  capi.local.kafka.heap: Maximum heap of the embedded broker, in MB. An installation computes its default.
  capi.local.compiler: 'The highest tier of the JIT compiler: `c1` starts faster and needs less memory, `c2` optimizes hot code.'
  capi.local.cloud: '`sim` or `real`: the default of `--cloud` for `up` and `install`.'
  capi.local.replicas: Number of active replicas of each service except the gateway, at most 6. Stop the stack before you change it.
  capi.local.providers: Comma-separated providers that always run, or `all`. Previously used providers also run.
