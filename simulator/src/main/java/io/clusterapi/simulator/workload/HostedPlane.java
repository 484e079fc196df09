package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.controllers.Writer;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.kubeadm.HostedKubelet;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** The API server and etcd of a hosted cluster, as one control plane machine that is no Node. */
final class HostedPlane {
  /** Stands in for the id of a machine. */
  static final String ID = "hosted-control-plane";

  private static final ObjectKey MAPPINGS = ObjectKey.core("configmaps", "kube-system", "aws-auth");

  private HostedPlane() {}

  static TlsIdentity certify(HostedCluster cluster) {
    Authority authority;
    try {
      authority = Authority.read(cluster.authority(), cluster.authorityKey());
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("the CA of " + cluster + " is unreadable", e);
    }
    return authority.server("kube-apiserver", List.of(cluster.host()));
  }

  static ClusterState firstState(HostedCluster cluster) {
    TlsIdentity identity = certify(cluster);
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
                etcd.members().getFirst().id(),
                identity,
                identity)),
        etcd.state());
  }

  /** The data of the ConfigMap that maps the cloud's principals to users. */
  static JsonNode readMappings(ObjectStore store) {
    return store.get(MAPPINGS).map(found -> found.node().path("data")).orElseGet(Json::object);
  }

  /**
   * Maps the role of a new node group, and removes a role with its last group, whoever else uses
   * it.
   */
  static void mapNodeRoles(Writer writer, Set<String> before, Set<String> after) {
    if (before.equals(after)) {
      return;
    }
    writer.create(
        "",
        "configmaps",
        "kube-system",
        Json.template("{apiVersion: v1, kind: ConfigMap, metadata: {name: aws-auth}}"));
    writer.update(MAPPINGS, map -> editRoles(Json.child(map, "data"), before, after));
  }

  private static void editRoles(ObjectNode data, Set<String> before, Set<String> after) {
    JsonNode found;
    try {
      found = Json.read(data.path("mapRoles").asText("[]").getBytes(StandardCharsets.UTF_8), true);
    } catch (IOException _) {
      // Nobody is admitted until the user corrects the text.
      return;
    }
    Set<String> missing = new TreeSet<>(after);
    missing.removeAll(before);
    ArrayNode entries = Json.array();
    for (JsonNode entry : found) {
      String role = entry.path("rolearn").asText();
      missing.remove(role);
      if (after.contains(role) || !before.contains(role)) {
        entries.add(entry);
      }
    }
    for (String role : missing) {
      entries
          .addObject()
          .put("rolearn", role)
          .put("username", "system:node:{{EC2PrivateDNSName}}")
          .putArray("groups")
          .add("system:bootstrappers")
          .add("system:nodes");
    }
    data.put("mapRoles", Json.yaml(entries));
  }

  /** A worker with a new image registers again, under its old name. */
  static void enrol(WorkloadCluster cluster, Writer writer, HostedCluster.Worker worker) {
    HostedKubelet kubelet = new HostedKubelet(worker);
    ObjectKey key = ObjectKey.core("nodes", "", kubelet.node().name());
    if (!cluster.has(worker.machine().id())
        || writer.store().get(key).filter(found -> kubelet.hasVersionOf(found.node())).isEmpty()) {
      writer.store().remove(key);
      cluster.join(worker.machine(), kubelet.node());
    }
    writer.update(key, kubelet::mark);
  }

  /** Deletes the Nodes of destroyed machines, as the hosted cloud controller manager does. */
  static void deleteLostNodes(ObjectStore store, Collection<NodeHost> hosts) {
    hosts.forEach(host -> store.remove(ObjectKey.core("nodes", "", host.nodeName())));
  }
}
