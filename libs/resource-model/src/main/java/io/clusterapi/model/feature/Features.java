package io.clusterapi.model.feature;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.ProviderCatalog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The features above the first level (ADR 0050). A service stores a level, and writes nothing that
 * needs a higher one. All that is not listed belongs to the first level.
 */
public record Features(List<Feature> all) {

  public static final int FIRST_LEVEL = 1;

  /** Where the management API tells and sets the stored level. */
  public static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/featurelevels";

  /**
   * The finalizers of a topology, and {@code disable-machine-create: "false"}. Release 0.3 never
   * removes those finalizers, and takes any value of that annotation as a ban.
   */
  public static final Feature WORKER_METADATA =
      Feature.metadata(2, "the upstream-compatible metadata on MachineDeployments and MachineSets");

  /** Release 0.3 never removes the finalizer that keeps a deleted identity or Secret. */
  public static final Feature HELD_CREDENTIALS =
      Feature.metadata(2, "the finalizer on credentials that are in use");

  /** Release 0.3 takes a Machine that is being updated for available, and never ends its update. */
  public static final Feature IN_PLACE_UPDATES = Feature.metadata(2, "in-place updates");

  /** Release 0.5 would leave them as they are, and tools would trust them. */
  public static final Feature PROGRESS =
      Feature.metadata(
          4, "reporting a Cluster's milestones and the Reconciling and Stalled conditions");

  /** Release 0.7 would leave them as they are, and tools would trust them. */
  public static final Feature IMAGE_REPORTS =
      Feature.metadata(5, "the reporting of machine images by providers");

  /** Release 0.7 would leave it as it is, and the safety report would trust it. */
  public static final Feature FRESHNESS = Feature.metadata(5, "a Cluster's status.freshness");

  /** Release 0.4 runs an order that is held. */
  public static final Feature HELD_ORDERS =
      Feature.metadata(
          3, "holding imported requests (such as an EtcdRestore) until a user releases them");

  /**
   * Release 0.4 never removes the finalizer of a rotation's Secret, and learns a cluster's former
   * keys only from an annotation.
   */
  public static final Feature ROTATION_KEYS =
      Feature.metadata(
          3, "protecting a credential rotation's keys with a finalizer and recording former keys");

  /**
   * Release 0.4 mixes a rotation into the pending edit, and gives an edit the same id each time it
   * is made.
   */
  public static final Feature CHANGE_CAUSES =
      Feature.metadata(3, "tracking each rollout change with its own cause and ID");

  /** Release 0.7 would keep a pin that nothing updates any more. */
  public static final Feature REFRESHES =
      Feature.metadata(5, "replacing Machines because of their age or image");

  /** Release 0.4 cannot read these, and would take a soak of days for none. */
  private static final Feature.Values DAYS = new Feature.Values("a duration in days", ".*d.*");

  private static final Feature.Values SHORT_HOUR =
      new Feature.Values("a single-digit hour", "\\d:.*");

  private static final String EXPRESSIONS = ".healthCheck.checks.unhealthyExpressions";

