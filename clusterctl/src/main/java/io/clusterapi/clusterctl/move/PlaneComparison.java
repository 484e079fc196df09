package io.clusterapi.clusterctl.move;

import io.clusterapi.archive.Pages;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.Difference.Type;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.order.Orders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the clusters of a plane with the clouds, in both directions. It changes nothing. */
final class PlaneComparison {
  /** Stands for the cluster of a resource that has lost that tag. */
  private static final String NAMELESS = "(unnamed)";

  private final Plane plane;
  private final Consumer<String> out;
  private final String id = UUID.randomUUID().toString();
  private final Set<ClusterName> clusters = new TreeSet<>();
  private final Map<ClusterName, Set<Difference>> differences = new TreeMap<>();
  private final Map<Place, Set<ClusterName>> users = new LinkedHashMap<>();
  private final Map<String, Owned> byMark = new HashMap<>();
  private final Map<ClusterName, Hosts> hosts = new TreeMap<>();
  private final Map<ClusterName, List<String>> creations = new HashMap<>();

  /** The marks of the hosts that a provider was about to create. It finds them by itself. */
  private final Set<String> awaited = new HashSet<>();

  private final Set<String> marksInCloud = new HashSet<>();
  private final Map<ClusterName, List<Owned>> byCluster = new HashMap<>();
  private final Map<ClusterName, List<String>> unknownHosts = new HashMap<>();
  private ClusterIndex index;

  /** The hosts of a cluster: those that the plane knows, and those that only a cloud has. */
  record Hosts(Owner provider, List<ClusterComparison.StoredHost> stored, Set<Marked> younger) {}

  private record Place(Owner provider, CloudAccount account) {}

  /** The resources of one mark. */
  private record Owned(ClusterName cluster, List<String> ids) {
    boolean has(String id) {
      return ids.stream().anyMatch(known -> CloudSearch.names(known, id));
    }

    /** Whether one of them contains the resource, as a resource group does. */
    boolean surrounds(String id) {
      return ids.stream()
          .anyMatch(known -> id.regionMatches(true, 0, known + "/", 0, known.length() + 1));
    }
  }

  private PlaneComparison(Plane plane, Consumer<String> out) {
    this.plane = plane;
    this.out = out;
  }

  /** The differences of the wanted clusters, also of those that only a cloud has. */
  static Map<ClusterName, Set<Difference>> run(
      Plane plane, Predicate<ClusterName> wanted, Consumer<String> out) {
    return of(plane, wanted, out).differences;
  }

  static PlaneComparison of(Plane plane, Predicate<ClusterName> wanted, Consumer<String> out) {
    PlaneComparison comparison = new PlaneComparison(plane, out);
    comparison.compareStored(wanted);
    comparison.users.forEach(comparison::search);
    comparison.nameUnsearched();
    comparison.differences.keySet().removeIf(wanted.negate());
    return comparison;
  }

  /** Only what the planners of the wanted clusters would do. It asks no cloud. */
  static PlaneComparison ofPlanners(Plane plane, Predicate<ClusterName> wanted) {
    PlaneComparison comparison = new PlaneComparison(plane, _ -> {});
    comparison
        .readEntries(wanted)
        .forEach((cluster, owners) -> comparison.compare(cluster, owners, false));
    return comparison;
  }

  Map<ClusterName, Set<Difference>> differences() {
    return differences;
  }

  /** The differences of a cluster, and the Machines that its planners would add. */
  Set<Difference> withCreations(ClusterName cluster) {
    Set<Difference> all = new LinkedHashSet<>(differences.getOrDefault(cluster, Set.of()));
    creations
        .getOrDefault(cluster, List.of())
        .forEach(text -> all.add(new Difference(Type.PENDING, text)));
    return all;
  }

  /** Empty unless the cluster is stored, and its cloud has answered every question. */
  Optional<Hosts> findHosts(ClusterName cluster) {
    return Optional.ofNullable(hosts.get(cluster))
        .filter(
            _ -> withCreations(cluster).stream().noneMatch(one -> one.type() == Type.UNCHECKED));
  }

