package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import java.security.InvalidKeyException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** The API server and etcd of a hosted cluster, as one control plane machine that is no Node. */
final class HostedPlane {
  /** Stands in for the id of a machine. */
  static final String ID = "hosted-control-plane";

  private HostedPlane() {}

  static ClusterState firstState(HostedCluster cluster) {
    Authority authority;
    try {
      authority = Authority.read(cluster.authority(), cluster.authorityKey());
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("the CA of " + cluster + " is unreadable", e);
    }
    TlsIdentity identity = authority.server("kube-apiserver", List.of(cluster.host()));
    EtcdCluster etcd = EtcdCluster.create(ID, "", "", () -> {});
    return new ClusterState(
        UUID.randomUUID().toString(),
        cluster.name(),
        cluster.host(),
        cluster.port(),
        false,
        cluster.authority(),
        null,
        List.of(
            new NodeHost(
                ID,
                ID,
                "",
                ID,
                "",
                "",
                cluster.host(),
                "",
                "",
                cluster.version(),
                true,
                true,
                true,
                true)),
        List.of(
            new ControlPlaneInstance(
                ID,
                ID,
                cluster.version(),
                cluster.port(),
                etcd.members().get(0).id(),
                identity,
                identity)),
        etcd.state());
  }

  /** The data of the ConfigMap that maps the cloud's principals to users. */
  static JsonNode readMappings(ObjectStore store) {
    return store
        .get(ObjectKey.core("configmaps", "kube-system", "aws-auth"))
        .map(found -> found.node().path("data"))
        .orElseGet(Json::object);
  }

  /** Deletes the Nodes of destroyed machines, as the hosted cloud controller manager does. */
  static void deleteLostNodes(ObjectStore store, Collection<NodeHost> hosts) {
    hosts.stream()
        .filter(host -> !host.exists())
        .forEach(host -> store.remove(ObjectKey.core("nodes", "", host.nodeName())));
  }
}