  private static final List<Feature> OF_CORE =
      List.of(
          WORKER_METADATA,
          IN_PLACE_UPDATES,
          HELD_CREDENTIALS,
          HELD_ORDERS,
          PROGRESS,
          IMAGE_REPORTS,
          FRESHNESS,
          Feature.field(3, "CredentialRotation", "spec.clusterUID"),
          CHANGE_CAUSES,
          Feature.values(3, "DeletionRequest", "spec.gracePeriod", DAYS),
          Feature.values(3, "EtcdSnapshotSchedule", "spec.every", DAYS),
          Feature.values(3, "MaintenanceWindow", "spec.windows.duration", DAYS),
          Feature.values(3, "MaintenanceWindow", "spec.windows.start", SHORT_HOUR),
          Feature.values(3, "RolloutPolicy", "spec.progressDeadline", DAYS),
          Feature.values(3, "RolloutPolicy", "spec.stages.soak", DAYS),
          Feature.kind(2, "AccessGrant"),
          Feature.kind(2, "CredentialRotation"),
          Feature.kind(2, "DeletionRequest"),
          Feature.kind(2, "EtcdRestore"),
          Feature.kind(2, "EtcdSnapshot"),
          Feature.kind(2, "EtcdSnapshotSchedule"),
          Feature.kind(2, "SnapshotStore"),
          Feature.kind(2, "MaintenanceWindow"),
          Feature.kind(2, "RolloutPolicy"),
          Feature.kind(2, "UpgradeCheck"),
          Feature.kind(5, "WorkloadCheck"),
          Feature.field(5, "ClusterClass", "spec.infrastructure.template"),
          Feature.field(5, "ClusterClass", "spec.controlPlane.template"),
          Feature.field(5, "ClusterClass", "spec.controlPlane.machineInfrastructure.template"),
          Feature.field(5, "ClusterClass", "spec.workers.machineDeployments.bootstrap.template"),
          Feature.field(
              5, "ClusterClass", "spec.workers.machineDeployments.infrastructure.template"),
          Feature.field(5, "ClusterClass", "spec.workers.machinePools.bootstrap.template"),
          Feature.field(5, "ClusterClass", "spec.workers.machinePools.infrastructure.template"),
          Feature.field(5, "MachineHealthCheck", "spec.checks.unhealthyExpressions"),
          Feature.field(5, "ClusterClass", "spec.controlPlane" + EXPRESSIONS),
          Feature.field(5, "ClusterClass", "spec.workers.machineDeployments" + EXPRESSIONS),
          Feature.field(5, "Cluster", "spec.topology.controlPlane" + EXPRESSIONS),
          Feature.field(5, "Cluster", "spec.topology.workers.machineDeployments" + EXPRESSIONS),
          Feature.field(5, "KubeadmConfig", "spec.files.defer"),
          Feature.field(5, "KubeadmConfigTemplate", "spec.template.spec.files.defer"),
          Feature.field(5, "KubeadmControlPlane", "spec.kubeadmConfigSpec.files.defer"),
          Feature.field(
              5, "KubeadmControlPlaneTemplate", "spec.template.spec.kubeadmConfigSpec.files.defer"),
          REFRESHES,
          Feature.field(5, "RolloutPolicy", "spec.maxMachineAge"),
          Feature.field(5, "RolloutPolicy", "spec.images"),
          Feature.kind(4, "ServiceAccount"),
          Feature.kind(4, "Role"),
          Feature.kind(4, "RoleBinding"),
          Feature.kind(4, "HelmChartProxy"),
          Feature.kind(4, "HelmReleaseProxy"),
          ROTATION_KEYS,
          Feature.field(3, "EtcdRestore", "spec.allowRetiredKeys"),
          Feature.field(3, "EtcdRestore", "spec.originalClusterUID"),
          Feature.field(3, "EtcdRestore", "spec.originalEndpoint"),
          Feature.field(3, "EtcdRestore", "spec.version"),
          Feature.field(4, "EtcdRestore", "spec.useDeclaredSpec"));

  /** The features of this build, with the providers'. Those of a released level never change. */
  public static final Features BUILT_IN =
      new Features(
          Stream.concat(
                  OF_CORE.stream(),
                  ProviderCatalog.implementing(ProviderFeatures.class).stream()
                      .flatMap(provider -> provider.features().stream()))
              .toList());

  public Features {
    all = List.copyOf(all);
  }

  /** The highest level that this build knows. */
  public int newestLevel() {
    return all.stream().mapToInt(Feature::level).max().orElse(FIRST_LEVEL);
  }

  /**
   * The feature of the highest level that a write begins to use. A write may always keep or remove
   * the values that are stored.
   *
   * @param stored empty for a new object
   */
  public Optional<Feature> findAdded(
      String kind, JsonNode object, Optional<? extends JsonNode> stored) {
    return ofObjects()
        .filter(feature -> feature.name().equals(kind) && feature.isAddedBy(object, stored))
        .reduce((first, second) -> second.level() > first.level() ? second : first);
  }

  /** The feature of a command, by the simple name of its record. */
  public Optional<Feature> findCommand(String record) {
    return all.stream()
        .filter(feature -> feature.type() == Feature.Type.COMMAND && feature.name().equals(record))
        .findFirst();
  }

  /** The features that are switched off at a level. */
  public Features above(int level) {
    return all.isEmpty()
        ? this
        : new Features(all.stream().filter(feature -> feature.level() > level).toList());
  }

  /** The kinds whose objects may use one of these features. */
  public Set<String> kinds() {
    return ofObjects().map(Feature::name).collect(Collectors.toSet());
  }

  private Stream<Feature> ofObjects() {
    return all.stream()
        .filter(
            feature -> feature.type() == Feature.Type.KIND || feature.type() == Feature.Type.FIELD);
  }
}
