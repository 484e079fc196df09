package io.clusterapi.controlplane.planning;

import io.clusterapi.planning.Unanswered;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the planner remembers with a KubeadmControlPlane.
 *
 * @param nextOrdinal numbers the Machines it ever asked for, so that no name is used twice
 * @param initConfig KubeadmConfig that runs {@code kubeadm init}; null before. Replaced only while
 *     nothing was initialized and that Machine, and so its host, is gone
 * @param kubeconfigRenewAt epoch milliseconds; 0 while unknown
 * @param deletionAsked UIDs of existing Machines whose deletion was asked for
 * @param hookRemoved UIDs of existing Machines whose hook was asked to be removed
 * @param etcd last observation; null before the first
 * @param strays when etcd's members that no Machine stands behind were first seen so, in epoch
 *     milliseconds by their id
 * @param configMapSynced hash of what was last written to kubeadm-config; null before
 * @param kubeProxySynced hash of what kube-proxy was last brought to; null while nobody knows, as
 *     of control planes that were adopted or upgraded before this was remembered
 * @param coreDnsSynced hash of what CoreDNS was last brought to; null while nobody knows
 * @param certificatesConfirmed ends of certificates that are due and were read again since, by the
 *     name of the Machine
 * @param unservedSince epoch milliseconds since when no Machine of an available control plane has
 *     had all its Pods ready; else null
 * @param asked when machine-svc was asked for something last; null until a plan has looked for it
 */
@RecordBuilder
public record ControlPlaneMemory(
    long nextOrdinal,
    String initConfig,
    long kubeconfigRenewAt,
    List<String> deletionAsked,
    List<String> hookRemoved,
    EtcdObservation etcd,
    Map<String, Long> strays,
    String configMapSynced,
    String kubeProxySynced,
    String coreDnsSynced,
    Map<String, String> certificatesConfirmed,
    Long unservedSince,
    Unanswered asked)
    implements ControlPlaneMemoryBuilder.With {

  /** Maps are missing in what was remembered before they were kept. */
  public ControlPlaneMemory {
    if (strays == null) {
      strays = Map.of();
    }
    if (certificatesConfirmed == null) {
      certificatesConfirmed = Map.of();
    }
  }

  static final ControlPlaneMemory NOTHING =
      new ControlPlaneMemory(
          0, null, 0, List.of(), List.of(), null, Map.of(), null, null, null, Map.of(), null, null);

  ControlPlaneMemory withMachine(boolean init, String name) {
    return with(
        next -> next.nextOrdinal(nextOrdinal + 1).initConfig(init ? name : initConfig).asked(null));
  }

  ControlPlaneMemory askingToDelete(String uid) {
    return with(next -> next.deletionAsked(plus(deletionAsked, uid)).asked(null));
  }

  ControlPlaneMemory askingToRemoveHook(String uid) {
    return with(next -> next.hookRemoved(plus(hookRemoved, uid)).asked(null));
  }

  /** Without what concerns Machines that are gone. */
  ControlPlaneMemory keepingMachines(Set<String> uids) {
    return with(
        next ->
            next.deletionAsked(deletionAsked.stream().filter(uids::contains).toList())
                .hookRemoved(hookRemoved.stream().filter(uids::contains).toList()));
  }

  private static List<String> plus(Collection<String> before, String uid) {
    TreeSet<String> all = new TreeSet<>(before);
    all.add(uid);
    return List.copyOf(all);
  }
}
