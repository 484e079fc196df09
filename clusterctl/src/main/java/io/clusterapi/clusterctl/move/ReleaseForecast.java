package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.archive.Pages;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.Difference.Type;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What the release of held clusters would do with their present specs. It first has their
 * topologies applied, and changes nothing outside the management plane.
 */
final class ReleaseForecast {
  private static final Set<String> READ_KINDS =
      Set.of("Cluster", "MachineDeployment", "MachinePool", "Machine");

  private final Map<ClusterName, Set<Difference>> differences = new HashMap<>();
  private final Map<ClusterName, Set<Difference>> topologyFailures = new HashMap<>();
  private final Set<ClusterName> stored = new HashSet<>();
  private final Set<ClusterName> uninitialized = new HashSet<>();
  private final PlaneComparison comparison;
  private final ClusterIndex compared;

  /**
   * @param asksCloud false to ask it only if a control plane would be initialized
   */
  ReleaseForecast(
      Plane plane, Collection<ClusterName> held, boolean asksCloud, Consumer<String> out) {
    ClusterIndex wanted = new ClusterIndex(held);
    List<MoveEntry> objects =
        plane.entries().stream().filter(entry -> entry.type() == MoveEntry.Type.OBJECT).toList();
    Set<String> keys = objects.stream().map(MoveEntry::key).collect(Collectors.toSet());
    List<MoveEntry> entries =
        objects.stream()
            .filter(entry -> READ_KINDS.contains(entry.kind()))
            .filter(entry -> wanted.overlaps(PlaneComparison.clusterOf(entry)))
            .toList();
    String id = UUID.randomUUID().toString();
    Set<String> deleting = new HashSet<>();
    // The pages have the Clusters first, and the Machines are read after their groups.
    for (boolean machines : List.of(false, true)) {
      for (List<MoveEntry> page :
          Pages.of(entries.stream().filter(one -> one.isObject("Machine") == machines).toList())) {
        for (MoveItem item : plane.read(page)) {
          if (machines) {
            noteDeletion(item, deleting);
            noteMember(item, keys);
          } else {
            settle(plane, id, item, deleting);
          }
        }
      }
    }
    comparison =
        asksCloud || !uninitialized.isEmpty()
            ? PlaneComparison.of(plane, wanted::overlaps, out)
            : PlaneComparison.ofPlanners(plane, wanted::overlaps);
    comparison.differences().forEach((cluster, found) -> found.forEach(one -> add(cluster, one)));
    Set<ClusterName> names = new LinkedHashSet<>(differences.keySet());
    names.addAll(stored);
    compared = new ClusterIndex(names.stream().sorted().toList());
  }

  private void settle(Plane plane, String id, MoveItem item, Set<String> deleting) {
    if (isDeleting(item.content())) {
      deleting.add(item.entry().key());
    }
    if (!MovePlan.isCluster(item.entry())) {
      return;
    }
    ClusterName cluster = PlaneComparison.clusterOf(item.entry());
    stored.add(cluster);
    if (awaitsInit(item.content())) {
      uninitialized.add(cluster);
    }
    if (item.content().path("spec").has("topology")) {
      for (Difference found :
          plane
              .await(
                  Owner.CLUSTER, "apply the topology of " + cluster, one -> one.settle(id, cluster))
              .differences()) {
        (found.needsForce() ? topologyFailures : differences)
            .computeIfAbsent(cluster, _ -> new LinkedHashSet<>())
            .add(found);
      }
    }
  }

  /** The planners forecast nothing for an object that is being deleted. */
  private void noteDeletion(MoveItem machine, Set<String> deleting) {
    MoveEntry entry = machine.entry();
    JsonNode labels = machine.content().at("/metadata/labels");
    String why =
        List.of(
                MoveEntry.key("Cluster", entry.namespace(), entry.cluster()),
                MoveEntry.key(
                    "MachineDeployment",
                    entry.namespace(),
                    labels.path(Groups.DEPLOYMENT_NAME_LABEL).asText()),
                MoveEntry.key(
                    "MachinePool", entry.namespace(), labels.path(Groups.POOL_NAME_LABEL).asText()))
            .stream()
            .filter(deleting::contains)
            .map(owner -> " with " + owner)
            .findFirst()
            .orElse("");
    if (!why.isEmpty() || isDeleting(machine.content())) {
      add(
          PlaneComparison.clusterOf(entry),
          new Difference(Type.PENDING, "Machine " + entry.name() + " is being deleted" + why));
    }
  }

  /** A Cluster without a finalizer was applied after the restore, and owns no instance. */
  private static boolean awaitsInit(JsonNode cluster) {
    return cluster.at("/spec/controlPlaneRef/kind").asText().equals("KubeadmControlPlane")
        && !cluster.at("/status/initialization/controlPlaneInitialized").asBoolean()
        && !cluster.at("/metadata/finalizers").isEmpty()
        && !isDeleting(cluster);
  }

  /** A provider that has the object of the first instance finds that instance again. */
  private void noteMember(MoveItem machine, Set<String> keys) {
    JsonNode instance = machine.content().at("/spec/infrastructureRef");
    if (machine.content().at("/metadata/labels").has(Groups.CONTROL_PLANE_LABEL)
        && keys.contains(
            MoveEntry.key(
                instance.path("kind").asText(),
                machine.entry().namespace(),
                instance.path("name").asText()))) {
      uninitialized.remove(PlaneComparison.clusterOf(machine.entry()));
    }
  }

  private static boolean isDeleting(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  private void add(ClusterName cluster, Difference difference) {
    differences.computeIfAbsent(cluster, _ -> new LinkedHashSet<>()).add(difference);
  }

  boolean isStored(ClusterName held) {
    return stored.contains(held);
  }

  /** Everything that differs in the clusters that a held name may mean. */
  Set<Difference> findAll(ClusterName held) {
    Set<Difference> all = new LinkedHashSet<>();
    for (ClusterName cluster : compared.overlapping(held)) {
      all.addAll(topologyFailures.getOrDefault(cluster, Set.of()));
      all.addAll(differences.getOrDefault(cluster, Set.of()));
      all.addAll(comparison.withCreations(cluster));
    }
    return all;
  }

  /** The instances beside which the release would run {@code kubeadm init} again. */
  List<String> findInitializedInstances(ClusterName held) {
    return compared.overlapping(held).stream()
        .filter(uninitialized::contains)
        .flatMap(cluster -> comparison.findUnknownHosts(cluster).stream())
        .toList();
  }

  /** The Machines that the release would delete or replace. */
  List<Difference> findDeletions(ClusterName held) {
    return compared.overlapping(held).stream()
        .flatMap(cluster -> differences.getOrDefault(cluster, Set.of()).stream())
        .filter(one -> one.type() == Type.PENDING)
        .toList();
  }

  /**
   * What only {@code --force} overrides. If the topology cannot be applied, nobody knows whether it
   * wants the Machines that the groups would delete.
   */
  List<Difference> findObstacles(ClusterName held) {
    List<Difference> obstacles = new ArrayList<>();
    for (ClusterName cluster : compared.overlapping(held)) {
      differences.getOrDefault(cluster, Set.of()).stream()
          .filter(Difference::needsForce)
          .forEach(obstacles::add);
      if (topologyFailures.containsKey(cluster) && !findDeletions(cluster).isEmpty()) {
        obstacles.addAll(topologyFailures.get(cluster));
        obstacles.addAll(findDeletions(cluster));
      }
    }
    return obstacles;
  }
}
