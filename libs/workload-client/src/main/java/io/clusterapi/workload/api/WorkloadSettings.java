package io.clusterapi.workload.api;

import java.time.Duration;
import java.util.List;

/**
 * Limits of the calls to workload clusters; defaults as upstream's.
 *
 * @param requestTimeout one request to an API server
 * @param probeTimeout one probe of {@code /}
 * @param etcdDialTimeout opening a session to an etcd member
 * @param etcdCallTimeout one etcd call
 * @param evictionBudget all evictions of one drain pass
 * @param dnsServers asked for the addresses of API servers, {@code address} or {@code
 *     address:port}; empty for the system's
 * @param allowedProxies the proxies that a kubeconfig may name, as URLs without a login
 */
public record WorkloadSettings(
    Duration requestTimeout,
    Duration probeTimeout,
    Duration etcdDialTimeout,
    Duration etcdCallTimeout,
    Duration evictionBudget,
    List<String> dnsServers,
    List<String> allowedProxies) {
  public WorkloadSettings {
    dnsServers = List.copyOf(dnsServers);
    allowedProxies = allowedProxies.stream().map(WorkloadProxy::normalize).toList();
  }

  /** Settings that allow no proxy. */
  public WorkloadSettings(
      Duration requestTimeout,
      Duration probeTimeout,
      Duration etcdDialTimeout,
      Duration etcdCallTimeout,
      Duration evictionBudget,
      List<String> dnsServers) {
    this(
        requestTimeout,
        probeTimeout,
        etcdDialTimeout,
        etcdCallTimeout,
        evictionBudget,
        dnsServers,
        List.of());
  }

  public static WorkloadSettings defaults() {
    return new WorkloadSettings(
        Duration.ofSeconds(10),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(15),
        Duration.ofSeconds(10),
        List.of());
  }

  /** A copy with other DNS servers. */
  public WorkloadSettings withDnsServers(List<String> servers) {
    return new WorkloadSettings(
        requestTimeout,
        probeTimeout,
        etcdDialTimeout,
        etcdCallTimeout,
        evictionBudget,
        servers,
        allowedProxies);
  }

  /** A copy that allows these proxies. */
  public WorkloadSettings withAllowedProxies(List<String> proxies) {
    return new WorkloadSettings(
        requestTimeout,
        probeTimeout,
        etcdDialTimeout,
        etcdCallTimeout,
        evictionBudget,
        dnsServers,
        proxies);
  }
}
