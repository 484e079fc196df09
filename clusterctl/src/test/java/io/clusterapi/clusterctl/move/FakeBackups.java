package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The backup steps of a {@link FakePlane}'s service. */
final class FakeBackups implements BackupParticipant {
  final Map<String, ClusterComparison> comparisons = new HashMap<>();
  final List<DeletedObject> deleted = new ArrayList<>();
  final Set<DeletedObject> collected = new HashSet<>();
  CloudSearch cloud = new CloudSearch(List.of(), "");
  UnaryOperator<HostAdoption> examination = adoption -> adoption.refuseAll("no Node");
  Consumer<HostAdoption> onAdoption = _ -> {};
  Supplier<List<Difference>> topology = List::of;
  boolean hasRecords;
  boolean momentOpen;

  private final Collection<MoveItem> items;
  private final Runnable beforeChange;
  private List<HeldCluster> held = List.of();

  FakeBackups(Collection<MoveItem> items, Runnable beforeChange) {
    this.items = items;
    this.beforeChange = beforeChange;
  }

  @Override
  public String openMoment() {
    momentOpen = true;
    return "moment";
  }

  @Override
  public void keepMoment(String moment) {
    assertThat(momentOpen).isTrue();
  }

  @Override
  public void closeMoment(String moment) {
    momentOpen = false;
  }

  @Override
  public List<String> namespacesAt(String moment) {
    return items.stream()
        .map(item -> item.entry().namespace())
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  @Override
  public List<ClusterSize> clustersAt(String moment, String namespace) {
    // The session then lists the whole namespace.
    return List.of();
  }

  @Override
  public List<MoveEntry> listAt(String moment, String namespace, List<String> clusters) {
    return items.stream()
        .map(MoveItem::entry)
        .filter(entry -> entry.namespace().equals(namespace))
        .toList();
  }

  @Override
  public List<MoveItem> readAt(String moment, List<MoveEntry> entries) {
    return items.stream().filter(item -> entries.contains(item.entry())).toList();
  }

  @Override
  public List<DeletedObject> deletedAt(String moment) {
    return deleted;
  }

  @Override
  public List<DeletedObject> uncollectedAt(String moment, List<DeletedObject> all) {
    return all;
  }

  @Override
  public void collect(String id, List<DeletedObject> owners) {
    beforeChange.run();
    collected.addAll(owners);
  }

  @Override
  public Optional<Boolean> hasRecords(List<String> namespaces) {
    return Optional.of(hasRecords);
  }

  @Override
  public Optional<ClusterComparison> compare(String id, ClusterName cluster, boolean asksCloud) {
    return Optional.of(comparisons.getOrDefault(cluster.toString(), ClusterComparison.NOTHING));
  }

  @Override
  public List<CloudAccount> ownAccounts() {
    return List.of();
  }

  @Override
  public Optional<CloudSearch> search(String id, CloudAccount account) {
    return Optional.of(cloud);
  }

  @Override
  public Optional<HostAdoption> examine(String id, HostAdoption adoption) {
    return Optional.of(examination.apply(adoption));
  }

  @Override
  public void adopt(String id, HostAdoption adoption) {
    beforeChange.run();
    onAdoption.accept(adoption);
  }

  @Override
  public void keepHeld(String id, List<HeldCluster> clusters) {
    beforeChange.run();
    held = clusters;
  }

  @Override
  public List<HeldCluster> held() {
    return held;
  }

  @Override
  public Optional<ClusterComparison> settle(String id, ClusterName cluster) {
    return Optional.of(ClusterComparison.of(topology.get()));
  }

  @Override
  public void resumeAll(List<ClusterName> clusters) {
    beforeChange.run();
    held = held.stream().filter(one -> !clusters.contains(one.cluster())).toList();
  }
}
