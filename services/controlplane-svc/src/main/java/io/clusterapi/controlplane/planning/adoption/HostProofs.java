package io.clusterapi.controlplane.planning.adoption;

import io.clusterapi.events.MachineDesired;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Fate;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.node.NodeObservation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.semver4j.Semver;

/** Judges hosts and Machines by the Nodes and the etcd members of their cluster. */
public final class HostProofs {

  private static final String MACHINE = "cluster.x-k8s.io/machine";
  private static final String OWNER_NAME = "cluster.x-k8s.io/owner-name";

  private final List<NodeObservation> nodes;
  private final Optional<List<EtcdMember>> members;

  /**
   * @param members empty unless the control plane's hosts run etcd
   */
  public HostProofs(List<NodeObservation> nodes, Optional<List<EtcdMember>> members) {
    this.nodes = nodes;
    this.members = members;
  }

  /** Gives each host its Node, and finds the Machines that the lost plane had begun to delete. */
  public HostAdoption judge(HostAdoption adoption, List<MachineDesired> machines) {
    Map<String, NodeObservation> byProviderId = new HashMap<>();
    nodes.forEach(node -> byProviderId.put(node.providerId(), node));
    Map<String, Fate> fates = new TreeMap<>();
    for (YoungerHost host : adoption.hosts()) {
      for (NodeObservation node : findNodes(host)) {
        // A reused host has the providerID of its former Machine.
        byProviderId.remove(node.providerId());
        if (node.unschedulable()) {
          fates.put(host.name(), Fate.CORDONED);
        }
      }
    }
    for (MachineDesired machine : machines) {
      if (machine.getMeta().getOwners().stream().anyMatch(owner -> owner.getController())) {
        findFate(
                machine,
                adoption.gone().contains(machine.getInfrastructureRef().getName()),
                machine.getProviderId().isEmpty()
                    ? null
                    : byProviderId.get(machine.getProviderId()))
            .ifPresent(fate -> fates.put(machine.getMeta().getName(), fate));
      }
    }
    Set<String> names = new HashSet<>();
    return adoption
        .withFates(fates)
        .examine(this::prove)
        .examine(host -> {
          if (!names.add(host.name())) {
            throw new Refused(
                "another instance has the same Machine name. Remove one of the two instances");
          }
          return host;
        });
  }

  /**
   * Whether the backup's cluster CA still fits the cluster. An open rotation may have added a CA
   * just after the backup, and will add another. But once it has begun to retire the CA that signs
   * in the backup, the next API server rejects the management plane.
   *
   * @param stored the CAs in the backup's Secret, beginning with the one that signs
   * @param published the CAs that the cluster gives to joining Nodes
   */
  public static <T> boolean isCurrentTrust(List<T> stored, List<T> published, boolean rotating) {
    return rotating ? published.contains(stored.getFirst()) : stored.containsAll(published);
  }

  private YoungerHost prove(YoungerHost host) {
    List<NodeObservation> found = findNodes(host);
    if (found.size() != 1) {
      throw new Refused(
          found.isEmpty()
              ? "no Node has this instance's providerID."
                  + " The instance may still join; if it has not joined after 20 minutes, remove it"
              : "several Nodes have this instance's providerID. Delete the stale Nodes");
    }
    NodeObservation node = found.getFirst();
    if (!node.kubeletVersion().startsWith("v") || !Semver.isValid(node.kubeletVersion())) {
      throw new Refused("Node %s reports no version. Check its kubelet".formatted(node.name()));
    }
    if (members.isPresent() && node.controlPlane() != votes(node)) {
      throw new Refused(
          node.controlPlane()
              ? ("Node %s is labeled as a control plane Node, but has no voting etcd member."
                      + " If the Node is still joining, wait. Otherwise, remove the instance and the Node")
                  .formatted(node.name())
              : "Node %s has an etcd member, but does not have the label %s. Wait until the Node has finished joining"
                  .formatted(node.name(), NodeObservation.CONTROL_PLANE_LABEL));
    }
    return host.with(
        new YoungerHost.Node(
            node.name(),
            node.providerId(),
            node.kubeletVersion(),
            node.controlPlane(),
            isReady(node),
            isOfAnother(node, host.name()) ? "" : node.annotations().getOrDefault(OWNER_NAME, "")));
  }

  private List<NodeObservation> findNodes(YoungerHost host) {
    CloudSearch.Host marks = host.marked().host();
    return nodes.stream()
        .filter(node ->
            node.providerId().isEmpty()
                ? node.name().equals(marks.hostname())
                : CloudSearch.names(node.providerId(), marks.providerIdEnd()))
        // A dead Node of a reused host does not show that it has joined again.
        .filter(node -> isReady(node) || !isOfAnother(node, host.name()))
        .toList();
  }

  /**
   * @param node null if none has the Machine's providerID
   */
  private Optional<Fate> findFate(
      MachineDesired machine, boolean hostIsGone, NodeObservation node) {
    if (node == null || isOfAnother(node, machine.getMeta().getName())) {
      return hostIsGone ? Optional.of(Fate.ENDED) : Optional.empty();
    }
    if (machine.getMeta().getDeletedAt() != null) {
      return Optional.empty();
    }
    boolean leaving =
        hostIsGone
            ? node.unschedulable() || !isReady(node)
            : node.unschedulable() && hasLeftEtcd(node);
    return leaving
        ? Optional.of(Fate.LEAVING)
        : Optional.of(Fate.CORDONED).filter(_ -> node.unschedulable());
  }

  /** The names prove nothing unless the members are named after their Nodes. */
  private boolean hasLeftEtcd(NodeObservation node) {
    return node.controlPlane() && !votes(node) && nodes.stream().anyMatch(this::votes);
  }

  private boolean votes(NodeObservation node) {
    return members.orElse(List.of()).stream()
        .anyMatch(member -> member.name().equals(node.name()) && !member.learner());
  }

  private static boolean isOfAnother(NodeObservation node, String machine) {
    return !node.annotations().getOrDefault(MACHINE, machine).equals(machine);
  }

  private static boolean isReady(NodeObservation node) {
    return node.ready().status().equals("True");
  }
}
