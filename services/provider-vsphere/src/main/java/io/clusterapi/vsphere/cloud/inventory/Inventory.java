package io.clusterapi.vsphere.cloud.inventory;

import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.planning.Params;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Resolves the names in a machine's specification to references for its clone. */
public final class Inventory {
  private static final String SWITCH = "config.distributedVirtualSwitch";
  private static final String CURRENT = "snapshot.currentSnapshot";
  private static final String DEVICES = "config.hardware.device";
  private static final String SNAPSHOTS = "snapshot.rootSnapshotList";

  /** The resource pool in upstream's example, which is also its default. */
  private static final String ANY_POOL = "*/Resources";

  private static final String IS_TEMPLATE = "config.template";
  private static final int MOST_CANDIDATES = 500;

  private static final String OWNER = "owner";
  private static final String ROOT_POOL = "resourcePool";
  private static final String POOL_FIELD = "spec.resourcePool";

  private final VSphereCalls calls;
  private final Finder finder;

  public Inventory(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.finder = new Finder(calls, clock);
  }

  /** Drops all cached paths, because an object behind one of them no longer exists. */
  public void forget(Account account) {
    finder.forget(account);
  }

  /** All objects that match a name. */
  Uni<List<Finder.Found>> find(
      Account account, InventoryKind kind, String datacenter, String name) {
    return finder.find(account, kind, datacenter, name);
  }

  /** Resolves all references of a clone; fails with the name of the first missing object. */
  public Uni<Placement> placement(Account account, Params.Machine machine) {
    Params.Placement wanted = machine.placement();
    return datacenter(account, wanted.datacenter())
        .flatMap(center ->
            Uni.combine()
                .all()
                .unis(
                    template(account, center, machine.source()),
                    folder(account, center, wanted.folder()),
                    pool(account, center, wanted),
                    optional(account, center, wanted.datastore()),
                    networks(account, center, machine.devices()))
                .asTuple())
        .map(found ->
            new Placement(
                found.getItem1().object(),
                snapshot(found.getItem1(), machine.source()),
                found.getItem2(),
                found.getItem3(),
                found.getItem4(),
                Optional.empty(),
                found.getItem5(),
                found.getItem1().list(DEVICES)));
  }

  /** Inventory path of the datacenter; an empty name or {@code *} stands for the only one. */
  public Uni<String> datacenter(Account account, String name) {
    return one(account, InventoryKind.DATACENTER, "", isSet(name) ? name : "*", "spec.datacenter")
        .map(Finder.Found::path);
  }

  private Uni<Optional<ManagedObject>> byUuid(Account account, String name) {
    return name.matches("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}")
        ? calls.byInstanceUuid(account, name)
        : Uni.createFrom().item(Optional.empty());
  }

  Uni<Boolean> hasTemplate(Account account, String center, String name) {
    return byUuid(account, name)
        .flatMap(one ->
            one.isPresent()
                ? Uni.createFrom().item(true)
                : find(account, InventoryKind.TEMPLATE, center, name).map(all -> !all.isEmpty()));
  }

  public Uni<Properties> template(Account account, String center, Params.Source source) {
    String name = source.template();
    Uni<ManagedObject> found =
        byUuid(account, name)
            .flatMap(one ->
                one.isPresent()
                    ? Uni.createFrom().item(one.get())
                    : object(account, InventoryKind.TEMPLATE, center, name, "spec.template"));
    return found
        .flatMap(template ->
            calls.properties(
                account,
                List.of(template),
                source.snapshot() == null
                    ? List.of(CURRENT, DEVICES)
                    : List.of(CURRENT, DEVICES, SNAPSHOTS)))
        .map(all -> all.getFirst());
  }

