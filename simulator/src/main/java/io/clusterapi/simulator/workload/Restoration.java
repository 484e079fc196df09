package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.machine.Machines;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.etcd.EtcdFolder;
import io.clusterapi.simulator.workload.kubeadm.NodeObject;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.util.ArrayList;
import java.util.List;

/** Makes a new cluster the one whose data its first machine has in etcd's folder. */
final class Restoration {
  private Restoration() {}

  /**
   * Writes the objects to the cluster's files, and finds the machines of its Nodes. A worker that
   * joined after the snapshot has no Node, and its kubelet does not register another.
   *
   * @param first the state of a cluster without data; its authorities and keys stay
   */
  static ClusterState fill(
      ClusterState first, ClusterFiles files, EtcdFolder data, Machines machines) {
    ControlPlaneInstance own = first.instances().getFirst();
    List<NodeHost> hosts = new ArrayList<>();
    for (StoredObject node : files.restoreStore(data.database()).list("", "nodes", null)) {
      String name = node.key().name();
      // A Node that a client made has no machine. Some clouds give a machine's ID to the next one.
      String id = node.node().at("/status/nodeInfo/machineID").asText();
      if (!id.isEmpty() && !name.equals(own.nodeName())) {
        hosts.add(
            machines
                .find(id)
                .filter(_ -> !id.equals(own.machineId()))
                .filter(machine -> NodeObject.hasKubeletFor(machine, own.api()))
                .map(machine -> ClusterMachines.host(machine, name, false))
                .orElseGet(() -> destroyed(name)));
      }
    }
    return first.restored(hosts, data.fill(first.etcd()));
  }

  private static NodeHost destroyed(String node) {
    return new NodeHost(
        "destroyed-" + node, node, "", node, "", "", "", "", "", "", false, false, false, false);
  }
}
