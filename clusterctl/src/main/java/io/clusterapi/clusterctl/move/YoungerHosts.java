package io.clusterapi.clusterctl.move;

import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.YoungerHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Has held clusters adopt the hosts that their backup lacks (ADR 0061). The writes are a move of
 * their own, so no service plans before it has seen them all, and the next run ends an interrupted
 * one.
 */
final class YoungerHosts {

  /** Each host costs calls to its cloud, and a step has a time limit. */
  private static final int AT_ONCE = 25;

  private final Plane plane;
  private final String backup;
  private final Consumer<String> out;

  /**
   * @param backup its name, for people
   */
  YoungerHosts(Plane plane, String backup, Consumer<String> out) {
    this.plane = plane;
    this.backup = backup;
    this.out = out;
  }

  void adopt() {
    plane.open().filter(Move::adopts).ifPresent(this::complete);
    List<ClusterName> held =
        plane.backups(Owner.CLUSTER).held().stream().map(HeldCluster::cluster).toList();
    if (held.isEmpty()) {
      return;
    }
    // A move stops whole namespaces, so it must not wait for clusters that do not answer.
    PlaneComparison comparison = compare(held);
    List<ClusterName> chosen =
        held.stream().filter(cluster -> wouldChange(cluster, comparison)).toList();
    if (!chosen.isEmpty()) {
      complete(
          new Move(
              UUID.randomUUID().toString(),
              Move.Side.TARGET,
              Move.ADOPTION,
              backup,
              chosen.stream().map(ClusterName::namespace).distinct().toList(),
              Move.Phase.HELD,
              false,
              chosen.stream().map(ClusterName::toString).toList()));
    }
  }

  private boolean wouldChange(ClusterName cluster, PlaneComparison comparison) {
    List<HostAdoption> refused = new ArrayList<>();
    for (Batch batch : split(cluster, comparison)) {
      HostAdoption adoption = examine(batch);
      if (adoption.changesMachines()) {
        return true;
      }
      refused.add(adoption);
    }
    refused.forEach(this::report);
    return false;
  }

  private void complete(Move move) {
    if (move.phase().decided()) {
      plane.finish(move, List::of);
      return;
    }
    out.accept("Adopting the instances that were created after the backup");
    plane.hold(move);
    plane.settle(move);
    List<ClusterName> clusters = move.clusters().stream().map(ClusterName::parse).toList();
    PlaneComparison comparison = compare(clusters);
    // A cluster's next batch must see its last one. Settling costs a pass over the fleet, so the
    // clusters share it.
    List<List<Batch>> batches = clusters.stream().map(one -> split(one, comparison)).toList();
    int rounds = batches.stream().mapToInt(List::size).max().orElse(0);
    for (int round = 0; round < rounds; round++) {
      boolean changed = false;
      for (List<Batch> ofCluster : batches) {
        changed |= round < ofCluster.size() && store(ofCluster.get(round), move);
      }
      if (changed) {
        plane.settle(move);
      }
    }
    updateHolds(move, clusters);
    plane.finish(plane.advance(move, Move.Phase.COMMITTED), List::of);
  }

  /** Returns whether it has changed any Machine. */
  private boolean store(Batch batch, Move move) {
    HostAdoption adoption = examine(batch);
    if (adoption.changesMachines()) {
      batch.services().forEach(owner -> plane.backups(owner).adopt(move.id(), adoption));
    }
    report(adoption);
    return adoption.changesMachines();
  }

  /** The specs may be out of date, so a cluster stays held if they would add or end a Machine. */
  private void updateHolds(Move move, List<ClusterName> changed) {
    PlaneComparison comparison = compare(changed);
    List<HeldCluster> held = new ArrayList<>(plane.backups(Owner.CLUSTER).held());
    Set<ClusterName> replaced = Set.copyOf(changed);
    held.removeIf(one -> replaced.contains(one.cluster()));
    for (ClusterName cluster : changed) {
      Set<Difference> left = comparison.withCreations(cluster);
      if (!left.isEmpty()) {
        held.add(new HeldCluster(cluster, HeldClusters.describe(left)));
      }
    }
    plane.owners().forEach(owner -> plane.backups(owner).keepHeld(move.id(), held));
  }

  private record Batch(Owner provider, HostAdoption adoption) {

    /** The provider is the last, so a host counts as unknown until all have stored their parts. */
    List<Owner> services() {
      return List.of(Owner.CONTROLPLANE, Owner.MACHINE, provider);
    }
  }

  private static List<Batch> split(ClusterName cluster, PlaneComparison comparison) {
    PlaneComparison.Hosts hosts = comparison.findHosts(cluster).orElse(null);
    if (hosts == null) {
      return List.of();
    }
    List<YoungerHost> younger = hosts.younger().stream().map(YoungerHost::of).toList();
    Set<String> gone = comparison.findGone(hosts);
    List<Batch> batches = new ArrayList<>();
    for (int from = 0; from == 0 || from < younger.size(); from += AT_ONCE) {
      List<YoungerHost> some = younger.subList(from, Math.min(younger.size(), from + AT_ONCE));
      batches.add(
          new Batch(hosts.provider(), new HostAdoption(cluster, some, gone, Map.of(), List.of())));
    }
    return younger.isEmpty() && gone.isEmpty() ? List.of() : batches;
  }

  private HostAdoption examine(Batch batch) {
    String id = UUID.randomUUID().toString();
    HostAdoption adoption = batch.adoption();
    for (Owner owner : batch.services()) {
      HostAdoption given = adoption;
      adoption =
          plane.await(
              owner,
              "examine the instances of " + given.cluster(),
              service -> service.examine(id, given));
    }
    return adoption;
  }

  private PlaneComparison compare(List<ClusterName> clusters) {
    return PlaneComparison.of(plane, Set.copyOf(clusters)::contains, _ -> {});
  }

  private void report(HostAdoption adoption) {
    String head = "  " + adoption.cluster();
    adoption
        .hosts()
        .forEach(host ->
            out.accept(
                "%s adopts Machine %s, which runs %s"
                    .formatted(head, host.name(), host.node().kubeletVersion())));
    adoption.deleted().forEach(name -> out.accept(head + " removes Machine " + name));
    adoption.refusals().forEach(why -> out.accept(head + " cannot adopt " + why));
  }
}