  /** The instances that the cloud has of a cluster, and the management plane lacks. */
  List<String> findUnknownHosts(ClusterName cluster) {
    return unknownHosts.getOrDefault(cluster, List.of());
  }

  /** None if the search shows no host of the cluster at all, since the account may be wrong. */
  Set<String> findGone(Hosts some) {
    boolean seen =
        !some.younger().isEmpty()
            || some.stored().stream().anyMatch(host -> marksInCloud.contains(host.mark()));
    return some.stored().stream()
        .filter(host -> seen && host.made() && !marksInCloud.contains(host.mark()))
        .map(ClusterComparison.StoredHost::name)
        .collect(Collectors.toSet());
  }

  /** Returns the services that have objects of each cluster. */
  private Map<ClusterName, Set<Owner>> readEntries(Predicate<ClusterName> wanted) {
    Map<ClusterName, Set<Owner>> services = new TreeMap<>();
    List<MoveEntry> entries =
        plane.entries().stream().filter(entry -> wanted.test(clusterOf(entry))).toList();
    findRepairs(entries);
    for (MoveEntry entry : entries) {
      if (entry.type() == MoveEntry.Type.OBJECT && !entry.cluster().isEmpty()) {
        ClusterName cluster = clusterOf(entry);
        services.computeIfAbsent(cluster, _ -> new TreeSet<>()).add(entry.service());
        if (MovePlan.isCluster(entry)) {
          clusters.add(cluster);
        } else if (isOpenOrder(entry)) {
          add(
              cluster,
              Type.REQUESTED,
              entry.key()
                  + " has not finished; %s it unless you still want it"
                      .formatted(entry.kind().equals("CredentialRotation") ? "undo" : "delete"));
        }
      }
    }
    index = new ClusterIndex(clusters);
    return services;
  }

  /** A search finds the resources of all clusters, so the others must name theirs too. */
  private void compareStored(Predicate<ClusterName> wanted) {
    readEntries(_ -> true)
        .forEach((cluster, owners) -> compare(cluster, owners, wanted.test(cluster)));
    for (Owner owner : plane.owners()) {
      plane
          .backups(owner)
          .ownAccounts()
          .forEach(account -> users.putIfAbsent(new Place(owner, account), Set.of()));
    }
  }

  /** A health check would take the age of the backup for the length of a Machine's trouble. */
  private void findRepairs(List<MoveEntry> entries) {
    Set<ClusterName> checked =
        entries.stream()
            .filter(entry -> entry.isObject("MachineHealthCheck"))
            .map(PlaneComparison::clusterOf)
            .collect(Collectors.toSet());
    List<MoveEntry> machines =
        entries.stream()
            .filter(entry -> entry.isObject("Machine") && checked.contains(clusterOf(entry)))
            .toList();
    for (List<MoveEntry> page : Pages.of(machines)) {
      for (MoveItem machine : plane.read(page)) {
        if (!Conditions.isTrue(Conditions.read(machine.content()), "Ready")) {
          add(
              clusterOf(machine.entry()),
              Type.PENDING,
              machine.entry().key() + " was not ready, so a health check may replace it");
        }
      }
    }
  }

  static ClusterName clusterOf(MoveEntry entry) {
    return new ClusterName(entry.namespace(), entry.cluster());
  }

  /** A grant harms no cluster, and a rotation that rests between two phases waits for its user. */
  private boolean isOpenOrder(MoveEntry entry) {
    return Orders.isOrder(entry.kind())
        && !entry.kind().equals("AccessGrant")
        && plane.read(List.of(entry)).stream()
            .map(MoveItem::content)
            .anyMatch(order ->
                Orders.stageOf(entry.kind(), order) != Orders.Stage.ENDED
                    && !OperationObjects.progress(order).isReady());
  }

