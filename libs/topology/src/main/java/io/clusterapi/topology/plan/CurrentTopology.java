package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored objects of a Cluster's topology.
 *
 * @param controlPlaneMachines they show which versions have joined the control plane
 * @param sets the MachineSets; they show which versions run and which templates are in use
 * @param poolObjects the infrastructure pools and the bootstrap configurations of the pools
 * @param templates the Cluster's own copies of templates
 * @param healthChecks the names of the MachineHealthChecks
 */
public record CurrentTopology(
    Optional<ControlPlaneFacts> controlPlane,
    List<Machine> controlPlaneMachines,
    List<MachineDeployment> deployments,
    List<MachineSet> sets,
    List<MachinePool> pools,
    List<ObjectNode> poolObjects,
    List<ObjectNode> templates,
    List<String> healthChecks) {

  /** Sorts the objects that the Cluster refers to and the results of its {@link #queries}. */
  public static CurrentTopology of(List<ObjectNode> objects) {
    return new CurrentTopology(
        objects.stream()
            .filter(CurrentTopology::isControlPlane)
            .findFirst()
            .map(ControlPlaneFacts::of),
        all(objects, Machine.class),
        all(objects, MachineDeployment.class),
        all(objects, MachineSet.class),
        all(objects, MachinePool.class),
        objects.stream().filter(CurrentTopology::isOfPool).toList(),
        objects.stream().filter(CurrentTopology::isTemplate).toList(),
        all(objects, MachineHealthCheck.class).stream()
            .map(check -> check.getMetadata().getName())
            .toList());
  }

  /** The kinds to list for a Cluster, each with its label selector. */
  public static Map<Kind, String> queries(Cluster cluster, ClusterClassSpec spec) {
    String owned =
        "%s=%s,%s="
            .formatted(
                Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName(), TopologyLabels.OWNED);
    Map<Kind, String> queries = new LinkedHashMap<>();
    queries.put(Kinds.of(MachineDeployment.class), owned);
    queries.put(Kinds.of(MachineSet.class), owned);
    queries.put(Kinds.of(MachineHealthCheck.class), owned);
    queries.put(Kinds.of(Machine.class), controlPlaneSelector(cluster.getMetadata().getName()));
    // All bootstrap templates, because the class may have lost the workers that used a kind. The
    // services of other clouds may not run.
    TemplateKey infrastructure = TemplateKey.of(spec.infrastructure.source());
    Owner cloud = kind(infrastructure.apiVersion(), infrastructure.kind()).owner();
    Kinds.all().stream()
        .filter(kind -> kind.group().equals(Groups.BOOTSTRAP) && kind.kind().endsWith("Template"))
        .filter(kind -> kind.owner() == Owner.CONTROLPLANE || kind.owner() == cloud)
        .forEach(kind -> queries.put(kind, owned));
    TemplateKey.allWithInline(spec).stream()
        .filter(key ->
            key.kind().endsWith("MachineTemplate")
                || (key.isForeign()
                    && !key.equals(infrastructure)
                    && !key.equals(TemplateKey.of(spec.controlPlane.source()))))
        // A class may name one foreign kind in two versions.
        .filter(
            key -> queries.keySet().stream().noneMatch(known -> known.kind().equals(key.kind())))
        .forEachOrdered(key -> queries.put(kind(key.apiVersion(), key.kind()), owned));

    queries.put(Kinds.of(MachinePool.class), owned);
    // The kinds that the class's pools use. Other providers may not be installed.
    TemplateKey.ofPools(spec)
        .forEach(key -> queries.put(kind(key.instanceKind()), owned + "," + TopologyLabels.POOL));
    return queries;
  }

  /** The label selector of a Cluster's control-plane Machines. */
  public static String controlPlaneSelector(String cluster) {
    return Groups.CLUSTER_NAME_LABEL + "=" + cluster + "," + Groups.CONTROL_PLANE_LABEL;
  }

  public static boolean isControlPlane(JsonNode object) {
    return ManagedService.isOfControlPlane(
            object.path("apiVersion").asText(), object.path("kind").asText())
        && !isTemplate(object);
  }

  /** Whether an object is the infrastructure pool or the bootstrap configuration of a pool. */
  public static boolean isOfPool(JsonNode object) {
    return object.at("/metadata/labels").has(TopologyLabels.POOL)
        && !object.path("apiVersion").asText().startsWith(Groups.CLUSTER + "/");
  }

  private static boolean isTemplate(JsonNode object) {
    return object.path("kind").asText().endsWith("Template");
  }

  /** The MachineDeployment of an entry of {@code spec.topology.workers}. */
  Optional<MachineDeployment> deployment(String topologyName) {
    return deployments.stream()
        .filter(deployment -> topologyName.equals(topologyName(WorkerKind.DEPLOYMENT, deployment)))
        .findFirst();
  }

  /** The MachinePool of an entry of {@code spec.topology.workers}. */
  Optional<MachinePool> pool(String topologyName) {
    return pools.stream()
        .filter(pool -> topologyName.equals(topologyName(WorkerKind.POOL, pool)))
        .findFirst();
  }

  static String topologyName(WorkerKind kind, HasMetadata workers) {
    Map<String, String> labels = workers.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(kind.label(), "");
  }

  /** Whether a MachinePool still has Machines of another version than its template. */
  static boolean isUpgrading(MachinePool pool) {
    String declared = pool.getSpec().template.spec.version;
    boolean mayBeAhead =
        Optional.ofNullable(pool.getSpec().template.spec.infrastructureRef)
            .flatMap(hosts -> ManagedService.findBooting(hosts.kind))
            .isPresent();
    return pool.getStatus() != null
        && pool.getStatus().versions != null
        && pool.getStatus().versions.stream()
            .filter(
                running -> !(mayBeAhead && KubeletVersions.hasReached(running.version, declared)))
            .anyMatch(
                running -> declared == null || !KubeletVersions.matches(running.version, declared));
  }

  /** Whether a MachineDeployment still has Machines of another version than its template. */
  boolean isUpgrading(MachineDeployment deployment) {
    String version = deployment.getSpec().template.spec.version;
    return sets.stream()
        .filter(set -> set.hasOwnerReferenceFor(deployment.getMetadata().getUid()))
        .filter(set -> set.getStatus() != null && set.getStatus().replicas != null)
        .anyMatch(set ->
            (set.getStatus().replicas > 0 || awaitsUpdates(set))
                && !version.equals(set.getSpec().template.spec.version));
  }

  /** Its former Machines belong to a newer set, and may still run the old version. */
  private static boolean awaitsUpdates(MachineSet set) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return annotations != null
        && annotations.containsKey(InPlaceMarks.HANDED_OVER)
        && set.getMetadata().getDeletionTimestamp() == null;
  }

  /** The names of the templates that a MachineDeployment, MachineSet or MachinePool refers to. */
  static List<String> templateNames(MachineSpec machine) {
    return machine.bootstrap.configRef == null
        ? List.of(machine.infrastructureRef.name)
        : List.of(machine.infrastructureRef.name, machine.bootstrap.configRef.name);
  }

  /** The kind of an object of a topology. A foreign kind keeps its version. */
  public static Kind kind(String apiVersion, String name) {
    return ForeignKinds.isForeign(apiVersion, name)
        ? ForeignKinds.describe(apiVersion, name)
        : kind(name);
  }

  public static Kind kindOf(JsonNode object) {
    return kind(object.path("apiVersion").asText(), object.path("kind").asText());
  }

  /** One of our own kinds, by its name. */
  public static Kind kind(String name) {
    return Kinds.all().stream()
        .filter(kind -> kind.kind().equals(name))
        .findFirst()
        .orElseThrow(() -> new TopologyFailure("there is no kind " + name));
  }

  private static <T extends HasMetadata> List<T> all(List<ObjectNode> objects, Class<T> type) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(type.getSimpleName()))
        .map(object -> Mapper.fromTree(object, type))
        .toList();
  }
}
