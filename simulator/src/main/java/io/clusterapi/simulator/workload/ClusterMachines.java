package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.kubeadm.ControlPlanePart;
import io.clusterapi.simulator.workload.kubeadm.NodeObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The machines of one cluster and what runs on them. Guarded by the lock of the cluster's etcd:
 * only its {@link WorkloadCluster} uses it.
 */
final class ClusterMachines {
  private final Map<String, NodeHost> hosts = new LinkedHashMap<>();
  private final Map<String, ControlPlaneInstance> instances = new LinkedHashMap<>();

  private final Map<String, List<String>> idsByNode = new HashMap<>();
  private final Map<String, NodeHost> byNode = new ConcurrentHashMap<>();
  private final Set<String> destroyed = new LinkedHashSet<>();

  /** Machines whose kubelet stopped too recently to be noticed. */
  private final Set<String> silent = new HashSet<>();

  private final Consumer<String> nodeChanged;

  /** Null after {@link #stopWriting}. */
  private WorkerJournal workers;

  /**
   * @param nodeChanged hears the name of each Node whose entry in {@link #byNode} has changed
   */
  ClusterMachines(ClusterState state, WorkerJournal workers, Consumer<String> nodeChanged) {
    this.workers = workers;
    this.nodeChanged = nodeChanged;
    workers.open(state.hosts()).forEach(this::put);
    state.instances().forEach(one -> instances.put(one.machineId(), one));
  }

  static NodeHost host(Machine machine, String node, boolean controlPlane) {
    return new NodeHost(
        machine.id(),
        node,
        machine.providerId(),
        machine.hostname(),
        machine.region(),
        machine.zone(),
        machine.privateIp(),
        machine.publicIp().orElse(""),
        machine.instanceType(),
        machine.kubernetesVersion(),
        controlPlane,
        true,
        true,
        controlPlane);
  }

  static ControlPlaneInstance instance(ControlPlanePart part, long memberId) {
    return new ControlPlaneInstance(
        part.machine().id(),
        part.node().name(),
        part.machine().kubernetesVersion(),
        part.bindPort(),
        memberId,
        part.api(),
        part.etcd());
  }

  void addWorker(Machine machine, NodeObject node) {
    replace(host(machine, node.name(), false));
  }

  void addControlPlane(ControlPlanePart part, long memberId) {
    instances.put(part.machine().id(), instance(part, memberId));
    replace(host(part.machine(), part.node().name(), true));
  }

  /** Gives the API server of a hosted cluster its version and authority. */
  void updateHosted(HostedCluster cluster) {
    instances.computeIfPresent(
        HostedPlane.ID,
        (id, old) ->
            new ControlPlaneInstance(
                id,
                id,
                cluster.version(),
                old.bindPort(),
                old.memberId(),
                old.api().clientAuthority().equals(cluster.authority())
                    ? old.api()
                    : HostedPlane.certify(cluster),
                old.etcd()));
  }

  /** The hosts that the cluster's state keeps. */
  List<NodeHost> controlPlaneHosts() {
    return instances.keySet().stream()
        .map(hosts::get)
        .filter(host -> host != null && host.controlPlane())
        .toList();
  }

  List<ControlPlaneInstance> instances() {
    return List.copyOf(instances.values());
  }

  Optional<NodeHost> host(String machineId) {
    return Optional.ofNullable(hosts.get(machineId));
  }

  Optional<ControlPlaneInstance> instance(String machineId) {
    return Optional.ofNullable(instances.get(machineId));
  }

  /** Stores a worker. The caller stores a machine of the control plane with the cluster's state. */
  void replace(NodeHost host) {
    put(host);
    if (!host.controlPlane() && workers != null) {
      workers.put(host);
      workers.compact(hosts.values());
    }
  }

  /** The cluster has ended, and its folder may be gone. */
  void stopWriting() {
    workers = null;
  }

  private void put(NodeHost host) {
    NodeHost before = hosts.put(host.machineId(), host);
    if (before == null || !before.nodeName().equals(host.nodeName())) {
      idsByNode.computeIfAbsent(host.nodeName(), _ -> new ArrayList<>(1)).add(host.machineId());
      if (before != null) {
        leaveNode(before);
      }
    }
    if (host.exists()) {
      destroyed.remove(host.machineId());
    } else {
      destroyed.add(host.machineId());
    }
    publish(host.nodeName());
  }

  private void leaveNode(NodeHost host) {
    idsByNode.get(host.nodeName()).remove(host.machineId());
    idsByNode.remove(host.nodeName(), List.of());
    publish(host.nodeName());
  }

