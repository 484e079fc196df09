# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
cluster-svc:
  capi.addons.allowed-repositories: The repositories and registries that [add-ons](../guide/addons.md) may name, as the starts of their URLs, separated by commas.
  capi.addons.mirrors: Mirrors of such URLs, `FROM=TO`, separated by commas. Each `FROM` is allowed too.
  capi.addons.helm-at-once: Processes of Helm at the same time. One chart gets half of them, and one namespace all but one.
  capi.addons.helm-mebibytes: The memory at which a process of Helm is ended.
  capi.addons.helm-processor-time: The computing time at which a process of Helm is ended.
  capi.preflight.api-quiet-period: How long a removed API must get no request before the [pre-flight](../guide/upgrade-cluster.md#pre-flight) lets it pass.
  capi.workload.ping-interval: How often cluster-svc sends an HTTP/2 PING to a workload cluster that has several API servers. After 3 s without an answer it connects anew. `0` turns pings off.
  capi.workload.probe-interval: How often cluster-svc probes the API server of a workload cluster, after connecting and after a failure. After five failures in a row the Cluster's `RemoteConnectionProbe` becomes false.
  capi.workload.probe-interval-steady: How often cluster-svc probes an API server that has answered for a minute. A failed watch causes a probe at once.
  capi.extensions.client-certificate: The PEM file of the certificate that cluster-svc shows to extensions; read again when it changes.
  capi.extensions.client-key: PEM file with the key of `capi.extensions.client-certificate`.
  capi.extensions.service-addresses: 'Where [extensions](../guide/extensions.md) answer whose Service DNS cannot resolve: `NAMESPACE/NAME[:PORT]=HOST:PORT`, separated by commas. The certificate must name `NAME.NAMESPACE.svc`.'
  capi.workload.threads: Calls to workload clusters that may wait at the same time.
  capi.history.retention: How long the [history](../guide/history.md) of a cluster is kept, at least `1M`.
  capi.history.bytes-per-cluster: Most bytes of history for each cluster, before compression and beside one state of each object; at least `65536`.
  capi.quota.clusters-per-namespace: The most Clusters in one namespace; see [Quotas](../guide/machines.md#quotas).
  capi.quota.rollout-policies-per-namespace: The most [RolloutPolicies](../guide/rollouts.md) in one namespace.
Services with a store:
  capi.workload.allowed-proxies: The [proxies](../guide/configuration.md#proxies) that the kubeconfig of a workload cluster may name, `http://HOST:PORT` or `socks5://HOST:PORT`, separated by commas.
  capi.workload.dns-servers:
    default: the system's
    meaning: DNS servers that know the names of workload API servers, `ADDRESS` or `ADDRESS:PORT`, separated by commas; for a cloud with its own DNS, such as MAAS.
