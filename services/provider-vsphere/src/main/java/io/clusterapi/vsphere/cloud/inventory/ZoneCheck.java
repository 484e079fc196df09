package io.clusterapi.vsphere.cloud.inventory;

import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.planning.Params;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks a deployment zone once: its objects exist, belong together and have their tags. */
final class ZoneCheck {

  /**
   * A problem of a zone.
   *
   * @param reason upstream's reason for the zone's condition
   */
  record Problem(String reason, String message) {}

  private final VSphereCalls calls;
  private final Inventory inventory;
  private final Account account;
  private final Params.Zone zone;

  private Finder.Found datacenter;
  private ManagedObject cluster;
  private ManagedObject pool;
  private List<ManagedObject> hosts = List.of();

  ZoneCheck(VSphereCalls calls, Inventory inventory, Account account, Params.Zone zone) {
    this.calls = calls;
    this.inventory = inventory;
    this.account = account;
    this.zone = zone;
  }

  /** The first problem; empty if there is none. Fails when vCenter does not answer. */
  Uni<Optional<Problem>> run() {
    List<Supplier<Uni<Optional<Problem>>>> steps = new ArrayList<>();
    steps.add(() ->
        exists(
            InventoryKind.DATACENTER,
            zone.datacenter() == null ? "*" : zone.datacenter(),
            domain("topology.datacenter"),
            "DatacenterNotFound",
            found -> datacenter = found));
    steps.add(() ->
        exists(
            InventoryKind.RESOURCE_POOL,
            zone.resourcePool(),
            constraint("resourcePool"),
            "ResourcePoolNotFound",
            found -> pool = found.object()));
    steps.add(() ->
        exists(
            InventoryKind.FOLDER, zone.folder(), constraint("folder"), "FolderNotFound", _ -> {}));
    steps.add(() ->
        exists(
            InventoryKind.COMPUTE_CLUSTER,
            zone.computeCluster(),
            domain("topology.computeCluster"),
            "ComputeClusterNotFound",
            found -> cluster = found.object()));
    steps.add(this::poolOfCluster);
    steps.add(this::rule);
    steps.add(() -> tagged(zone.region(), "region", "RegionMisconfigured"));
    steps.add(() -> tagged(zone.zone(), "zone", "ZoneMisconfigured"));
    steps.add(() ->
        exists(
            InventoryKind.DATASTORE,
            zone.datastore(),
            domain("topology.datastore"),
            "DatastoreNotFound",
            _ -> {}));
    for (Params.Network network : zone.networks()) {
      steps.add(() ->
          exists(
              InventoryKind.NETWORK,
              network.name(),
              domain("topology.networks"),
              "NetworkNotFound",
              _ -> {}));
    }
    Uni<Optional<Problem>> all = good();
    for (Supplier<Uni<Optional<Problem>>> step : steps) {
      all = all.flatMap(before -> before.isPresent() ? item(before) : step.get());
    }
    return all;
  }

  /** After {@link #run}: the hosts of the zone's group, else those of its compute cluster. */
  Uni<List<ManagedObject>> members() {
    if (zone.hosts() != null || cluster == null) {
      return Uni.createFrom().item(hosts);
    }
    return calls
        .properties(account, List.of(cluster), List.of("host"))
        .map(found ->
            found.stream()
                .flatMap(one -> one.list("host").stream())
                .map(XmlNode::reference)
                .toList());
  }

  private static Uni<Optional<Problem>> item(Optional<Problem> problem) {
    return Uni.createFrom().item(problem);
  }

  private static Uni<Optional<Problem>> good() {
    return item(Optional.empty());
  }

  private static Optional<Problem> problem(String reason, String text, Object... values) {
    return Optional.of(new Problem(reason, text.formatted(values)));
  }

  private String domain(String field) {
    return "VSphereFailureDomain " + zone.failureDomain() + ": spec." + field;
  }

  private String constraint(String field) {
    return "VSphereDeploymentZone " + zone.name() + ": spec.placementConstraint." + field;
  }

  private Uni<Optional<Problem>> exists(
      InventoryKind kind,
      String name,
      String field,
      String reason,
      Consumer<Finder.Found> consumer) {
    if (name == null || name.isEmpty()) {
      return good();
    }
    String center = datacenter == null ? "" : datacenter.path();
    return inventory
        .find(account, kind, center, name)
        .map(found -> {
          if (found.size() == 1) {
            consumer.accept(found.getFirst());
            return Optional.empty();
          }
          return problem(
              reason,
              "%s: %s: %s%s",
              field,
              Finder.problem(kind, center, name, found),
              found.isEmpty()
                  ? "create the missing object in vCenter, or correct the name"
                  : "use the full path of one of the matches",
              // A failure domain cannot be edited.
              field.startsWith(domain("")) ? " in a new VSphereFailureDomain" : "");
        });
  }

  private Uni<Optional<Problem>> poolOfCluster() {
    if (cluster == null || pool == null) {
      return good();
    }
    return inventory
        .owner(account, pool)
        .map(owner ->
            owner.equals(Optional.of(cluster))
                ? Optional.empty()
                : problem(
                    "ResourcePoolNotFound",
                    "%s: %s is not a resource pool of compute cluster %s of"
                        + " VSphereFailureDomain %s: choose a resource pool of that compute"
                        + " cluster",
                    constraint("resourcePool"),
                    zone.resourcePool(),
                    zone.computeCluster(),
                    zone.failureDomain()));
  }

  private Uni<Optional<Problem>> rule() {
    if (zone.hosts() == null || cluster == null) {
      return good();
    }
    return calls
        .properties(account, List.of(cluster), List.of(ClusterRules.PATH))
        .map(found -> new ClusterRules(found.getFirst()))
        .map(rules -> {
          hosts = rules.hosts(zone.hosts().hostGroup());
          Optional<Boolean> enabled = rules.enabled(zone.hosts());
          if (hosts.isEmpty() || enabled.isEmpty()) {
            return problem(
                "HostsMisconfigured",
                "%s: compute cluster %s has no affinity rule that binds VM group %s to host"
                    + " group %s, or the host group is empty: create the groups and the rule"
                    + " in vCenter, and add the hosts",
                domain("topology.hosts"),
                zone.computeCluster(),
                zone.hosts().vmGroup(),
                zone.hosts().hostGroup());
          }
          return enabled.get()
              ? Optional.empty()
              : problem(
                  "HostsAffinityMisconfigured",
                  "%s: the affinity rule that binds %s to %s is disabled: enable it in vCenter",
                  domain("topology.hosts"),
                  zone.hosts().vmGroup(),
                  zone.hosts().hostGroup());
        });
  }

  private Uni<Optional<Problem>> tagged(Params.Tag tag, String field, String reason) {
    List<ManagedObject> objects =
        switch (tag.type()) {
          case "Datacenter" -> List.of(datacenter.object());
          case "ComputeCluster" -> cluster == null ? List.<ManagedObject>of() : List.of(cluster);
          default -> hosts;
        };
    if (objects.isEmpty()) {
      return item(
          problem(
              reason,
              "%s.type is %s, but spec.topology specifies no object of that type",
              domain(field),
              tag.type()));
    }
    return new AttachedTags(calls, account)
        .without(tag, objects)
        .map(without ->
            without.map(object ->
                new Problem(
                    reason,
                    "%s: tag %s of category %s is not attached to %s %s (%s): attach it"
                        .formatted(
                            domain(field),
                            tag.name(),
                            tag.category(),
                            object.type(),
                            tag.type().equals("Datacenter")
                                ? zone.datacenter()
                                : zone.computeCluster(),
                            object.id()))));
  }
}