  private void publish(String node) {
    NodeHost chosen = null;
    for (String id : idsByNode.getOrDefault(node, List.of())) {
      NodeHost host = hosts.get(id);
      if (chosen == null || host.exists() || !chosen.exists()) {
        chosen = host;
      }
    }
    if (chosen == null) {
      byNode.remove(node);
    } else {
      byNode.put(node, silent.contains(chosen.machineId()) ? chosen.withPower(true, true) : chosen);
    }
    nodeChanged.accept(node);
  }

  /** Lets the machine count as running, or ends that. */
  void silence(String machineId, boolean unnoticed) {
    if (unnoticed ? silent.add(machineId) : silent.remove(machineId)) {
      host(machineId).ifPresent(host -> publish(host.nodeName()));
    }
  }

  /** Takes over which etcd members there are: an API server ends with the etcd beside it. */
  void membership(LongPredicate isMember) {
    for (ControlPlaneInstance instance : instances.values()) {
      NodeHost host = hosts.get(instance.machineId());
      boolean member = isMember.test(instance.memberId());
      if (host != null && host.etcdMember() != member) {
        replace(host.withEtcdMember(member));
      }
    }
  }

  boolean serves(ControlPlaneInstance instance) {
    return host(instance.machineId()).filter(NodeHost::servesApi).isPresent();
  }

  boolean anyServes() {
    return instances.values().stream().anyMatch(this::serves);
  }

  /** The instance of a static pod such as {@code etcd-<node>}, when it runs. */
  Optional<ControlPlaneInstance> ofPod(String pod, String prefix) {
    return instances.values().stream()
        .filter(one -> pod.equals(prefix + one.nodeName()))
        .filter(this::serves)
        .findFirst();
  }

  /**
   * The instance to serve the API as. A load balancer does not cut the connections of a target that
   * is leaving, so the one served now stays while its machine runs and others answer new requests.
   *
   * @param targets machines behind the load balancer
   * @param current the machine served now, empty for none
   */
  Optional<ControlPlaneInstance> toServe(Set<String> targets, String current) {
    List<ControlPlaneInstance> live =
        instances.values().stream()
            .filter(one -> targets.contains(one.machineId()) && serves(one))
            .toList();
    boolean stays = !live.isEmpty() && host(current).filter(NodeHost::alive).isPresent();
    return stays ? instance(current) : live.stream().findFirst();
  }

  /** True when no control plane machine exists any more: the cluster's data is lost. */
  boolean lost() {
    return instances.keySet().stream()
        .noneMatch(machine -> host(machine).filter(NodeHost::exists).isPresent());
  }

  /**
   * The machines by node name; of two with one name, the one that exists. The map follows each
   * change, and may be read without the lock.
   */
  Map<String, NodeHost> byNode() {
    return byNode;
  }

  /** The destroyed machines that their Nodes stand for. */
  List<NodeHost> lostNodes() {
    return destroyed.stream()
        .map(id -> byNode.get(hosts.get(id).nodeName()))
        .filter(host -> !host.exists())
        .toList();
  }

  /**
   * Forgets destroyed machines that left neither a node nor an etcd member.
   *
   * @return whether a machine of the control plane was among them
   */
  boolean forgetDestroyed(Predicate<String> nodeExists) {
    boolean controlPlane = false;
    for (String id : List.copyOf(destroyed)) {
      NodeHost host = hosts.get(id);
      if (!(host.controlPlane() && host.etcdMember()) && !nodeExists.test(host.nodeName())) {
        destroyed.remove(id);
        hosts.remove(id);
        leaveNode(host);
        controlPlane |= instances.remove(id) != null;
        if (workers != null) {
          workers.forget(id);
        }
      }
    }
    return controlPlane;
  }

  /** The machines without the stand-in for a hosted control plane. */
  List<NodeHost> nodes() {
    return hosts.values().stream().filter(one -> !one.machineId().equals(HostedPlane.ID)).toList();
  }

  boolean runs(String node) {
    return idsByNode.getOrDefault(node, List.of()).stream()
        .map(hosts::get)
        .anyMatch(NodeHost::alive);
  }

  boolean listens(String machineId, int port) {
    return instance(machineId).filter(one -> one.bindPort() == port && serves(one)).isPresent();
  }

  /** The version of this machine's API server, else of any. */
  String version(String machineId) {
    return instance(machineId)
        .or(() -> instances.values().stream().findFirst())
        .map(ControlPlaneInstance::version)
        .orElseThrow();
  }
}