  /**
   * The templates with the most similar names. It omits ordinary VMs, which may be another
   * tenant's.
   */
  public Uni<List<String>> similarTemplates(Account account, String center, String wanted) {
    Comparator<String> order = Alternatives.nearestTo(wanted.replaceFirst(".*/", ""));
    return finder
        .find(account, InventoryKind.TEMPLATE, center, "*")
        .map(all ->
            all.stream()
                .sorted(Comparator.comparing(Finder.Found::name, order))
                .limit(MOST_CANDIDATES)
                .map(Finder.Found::object)
                .toList())
        .flatMap(objects ->
            objects.isEmpty()
                ? Uni.createFrom().item(List.<Properties>of())
                : calls.properties(account, objects, List.of(Properties.NAME, IS_TEMPLATE)))
        .map(all ->
            all.stream()
                .filter(one -> one.text(IS_TEMPLATE).equals("true"))
                .map(one -> one.text(Properties.NAME))
                .sorted(order)
                .toList());
  }

  /**
   * The snapshot on which a linked clone is based: the declared one, else the current one if any.
   */
  public static Optional<ManagedObject> snapshot(Properties template, Params.Source source) {
    if (source.full()) {
      return Optional.empty();
    }
    if (source.snapshot() == null) {
      return template.value(CURRENT).map(XmlNode::reference);
    }
    List<XmlNode> all = new ArrayList<>();
    template.list(SNAPSHOTS).forEach(root -> collect(root, all));
    return Optional.of(
        all.stream()
            .filter(one -> one.at("name").equals(source.snapshot()))
            .findFirst()
            .flatMap(one -> one.child("snapshot"))
            .map(XmlNode::reference)
            .orElseThrow(() ->
                CloudException.of(
                    Category.INVALID,
                    Diagnosis.at(
                            "spec.snapshot",
                            "snapshot %s does not exist; template %s has the snapshots %s"
                                .formatted(
                                    source.snapshot(),
                                    source.template(),
                                    all.stream().map(one -> one.at("name")).toList()))
                        .fixInTemplate("specify an existing snapshot, or leave the field out,"))));
  }

  private static void collect(XmlNode snapshot, List<XmlNode> all) {
    all.add(snapshot);
    snapshot.all("childSnapshotList").forEach(child -> collect(child, all));
  }

  private Uni<Optional<ManagedObject>> optional(Account account, String center, String datastore) {
    return isSet(datastore)
        ? object(account, InventoryKind.DATASTORE, center, datastore, "spec.datastore")
            .map(Optional::of)
        : Uni.createFrom().item(Optional.empty());
  }

  private Uni<List<Placement.Network>> networks(
      Account account, String center, List<Params.Device> devices) {
    Uni<List<Placement.Network>> all = Uni.createFrom().item(new ArrayList<>());
    for (Params.Device device : devices) {
      all =
          all.flatMap(found ->
              one(
                      account,
                      InventoryKind.NETWORK,
                      center,
                      device.network(),
                      "spec.network.devices[].networkName")
                  .flatMap(object -> network(account, object))
                  .map(network -> {
                    found.add(network);
                    return found;
                  }));
    }
    return all;
  }

  /** A card on a distributed switch refers to the switch by UUID and to one of its port groups. */
  private Uni<Placement.Network> network(Account account, Finder.Found network) {
    ManagedObject object = network.object();
    if (object.type().equals("OpaqueNetwork")) {
      return calls
          .properties(account, List.of(object), List.of("summary"))
          .map(found -> found.getFirst().value("summary").orElseThrow())
          .map(summary ->
              new Placement.Segment(
                  summary.at("opaqueNetworkId"), summary.at("opaqueNetworkType")));
    }
    if (!object.type().equals("DistributedVirtualPortgroup")) {
      return Uni.createFrom().item(new Placement.PortGroup(network.name(), object));
    }
    return calls
        .properties(account, List.of(object), List.of("key", SWITCH))
        .map(found -> found.getFirst())
        .flatMap(group ->
            calls
                .properties(
                    account,
                    List.of(group.value(SWITCH).orElseThrow().reference()),
                    List.of("uuid"))
                .map(
                    found -> new Placement.Port(found.getFirst().text("uuid"), group.text("key"))));
  }

  /** Resolves the folder. Upstream's example calls the datacenter's own folder by its name. */
  public Uni<ManagedObject> folder(Account account, String center, String name) {
    return object(
        account,
        InventoryKind.FOLDER,
        center,
        isSet(name) && !name.equals("vm") ? name : center + "/vm",
        "spec.folder");
  }

