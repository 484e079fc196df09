package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.workload.api.ClusterKeys;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.kubeadm.ControlPlanePart;
import io.clusterapi.simulator.workload.kubeadm.InitPlan;
import io.clusterapi.simulator.workload.pki.Authority;
import java.security.InvalidKeyException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What is kept of a cluster besides its objects.
 *
 * @param id names its folder
 * @param name the cluster's name by its ClusterConfiguration
 * @param host the host of its control plane endpoint
 * @param port its port
 * @param initialized whether {@code kubeadm init} finished
 * @param authority the cluster CA's certificate, PEM
 * @param keys with what its API server shows who it is, null for a cluster of an earlier simulator
 * @param hosts the machines of its nodes; {@link WorkerJournal} takes over the workers among them
 * @param instances the API servers and etcd members on some of them
 * @param etcd the etcd cluster
 */
record ClusterState(
    String id,
    String name,
    String host,
    int port,
    boolean initialized,
    String authority,
    ClusterKeys keys,
    List<NodeHost> hosts,
    List<ControlPlaneInstance> instances,
    EtcdCluster.State etcd) {
  /** A new cluster on its first control plane machine. */
  static ClusterState first(InitPlan plan) {
    ControlPlanePart part = plan.local();
    String id = UUID.randomUUID().toString();
    EtcdCluster first =
        EtcdCluster.create(part.node().name(), part.peerUrl(), part.clientUrl(), () -> {});
    long memberId = first.members().getFirst().id();
    return new ClusterState(
        id,
        plan.clusterName(),
        plan.host(),
        plan.port(),
        false,
        plan.pki().caPem(),
        plan.pki().clusterKeys(),
        List.of(ClusterMachines.host(part.machine(), part.node().name(), true)),
        List.of(ClusterMachines.instance(part, memberId)),
        first.state());
  }

  /** The same new cluster with more hosts, and with an etcd that has data. */
  ClusterState restored(List<NodeHost> more, EtcdCluster.State data) {
    List<NodeHost> all = Stream.concat(hosts.stream(), more.stream()).toList();
    return new ClusterState(
        id, name, host, port, initialized, authority, keys, all, instances, data);
  }

  X509Certificate readAuthority() {
    try {
      return Authority.certificate(authority);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("the stored CA of cluster " + name + " is unreadable", e);
    }
  }

  String findRegion() {
    return hosts.isEmpty() ? "none" : hosts.getFirst().region();
  }
}
