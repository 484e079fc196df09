# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
cluster-svc:
  capi.addons.allowed-repositories: Comma-separated URL prefixes of the Helm repositories and registries that [add-ons](../guide/addons.md) may use.
  capi.addons.mirrors: Comma-separated mirrors of Helm repositories and registries, as URL prefixes in the form `FROM=TO`. Each `FROM` also counts as an allowed repository.
  capi.addons.helm-at-once: Maximum number of concurrent Helm processes. A single chart can use at most half of them, and a single namespace can use all but one.
  capi.addons.helm-mebibytes: Memory limit of a Helm process, in MiB. A process that exceeds it is stopped.
  capi.addons.helm-processor-time: CPU time limit of a Helm process. A process that exceeds it is stopped.
  capi.kubernetes.end-of-life: Comma-separated [end-of-life dates](outdated.md#end-of-life-dates) that extend or override the built-in ones, such as `1.39=2028-06-28,eks/1.35=2027-03-27`.
  capi.preflight.api-quiet-period: How long an API that an upgrade removes must be unused before the [pre-flight check](../guide/upgrade-cluster.md#pre-flight) passes.
  capi.workload.ping-interval: How often cluster-svc sends an HTTP/2 PING to a workload cluster that has several API servers. It reconnects after 3 s without a response. `0` disables pings.
  capi.workload.probe-interval: How often cluster-svc probes the API server of a workload cluster, after connecting and after a failure. After five failures in a row the Cluster's `RemoteConnectionProbe` becomes false.
  capi.workload.probe-interval-steady: How often cluster-svc probes an API server that has been responding for a minute. A failed watch triggers a probe immediately.
  capi.extensions.client-certificate: PEM file with the client certificate that cluster-svc presents to runtime extensions. It is reloaded when it changes.
  capi.extensions.client-key: PEM file with the private key for `capi.extensions.client-certificate`.
  capi.extensions.service-addresses: Comma-separated addresses of [runtime extensions](../guide/extensions.md) whose Service names DNS cannot resolve, as `NAMESPACE/NAME[:PORT]=HOST:PORT`. An extension's certificate must be valid for `NAME.NAMESPACE.svc`.
  capi.workload.threads: Maximum number of concurrent blocking calls to workload clusters.
  capi.history.retention: How long the [history](../guide/history.md) of a cluster is kept. The minimum is `1M` (one minute).
  capi.history.bytes-per-cluster: Maximum uncompressed size of each cluster's history in bytes, not counting one full copy of each object. The minimum is `65536`.
  capi.quota.clusters-per-namespace: Maximum number of Clusters per namespace. See [Quotas](../guide/machines.md#quotas).
  capi.quota.rollout-policies-per-namespace: Maximum number of [RolloutPolicies](../guide/rollouts.md) per namespace.
Services with a store:
  capi.workload.allowed-proxies: Comma-separated [proxies](../guide/configuration.md#proxies) that a workload cluster's kubeconfig may use, as `http://HOST:PORT` or `socks5://HOST:PORT`.
  capi.workload.dns-servers:
    default: the system's DNS servers
    meaning: Comma-separated DNS servers that resolve the names of workload API servers, as `ADDRESS` or `ADDRESS:PORT`. Set it for a cloud that has its own DNS, such as MAAS.