  private void compare(ClusterName cluster, Set<Owner> owners, boolean asksCloud) {
    boolean observed = false;
    for (Owner owner : owners) {
      ClusterComparison found =
          plane.await(
              owner, "compare " + cluster, service -> service.compare(id, cluster, asksCloud));
      found.differences().forEach(one -> add(cluster, one.type(), one.text()));
      found
          .known()
          .forEach((mark, ids) -> {
            Owned owned = new Owned(cluster, ids);
            byMark.put(mark, owned);
            byCluster.computeIfAbsent(cluster, _ -> new ArrayList<>()).add(owned);
          });
      found.hosts().stream().filter(host -> !host.made()).forEach(host -> awaited.add(host.mark()));
      creations.computeIfAbsent(cluster, _ -> new ArrayList<>()).addAll(found.creations());
      for (CloudAccount account : found.accounts()) {
        hosts.putIfAbsent(cluster, new Hosts(owner, found.hosts(), new LinkedHashSet<>()));
        users.computeIfAbsent(new Place(owner, account), _ -> new TreeSet<>()).add(cluster);
        observed = true;
      }
    }
    if (!observed && clusters.contains(cluster)) {
      add(
          cluster,
          Type.UNCHECKED,
          "the cluster's infrastructure was not compared with the cloud, because no built-in"
              + " provider manages it");
    }
  }

  /** The regions and accounts of most clouds are known only from stored clusters. */
  private void nameUnsearched() {
    for (Owner owner : plane.owners()) {
      if (ProviderCatalog.of(owner).isPresent()
          && users.keySet().stream().noneMatch(place -> place.provider() == owner)) {
        out.accept(
            "  did not search %s for unknown clusters: no stored cluster uses it"
                .formatted(owner.id()));
      }
    }
  }

  private void search(Place place, Set<ClusterName> there) {
    String where = place.provider().id() + " " + place.account();
    CloudSearch found =
        plane.await(
            place.provider(), "search " + where, service -> service.search(id, place.account()));
    if (found.failure().isEmpty()) {
      out.accept("  searched " + where);
    } else {
      String text = "could not search %s: %s".formatted(where, found.failure());
      out.accept("  " + text);
      there.forEach(cluster -> add(cluster, Type.UNCHECKED, text));
    }
    for (Marked resource : found.resources()) {
      marksInCloud.add(resource.mark());
      findAdopter(resource)
          .filter(there::contains)
          .ifPresent(cluster -> hosts.get(cluster).younger().add(resource));
      for (ClusterName cluster : findAffected(resource)) {
        add(cluster, Type.MADE, place.provider().id() + " " + resource.title());
        if (resource.host() != null
            && new ClusterName(resource.host().namespace(), cluster.name()).covers(cluster)) {
          unknownHosts.computeIfAbsent(cluster, _ -> new ArrayList<>()).add(resource.title());
        }
      }
    }
  }

  /**
   * The only cluster that the marks of an unknown host can mean. A Node does not decide that, since
   * each tenant can write any Node into its own cluster.
   */
  private Optional<ClusterName> findAdopter(Marked resource) {
    if (resource.host() == null || byMark.containsKey(resource.mark())) {
      return Optional.empty();
    }
    ClusterName named = new ClusterName(resource.host().namespace(), resource.cluster().name());
    List<ClusterName> meant = index.coveredBy(named);
    if (meant.size() > 1) {
      meant =
          meant.stream()
              .flatMap(cluster -> byCluster.getOrDefault(cluster, List.of()).stream())
              .filter(owned -> owned.surrounds(resource.id()))
              .map(Owned::cluster)
              .distinct()
              .toList();
    }
    return meant.size() == 1 ? Optional.of(meant.getFirst()) : Optional.empty();
  }

  /** None if the plane knows the resource. A name without a namespace may mean several clusters. */
  private List<ClusterName> findAffected(Marked resource) {
    Owned owned = byMark.get(resource.mark());
    if (owned != null) {
      return owned.has(resource.id()) || awaited.contains(resource.mark())
          ? List.of()
          : List.of(owned.cluster());
    }
    ClusterName named =
        resource.cluster().name().isEmpty() ? ClusterName.parse(NAMELESS) : resource.cluster();
    List<ClusterName> namesakes = index.coveredBy(named);
    return namesakes.isEmpty() ? List.of(named) : namesakes;
  }

  private void add(ClusterName cluster, Type type, String text) {
    differences
        .computeIfAbsent(cluster, _ -> new LinkedHashSet<>())
        .add(new Difference(type, text));
  }
}
