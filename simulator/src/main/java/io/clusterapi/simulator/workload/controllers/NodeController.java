package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import java.util.List;
import java.util.Map;

/** Node readiness, and what the cloud's controllers do to nodes once they run. */
final class NodeController {
  private static final String UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";
  private static final String UNREACHABLE = "node.kubernetes.io/unreachable";
  private static final String NOT_READY = "node.kubernetes.io/not-ready";

  /** One Node with this label makes its whole cluster strict. */
  private static final String STRICT = "simulator.clusterapi.io/strict";

  private final Writer writer;
  private final boolean deleteNodes;
  private boolean strict;
  private CloudControllers known;
  private NetworkPlugins knownPlugins;

  /**
   * @param deleteNodes whether the cloud controller manager deletes nodes of destroyed machines
   */
  NodeController(Writer writer, boolean deleteNodes, boolean strict) {
    this.writer = writer;
    this.deleteNodes = deleteNodes;
    this.strict = strict;
  }

  void reconcile(Map<String, NodeHost> hosts, Changes changes) {
    CloudControllers cloud = CloudControllers.of(writer, strict);
    NetworkPlugins plugins = NetworkPlugins.of(writer, strict);
    if (!cloud.equals(known) || !plugins.equals(knownPlugins)) {
      knownPlugins = plugins;
      known = cloud;
      changes.addEverything();
    }
    for (String name : changes.nodes(writer.store())) {
      NodeHost host = hosts.get(name);
      ObjectKey key = ObjectKey.core("nodes", "", name);
      if (host == null) {
        continue; // registered by a client, not by a kubelet of ours
      }
      ObjectNode node = writer.get(key).orElse(null);
      if (node == null) {
        continue;
      }
      if (!strict && node.at("/metadata/labels").path(STRICT).asBoolean()) {
        strict = true;
        reconcile(hosts, changes);
        return;
      }
      if (!host.exists() && cloud.managerRuns() && deleteNodes) {
        writer.store().remove(key);
        continue;
      }
      if (host.alive() && hasTaint(node, UNREACHABLE)) {
        writer.renewLease(name);
      }
      // A plug-in's file stays on the host when its Pod ends.
      boolean hasNetwork = Placement.ready(node) || plugins.configure(name, writer);
      writer.update(key, stored -> health(stored, host, hasNetwork));
      if (host.exists() && hasTaint(node, UNINITIALIZED) && cloud.initialize(name, writer)) {
        writer.update(key, stored -> initialize(stored, host));
      }
    }
  }

  private static boolean hasTaint(JsonNode node, String key) {
    return Json.stream(node.at("/spec/taints"))
        .anyMatch(taint -> taint.path("key").asText().equals(key));
  }

  private void health(ObjectNode node, NodeHost host, boolean hasNetwork) {
    if (Placement.lacksNetwork(node) && (hasNetwork || !host.alive())) {
      removeTaint(node, NOT_READY);
    }
    ObjectNode status = Json.child(node, "status");
    if (host.alive()) {
      writer.condition(
          status,
          "MemoryPressure",
          "False",
          "KubeletHasSufficientMemory",
          "kubelet has sufficient memory available");
      writer.condition(
          status,
          "DiskPressure",
          "False",
          "KubeletHasNoDiskPressure",
          "kubelet has no disk pressure");
      writer.condition(
          status,
          "PIDPressure",
          "False",
          "KubeletHasSufficientPID",
          "kubelet has sufficient PID available");
      if (hasNetwork) {
        writer.condition(
            status, "Ready", "True", "KubeletReady", "kubelet is posting ready status");
      } else {
        writer.condition(status, "Ready", "False", "KubeletNotReady", NetworkPlugins.MISSING);
        addTaint(node, NOT_READY, "NoSchedule");
      }
      removeTaint(node, UNREACHABLE);
      return;
    }
    for (String type : List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")) {
      writer.condition(
          status, type, "Unknown", "NodeStatusUnknown", "Kubelet stopped posting node status.");
    }
    addTaint(node, UNREACHABLE, "NoSchedule");
    addTaint(node, UNREACHABLE, "NoExecute");
  }

  private static void addTaint(ObjectNode node, String key, String effect) {
    ArrayNode taints = Json.items(Json.child(node, "spec"), "taints");
    boolean present =
        Json.stream(taints)
            .anyMatch(taint ->
                taint.path("key").asText().equals(key)
                    && taint.path("effect").asText().equals(effect));
    if (!present) {
      taints.addObject().put("key", key).put("effect", effect);
    }
  }

  private static boolean removeTaint(ObjectNode node, String key) {
    ObjectNode spec = Json.child(node, "spec");
    ArrayNode kept = Json.array();
    boolean found = false;
    for (JsonNode taint : spec.path("taints")) {
      if (taint.path("key").asText().equals(key)) {
        found = true;
      } else {
        kept.add(taint);
      }
    }
    if (found && kept.isEmpty()) {
      spec.remove("taints");
    } else if (found) {
      spec.set("taints", kept);
    }
    return found;
  }

  private static void initialize(ObjectNode node, NodeHost host) {
    if (!removeTaint(node, UNINITIALIZED)) {
      return;
    }
    Json.child(node, "spec").put("providerID", host.providerId());
    ObjectNode labels = Json.child(Json.child(node, "metadata"), "labels");
    labels.put("node.kubernetes.io/instance-type", host.instanceType());
    labels.put("topology.kubernetes.io/region", host.region());
    labels.put("topology.kubernetes.io/zone", host.zone());
    ArrayNode addresses = Json.child(node, "status").putArray("addresses");
    address(addresses, "InternalIP", host.privateIp());
    if (!host.publicIp().isEmpty()) {
      address(addresses, "ExternalIP", host.publicIp());
    }
    address(addresses, "InternalDNS", host.hostname());
    address(addresses, "Hostname", host.hostname());
  }

  private static void address(ArrayNode addresses, String type, String address) {
    addresses.addObject().put("type", type).put("address", address);
  }
}
