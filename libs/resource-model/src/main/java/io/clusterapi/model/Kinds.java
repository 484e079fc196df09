package io.clusterapi.model;

import static io.clusterapi.model.KindEntry.AGE;
import static io.clusterapi.model.KindEntry.PAUSED;
import static io.clusterapi.model.KindEntry.column;
import static io.clusterapi.model.KindEntry.condition;
import static io.clusterapi.model.KindEntry.entry;
import static io.clusterapi.model.KindEntry.wide;

import io.clusterapi.model.addons.ClusterResourceSet;
import io.clusterapi.model.addons.ClusterResourceSetBinding;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneTemplate;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDrainRule;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every kind of the API: the table here, {@link AccessKinds}, {@link OperationKinds}, then the
 * kinds of each provider. The tables are code, so that the start parses no schemas.
 */
public final class Kinds {
  private static final String READY = ".status.conditions[?(@.type==\"Ready\")]";

  private static final List<Kind> COMMON =
      List.of(
          entry(Cluster.class, Groups.CLUSTER, Owner.CLUSTER)
              .plural("clusters")
              .shortNames("cl")
              .notOrphanable()
              .specRequired()
              .status()
              .columns(
                  column("ClusterClass", "string", ".spec.topology.classRef.name"),
                  condition("Available", "Available"),
                  column("CP Desired", "integer", ".status.controlPlane.desiredReplicas"),
                  wide("CP Current", "integer", ".status.controlPlane.replicas"),
                  wide("CP Ready", "integer", ".status.controlPlane.readyReplicas"),
                  column("CP Available", "integer", ".status.controlPlane.availableReplicas"),
                  column("CP Up-to-date", "integer", ".status.controlPlane.upToDateReplicas"),
                  column("W Desired", "integer", ".status.workers.desiredReplicas"),
                  wide("W Current", "integer", ".status.workers.replicas"),
                  wide("W Ready", "integer", ".status.workers.readyReplicas"),
                  column("W Available", "integer", ".status.workers.availableReplicas"),
                  column("W Up-to-date", "integer", ".status.workers.upToDateReplicas"),
                  PAUSED,
                  column("Phase", "string", ".status.phase"),
                  AGE,
                  column("Version", "string", ".spec.topology.version"))
              .build(),
          entry(ClusterClass.class, Groups.CLUSTER, Owner.CLUSTER)
              .plural("clusterclasses")
              .shortNames("cc")
              .specRequired()
              .status()
              .columns(PAUSED, condition("Variables Ready", "VariablesReady"), AGE)
              .build(),
          entry(Machine.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machines")
              .shortNames("ma")
              .notOrphanable()
              .specRequired()
              .status()
              .columns(
                  column("Cluster", "string", ".spec.clusterName"),
                  column("Node Name", "string", ".status.nodeRef.name"),
                  wide("Provider ID", "string", ".spec.providerID"),
                  column("Failure domain", "string", ".status.failureDomain"),
                  condition("Ready", "Ready"),
                  condition("Available", "Available"),
                  condition("Up-to-date", "UpToDate"),
                  wide(
                      "Internal-IP",
                      "string",
                      ".status.addresses[?(@.type==\"InternalIP\")].address"),
                  wide(
                      "External-IP",
                      "string",
                      ".status.addresses[?(@.type==\"ExternalIP\")].address"),
                  wide("OS-Image", "string", ".status.nodeInfo.osImage"),
                  PAUSED,
                  column("Phase", "string", ".status.phase"),
                  AGE,
                  column("Version", "string", ".spec.version"))
              .build(),
          entry(MachineSet.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machinesets")
              .shortNames("ms")
              .specRequired()
              .status()
              .scale()
              .columns(
                  column("Cluster", "string", ".spec.clusterName"),
                  column("Desired", "integer", ".spec.replicas"),
                  column("Current", "integer", ".status.replicas"),
                  column("Ready", "integer", ".status.readyReplicas"),
                  column("Available", "integer", ".status.availableReplicas"),
                  column("Up-to-date", "integer", ".status.upToDateReplicas"),
                  PAUSED,
                  AGE,
                  column("Version", "string", ".spec.template.spec.version"))
              .build(),
          entry(MachineDeployment.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machinedeployments")
              .shortNames("md")
              .specRequired()
              .status()
              .scale()
              .columns(
                  column("Cluster", "string", ".spec.clusterName"),
                  condition("Available", "Available"),
                  column("Desired", "integer", ".spec.replicas"),
                  column("Current", "integer", ".status.replicas"),
                  column("Ready", "integer", ".status.readyReplicas"),
                  column("Available", "integer", ".status.availableReplicas"),
                  column("Up-to-date", "integer", ".status.upToDateReplicas"),
                  PAUSED,
                  column("Phase", "string", ".status.phase"),
                  AGE,
                  column("Version", "string", ".spec.template.spec.version"))
              .build(),
          entry(MachinePool.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machinepools")
              .shortNames("mp")
              .notOrphanable()
              .specRequired()
              .status()
              .scale()
              .columns(
                  column("Cluster", "string", ".spec.clusterName"),
                  condition("Available", "Available"),
                  column("Desired", "integer", ".spec.replicas"),
                  column("Current", "integer", ".status.replicas"),
                  column("Ready", "integer", ".status.readyReplicas"),
                  column("Available", "integer", ".status.availableReplicas"),
                  column("Up-to-date", "integer", ".status.upToDateReplicas"),
                  PAUSED,
                  column("Phase", "string", ".status.phase"),
                  AGE,
                  column("Version", "string", ".spec.template.spec.version"))
              .build(),
          entry(MachineHealthCheck.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machinehealthchecks")
              .shortNames("mhc", "mhcs")
              .specRequired()
              .status()
              .columns(
                  column("Cluster", "string", ".spec.clusterName"),
                  column("Replicas", "integer", ".status.expectedMachines"),
                  column("Healthy", "integer", ".status.currentHealthy"),
                  PAUSED,
                  AGE)
              .build(),
          entry(MachineDrainRule.class, Groups.CLUSTER, Owner.MACHINE)
              .plural("machinedrainrules")
              .specRequired()
              .columns(
                  column("Behavior", "string", ".spec.drain.behavior"),
                  column("Order", "string", ".spec.drain.order"),
                  AGE)
              .build(),
          entry(KubeadmConfig.class, Groups.BOOTSTRAP, Owner.CONTROLPLANE)
              .plural("kubeadmconfigs")
              .status()
              .columns(
                  column(
                      "Cluster", "string", ".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']"),
                  PAUSED,
                  column(
                      "Data secret created", "string", ".status.initialization.dataSecretCreated"),
                  AGE)
              .build(),
          entry(KubeadmConfigTemplate.class, Groups.BOOTSTRAP, Owner.CONTROLPLANE)
              .plural("kubeadmconfigtemplates")
              .columns(
                  column(
                      "ClusterClass",
                      "string",
                      ".metadata.ownerReferences[?(@.kind==\"ClusterClass\")].name"),
                  column(
                      "Cluster",
                      "string",
                      ".metadata.ownerReferences[?(@.kind==\"Cluster\")].name"),
                  AGE)
              .build(),
          entry(KubeadmControlPlane.class, Groups.CONTROL_PLANE, Owner.CONTROLPLANE)
              .plural("kubeadmcontrolplanes")
              .shortNames("kcp")
              .notOrphanable()
              .specRequired()
              .status()
              .scale()
              .columns(
                  column(
                      "Cluster", "string", ".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']"),
                  condition("Available", "Available"),
                  column("Desired", "integer", ".spec.replicas"),
                  column("Current", "integer", ".status.replicas"),
                  column("Ready", "integer", ".status.readyReplicas"),
                  column("Available", "integer", ".status.availableReplicas"),
                  column("Up-to-date", "integer", ".status.upToDateReplicas"),
                  PAUSED,
                  column(
                      "Initialized", "boolean", ".status.initialization.controlPlaneInitialized"),
                  AGE,
                  column("Version", "string", ".spec.version"))
              .build(),
          entry(KubeadmControlPlaneTemplate.class, Groups.CONTROL_PLANE, Owner.CONTROLPLANE)
              .plural("kubeadmcontrolplanetemplates")
              .columns(
                  column(
                      "ClusterClass",
                      "string",
                      ".metadata.ownerReferences[?(@.kind==\"ClusterClass\")].name"),
                  AGE)
              .build(),
          entry(ClusterResourceSet.class, Groups.ADDONS, Owner.CLUSTER)
              .plural("clusterresourcesets")
              .specRequired()
              .status()
              .columns(condition("Applied", "ResourcesApplied"), PAUSED, AGE)
              .build(),
          entry(ClusterResourceSetBinding.class, Groups.ADDONS, Owner.CLUSTER)
              .plural("clusterresourcesetbindings")
              .specRequired()
              .columns(column("Cluster", "string", ".spec.clusterName"), AGE)
              .build(),
          entry(HelmChartProxy.class, Groups.ADDONS, Owner.CLUSTER)
              .plural("helmchartproxies")
              .shortNames("hcp")
              .onlyVersion(Groups.V1ALPHA1)
              .specRequired()
              .status()
              .columns(
                  condition("Ready", "Ready"),
                  column("Reason", "string", READY + ".reason"),
                  column("Version", "string", ".status.resolvedVersion"),
                  AGE,
                  wide("Message", "string", READY + ".message"))
              .build(),
          entry(HelmReleaseProxy.class, Groups.ADDONS, Owner.CLUSTER)
              .plural("helmreleaseproxies")
              .shortNames("hrp")
              .onlyVersion(Groups.V1ALPHA1)
              .specRequired()
              .status()
              .columns(
                  column("Cluster", "string", ".spec.clusterRef.name"),
                  condition("Ready", "Ready"),
                  column("Reason", "string", READY + ".reason"),
                  column("Status", "string", ".status.status"),
                  column("Revision", "integer", ".status.revision"),
                  column("Version", "string", ".status.version"),
                  AGE,
                  wide("Message", "string", READY + ".message"))
              .build(),
          entry(ExtensionConfig.class, Groups.RUNTIME, Owner.CLUSTER)
              .plural("extensionconfigs")
              .shortNames("ext")
              .onlyV1Beta2()
              .clusterScoped()
              .specRequired()
              .status()
              .columns(PAUSED, condition("Discovered", "Discovered"), AGE)
              .build(),
          entry(Secret.class, Groups.CORE, Owner.CONTROLPLANE)
              .plural("secrets")
              .core()
              .columns(column("Type", "string", ".type"), column("Data", "integer", ".data"), AGE)
              .build(),
          entry(ConfigMap.class, Groups.CORE, Owner.CONTROLPLANE)
              .plural("configmaps")
              .core("cm")
              .columns(column("Data", "integer", ".data"), AGE)
              .build(),
          entry(Namespace.class, Groups.CORE, Owner.CONTROLPLANE)
              .plural("namespaces")
              .core("ns")
              .clusterScoped()
              .status()
              .columns(column("Status", "string", ".status.phase"), AGE)
              .build());

  private static final List<Kind> ALL =
      Stream.concat(
              Stream.of(COMMON, AccessKinds.ALL, OperationKinds.ALL).flatMap(List::stream),
              ProviderCatalog.all().stream().flatMap(provider -> provider.kinds().stream()))
          .toList();

  private static final Map<Class<?>, Kind> BY_TYPE = new HashMap<>();
  private static final Map<String, Kind> BY_GROUP_AND_NAME = new HashMap<>();
  private static final Map<String, Kind> BY_NAME = new LinkedHashMap<>();

  static {
    for (Kind kind : ALL) {
      BY_TYPE.put(kind.type(), kind);
      names(kind)
          .forEach(name -> {
            BY_GROUP_AND_NAME.put(kind.group() + "/" + name, kind);
            BY_NAME.putIfAbsent(name, kind);
          });
    }
  }

  private Kinds() {}

  public static Collection<Kind> all() {
    return ALL;
  }

  /** The kinds that {@code owner} writes, in the order of the table. */
  public static List<Kind> ownedBy(Owner owner) {
    return ALL.stream().filter(kind -> kind.owner() == owner).toList();
  }

  /**
   * @throws IllegalArgumentException when the class is not the type of a kind
   */
  public static Kind of(Class<? extends HasMetadata> type) {
    Kind kind = BY_TYPE.get(type);
    if (kind == null) {
      throw new IllegalArgumentException(
          type.getName() + " is not the type of any kind of the API");
    }
    return kind;
  }

  /**
   * Finds a kind by group and any of its names: kind, plural, singular or short name, in any case.
   *
   * @param group API group; empty for core
   */
  public static Optional<Kind> find(String group, String name) {
    return Optional.ofNullable(BY_GROUP_AND_NAME.get(group + "/" + name.toLowerCase(Locale.ROOT)));
  }

  /**
   * Finds a kind by an object's apiVersion and kind. Empty when the version is not served.
   *
   * @param apiVersion {@code group/version}, or {@code v1} for core
   */
  public static Optional<Kind> findByApiVersion(String apiVersion, String kindName) {
    int slash = apiVersion.indexOf('/');
    String group = slash < 0 ? "" : apiVersion.substring(0, slash);
    String version = apiVersion.substring(slash + 1);
    return find(group, kindName)
        .filter(kind -> kind.kind().equals(kindName))
        .filter(kind -> kind.serves(version));
  }

  /**
   * Finds a kind by an argument of kubectl: {@code md}, {@code machines}, {@code
   * clusters.cluster.x-k8s.io}.
   */
  public static Optional<Kind> findByArgument(String argument) {
    String name = argument.toLowerCase(Locale.ROOT);
    int dot = name.indexOf('.');
    return dot < 0
        ? Optional.ofNullable(BY_NAME.get(name))
        : find(name.substring(dot + 1), name.substring(0, dot));
  }

  private static Stream<String> names(Kind kind) {
    return Stream.concat(
            Stream.of(kind.kind().toLowerCase(Locale.ROOT), kind.plural(), kind.singular()),
            kind.shortNames().stream())
        .distinct();
  }
}