  /**
   * The resource pool. In a failure domain it must belong to that domain's compute cluster, or the
   * machine would run outside its domain.
   */
  public Uni<ManagedObject> pool(Account account, String center, Params.Placement wanted) {
    String name = isSet(wanted.resourcePool()) ? wanted.resourcePool() : ANY_POOL;
    return wanted.computeCluster() == null
        ? object(account, InventoryKind.RESOURCE_POOL, center, name, POOL_FIELD)
        : computeCluster(account, center, wanted)
            .flatMap(cluster -> poolOf(account, center, cluster, name));
  }

  private Uni<ManagedObject> poolOf(
      Account account, String center, ManagedObject cluster, String name) {
    InventoryKind kind = InventoryKind.RESOURCE_POOL;
    return finder
        .find(account, kind, center, name)
        .flatMap(all ->
            all.isEmpty()
                ? Uni.createFrom().item(only(kind, center, name, POOL_FIELD, all).object())
                : ofCluster(account, cluster, all)
                    .flatMap(own ->
                        own.isEmpty()
                            ? rootPool(account, cluster)
                            : Uni.createFrom()
                                .item(only(kind, center, name, POOL_FIELD, own).object())));
  }

  private Uni<List<Finder.Found>> ofCluster(
      Account account, ManagedObject cluster, List<Finder.Found> pools) {
    return calls
        .properties(account, pools.stream().map(Finder.Found::object).toList(), List.of(OWNER))
        .map(owners -> {
          Set<ManagedObject> own = new HashSet<>();
          for (Properties pool : owners) {
            if (pool.value(OWNER).map(XmlNode::reference).equals(Optional.of(cluster))) {
              own.add(pool.object());
            }
          }
          return pools.stream().filter(pool -> own.contains(pool.object())).toList();
        });
  }

  private Uni<ManagedObject> rootPool(Account account, ManagedObject cluster) {
    return calls
        .properties(account, List.of(cluster), List.of(ROOT_POOL))
        .map(found -> found.getFirst().value(ROOT_POOL).orElseThrow().reference());
  }

  /** The compute cluster of a machine's failure domain. */
  public Uni<ManagedObject> computeCluster(Account account, Params.Placement placed) {
    return datacenter(account, placed.datacenter())
        .flatMap(center -> computeCluster(account, center, placed));
  }

  private Uni<ManagedObject> computeCluster(
      Account account, String center, Params.Placement placed) {
    return object(
        account,
        InventoryKind.COMPUTE_CLUSTER,
        center,
        placed.computeCluster(),
        "spec.topology.computeCluster");
  }

  /** The compute cluster that owns a resource pool. */
  public Uni<Optional<ManagedObject>> owner(Account account, ManagedObject pool) {
    return calls
        .properties(account, List.of(pool), List.of(OWNER))
        .map(found -> found.getFirst().value(OWNER).map(XmlNode::reference));
  }

  public Uni<ManagedObject> object(
      Account account, InventoryKind kind, String center, String name, String field) {
    return one(account, kind, center, name, field).map(Finder.Found::object);
  }

  private Uni<Finder.Found> one(
      Account account, InventoryKind kind, String center, String name, String field) {
    return finder
        .find(account, kind, center, name)
        .map(found -> only(kind, center, name, field, found));
  }

  /**
   * The only match of a name. If there is none the user may still create it, so the provider tries
   * again later.
   */
  private static Finder.Found only(
      InventoryKind kind, String center, String name, String field, List<Finder.Found> found) {
    if (found.size() == 1) {
      return found.getFirst();
    }
    Diagnosis problem = Diagnosis.at(field, Finder.problem(kind, center, name, found));
    throw found.isEmpty()
        ? CloudException.of(
            Category.NOT_YET, problem.fixInTemplate("correct the name", ", or create it"))
        : CloudException.of(
            Category.INVALID, problem.fixInTemplate("use the full path of one of the matches"));
  }

  private static boolean isSet(String text) {
    return text != null && !text.isEmpty();
  }
}
