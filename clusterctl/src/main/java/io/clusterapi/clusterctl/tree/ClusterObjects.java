package io.clusterapi.clusterctl.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.ClusterWatch;
import io.clusterapi.clusterctl.ResourceType;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.model.Groups;
import io.clusterapi.model.ManagedService;
import io.clusterapi.topology.upgrade.ClusterGroups;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of one cluster, as read from the API.
 *
 * @param infrastructure the object of infrastructureRef, if it exists
 * @param controlPlane the object of controlPlaneRef, if it exists
 * @param referenced infrastructure machines and bootstrap configurations of the machines and pools,
 *     attached kinds, address claims and Helm releases
 * @param resourceSets names of the ClusterResourceSets bound to the cluster
 */
public record ClusterObjects(
    ObjectNode cluster,
    Optional<ObjectNode> infrastructure,
    Optional<ObjectNode> controlPlane,
    List<ObjectNode> machineDeployments,
    List<ObjectNode> machinePools,
    List<ObjectNode> machineSets,
    List<ObjectNode> machines,
    List<ObjectNode> referenced,
    List<String> resourceSets)
    implements ClusterGroups {

  static final String CORE = "cluster.x-k8s.io/v1beta2";
  static final String CLUSTER_NAME = "cluster.x-k8s.io/cluster-name";

  static final String ADDRESS_CLAIM = "IPAddressClaim";

  private static final Set<String> LISTED =
      Stream.concat(
              Stream.of("Machine", "MachineDeployment", "MachinePool", ADDRESS_CLAIM),
              ManagedService.all().flatMap(service -> service.attachedKinds().stream()))
          .collect(Collectors.toSet());

  /** The label selector for all objects of the cluster. */
  public static String selector(String cluster) {
    return CLUSTER_NAME + "=" + cluster;
  }

  /** Reads the objects; empty when the cluster does not exist. */
  public static Optional<ClusterObjects> fetch(ApiClient api, String namespace, String name) {
    return fetch(
        api,
        namespace,
        name,
        (version, kind) -> api.list(version, kind, namespace, selector(name)).items());
  }

  /** The same for a command that looks again and again: the watch keeps the long lists. */
  public static Optional<ClusterObjects> fetch(
      ApiClient api, String namespace, String name, ClusterWatch watch) {
    return fetch(
        api, namespace, name, (version, kind) -> watch.list(version, kind, selector(name)));
  }

  /** Lists the cluster's objects of a kind that has one object for each Machine. */
  private interface PerMachine {
    List<ObjectNode> list(String apiVersion, String kind);
  }

  private static Optional<ClusterObjects> fetch(
      ApiClient api, String namespace, String name, PerMachine perMachine) {
    Optional<ObjectNode> found = api.get(CORE, "Cluster", namespace, name);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ObjectNode cluster = found.get();
    String selector = selector(name);
    try (Reads reads = new Reads()) {
      var machines = reads.start(() -> perMachine.list(CORE, "Machine"));
      var infrastructure =
          reads.start(() -> follow(api, namespace, cluster.at("/spec/infrastructureRef")));
      var controlPlane =
          reads.start(() -> follow(api, namespace, cluster.at("/spec/controlPlaneRef")));
      var deployments =
          reads.start(() -> api.list(CORE, "MachineDeployment", namespace, selector).items());
      var pools =
          reads.start(() ->
              api.typeInGroup("cluster.x-k8s.io", "MachinePool")
                  .map(_ -> api.list(CORE, "MachinePool", namespace, selector).items())
                  .orElse(List.of()));
      var sets = reads.start(() -> api.list(CORE, "MachineSet", namespace, selector).items());
      var resourceSets = reads.start(() -> readIfAllowed(() -> resourceSets(api, namespace, name)));
      var attached = reads.start(() -> listAttached(api, namespace, selector, cluster));
      List<ObjectNode> theirs = Reads.result(machines);
      List<JsonNode> specs = new ArrayList<>();
      theirs.forEach(machine -> specs.add(machine.path("spec")));
      Reads.result(pools).forEach(pool -> specs.add(pool.at("/spec/template/spec")));
      List<ObjectNode> referenced = new ArrayList<>(referenced(reads, api, perMachine, specs));
      referenced.addAll(Reads.result(attached));
      return Optional.of(
          new ClusterObjects(
              cluster,
              Reads.result(infrastructure),
              Reads.result(controlPlane),
              Reads.result(deployments),
              Reads.result(pools),
              Reads.result(sets),
              theirs,
              referenced,
              Reads.result(resourceSets)));
    }
  }

  /** Adds the cluster's Helm releases, if the user may list them. */
  public ClusterObjects withAddons(ApiClient api) {
    List<ObjectNode> all = new ArrayList<>(referenced);
    all.addAll(
        listIfAllowed(
            api,
            api.typeInGroup(Groups.ADDONS, Addons.KIND),
            cluster.at("/metadata/namespace").asText(),
            selector(Rows.name(cluster))));
    return new ClusterObjects(
        cluster,
        infrastructure,
        controlPlane,
        machineDeployments,
        machinePools,
        machineSets,
        machines,
        all,
        resourceSets);
  }

  /** Sorts the objects of a past moment; empty when the Cluster is not among them. */
  public static Optional<ClusterObjects> among(List<ObjectNode> objects) {
    List<ObjectNode> sorted = objects.stream().sorted(Comparator.comparing(Rows::name)).toList();
    List<String> resourceSets =
        ofKind(sorted, "ClusterResourceSetBinding").stream()
            .flatMap(binding -> binding.findValuesAsText("clusterResourceSetName").stream())
            .toList();
    return ofKind(sorted, "Cluster").stream()
        .findFirst()
        .map(cluster ->
            new ClusterObjects(
                cluster,
                find(sorted, cluster.at("/spec/infrastructureRef")),
                find(sorted, cluster.at("/spec/controlPlaneRef")),
                ofKind(sorted, "MachineDeployment"),
                ofKind(sorted, "MachinePool"),
                ofKind(sorted, "MachineSet"),
                ofKind(sorted, "Machine"),
                sorted,
                resourceSets));
  }

  static List<ObjectNode> ofKind(List<ObjectNode> objects, String kind) {
    return objects.stream().filter(object -> object.path("kind").asText().equals(kind)).toList();
  }

  /** What the cluster waits for. It reads only the objects that are not here. */
  public Wait findWait(ApiClient api, Instant now) {
    List<ObjectNode> known =
        Stream.of(
                infrastructure.stream(),
                controlPlane.stream(),
                machineDeployments.stream(),
                machinePools.stream(),
                machines.stream(),
                referenced.stream())
            .flatMap(objects -> objects)
            .toList();
    return Waits.find(cluster, new ApiWaitSource(api, known, LISTED), now);
  }

  /** Whether the Cluster's Available condition is True. */
  public boolean available() {
    return Rows.condition(cluster, "Available")
        .map(condition -> "True".equals(condition.getStatus()))
        .orElse(false);
  }

  private static Optional<ObjectNode> find(List<ObjectNode> objects, JsonNode reference) {
    return objects.stream()
        .filter(object ->
            object.path("kind").asText().equals(reference.path("kind").asText())
                && Rows.name(object).equals(reference.path("name").asText()))
        .findFirst();
  }

  private static Optional<ObjectNode> follow(ApiClient api, String namespace, JsonNode reference) {
    String kind = reference.path("kind").asText("");
    if (kind.isEmpty()) {
      return Optional.empty();
    }
    return api.typeInGroup(reference.path("apiGroup").asText(""), kind)
        .flatMap(
            type -> api.get(type.apiVersion(), kind, namespace, reference.path("name").asText()));
  }

  /** The objects that name the cluster, but that no object of the cluster refers to. */
  private static List<ObjectNode> listAttached(
      ApiClient api, String namespace, String selector, ObjectNode cluster) {
    if (cluster.at("/spec/infrastructureRef/kind").asText().equals("VSphereCluster")) {
      return listIfAllowed(api, api.typeInGroup(Groups.IPAM, ADDRESS_CLAIM), namespace, selector);
    }
    return ManagedService.attachedTo(cluster).stream()
        .flatMap(kind ->
            listIfAllowed(api, api.typeInGroup(Groups.INFRASTRUCTURE, kind), namespace, selector)
                .stream())
        .toList();
  }

  static List<ObjectNode> listIfAllowed(
      ApiClient api, Optional<ResourceType> type, String namespace, String selector) {
    return readIfAllowed(() ->
        type.map(found -> api.list(found.apiVersion(), found.kind(), namespace, selector).items())
            .orElse(List.of()));
  }

  private static <T> List<T> readIfAllowed(Supplier<List<T>> read) {
    try {
      return read.get();
    } catch (ApiFailure refused) {
      // A role or a service that is older than these kinds still shows the rest of the cluster.
      if (refused.code() == 403 || refused.code() == 404) {
        return List.of();
      }
      throw refused;
    }
  }

  /** The objects of an attached kind, or the address claims. */
  List<ObjectNode> attached(String kind) {
    return ofKind(referenced, kind);
  }

  /** One list per kind instead of one read per machine. */
  private static List<ObjectNode> referenced(
      Reads reads, ApiClient api, PerMachine perMachine, List<JsonNode> specs) {
    Map<String, JsonNode> kinds = new LinkedHashMap<>();
    for (JsonNode machine : specs) {
      for (String path : List.of("/infrastructureRef", "/bootstrap/configRef")) {
        JsonNode reference = machine.at(path);
        if (reference.hasNonNull("kind")) {
          kinds.putIfAbsent(
              reference.path("apiGroup").asText() + "/" + reference.path("kind").asText(),
              reference);
        }
      }
    }
    List<Future<List<ObjectNode>>> lists = new ArrayList<>();
    for (JsonNode reference : kinds.values()) {
      String kind = reference.path("kind").asText();
      lists.add(
          reads.start(() ->
              api.typeInGroup(reference.path("apiGroup").asText(), kind)
                  .map(type -> perMachine.list(type.apiVersion(), kind))
                  .orElse(List.of())));
    }
    return lists.stream().flatMap(list -> Reads.result(list).stream()).toList();
  }

  private static List<String> resourceSets(ApiClient api, String namespace, String name) {
    List<String> names = new ArrayList<>();
    api.typeInGroup("addons.cluster.x-k8s.io", "ClusterResourceSetBinding")
        .flatMap(type -> api.get(type.apiVersion(), type.kind(), namespace, name))
        .ifPresent(binding ->
            binding
                .at("/spec/bindings")
                .forEach(entry -> names.add(entry.path("clusterResourceSetName").asText())));
    return List.copyOf(names);
  }
}
