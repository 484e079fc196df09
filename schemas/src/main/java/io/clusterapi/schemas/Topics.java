package io.clusterapi.schemas;

import static io.clusterapi.schemas.Topic.Kind.COMMAND;
import static io.clusterapi.schemas.Topic.Kind.LOG;
import static io.clusterapi.schemas.Topic.Kind.STATE;

import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.Audited;
import io.clusterapi.events.BootstrapDesired;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.InfraClusterDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.InfraMachineDesired;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachineDeploymentObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.MachinePoolObserved;
import io.clusterapi.events.MachineSetDesired;
import io.clusterapi.events.MachineSetObserved;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.ManifestSubmitted;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.ObjectChanged;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/** The catalogue of all topics. */
public final class Topics {
  public static final Topic CLUSTER_DESIRED =
      state("capi.cluster.desired.v1", ClusterDesired.class, "Desired state of Clusters");
  public static final Topic CLUSTER_OBSERVED =
      state("capi.cluster.observed.v1", ClusterObserved.class, "Observed state of Clusters");
  public static final Topic WORKLOAD_OBSERVED =
      state(
          "capi.workload.observed.v1", WorkloadObserved.class, "Connections to workload clusters");
  public static final Topic NODE_OBSERVED =
      state("capi.node.observed.v1", NodeObserved.class, "Nodes of workload clusters");
  public static final Topic MACHINE_DESIRED =
      state("capi.machine.desired.v1", MachineDesired.class, "Desired state of Machines");
  public static final Topic MACHINE_OBSERVED =
      state("capi.machine.observed.v1", MachineObserved.class, "Observed state of Machines");
  public static final Topic MACHINESET_DESIRED =
      state("capi.machineset.desired.v1", MachineSetDesired.class, "Desired state of MachineSets");
  public static final Topic MACHINESET_OBSERVED =
      state(
          "capi.machineset.observed.v1", MachineSetObserved.class, "Observed state of MachineSets");
  public static final Topic MACHINEDEPLOYMENT_DESIRED =
      state(
          "capi.machinedeployment.desired.v1",
          MachineDeploymentDesired.class,
          "Desired state of MachineDeployments");
  public static final Topic MACHINEDEPLOYMENT_OBSERVED =
      state(
          "capi.machinedeployment.observed.v1",
          MachineDeploymentObserved.class,
          "Observed state of MachineDeployments");
  public static final Topic MACHINEPOOL_DESIRED =
      state(
          "capi.machinepool.desired.v1", MachinePoolDesired.class, "Desired state of MachinePools");
  public static final Topic MACHINEPOOL_OBSERVED =
      state(
          "capi.machinepool.observed.v1",
          MachinePoolObserved.class,
          "Observed state of MachinePools");
  public static final Topic POOLINSTANCES_DESIRED =
      state(
          "capi.poolinstances.desired.v1",
          PoolInstancesDesired.class,
          "The instances that MachinePools request");
  public static final Topic POOLINSTANCES_OBSERVED =
      state(
          "capi.poolinstances.observed.v1",
          PoolInstancesObserved.class,
          "Observed state of the cloud instances of MachinePools");
  public static final Topic WORKERS_OBSERVED =
      state(
          "capi.workers.observed.v1",
          WorkersObserved.class,
          "Summary of all machines of a Cluster");
  public static final Topic CONTROLPLANE_DESIRED =
      state(
          "capi.controlplane.desired.v1",
          ControlPlaneDesired.class,
          "Desired state of control planes");
  public static final Topic CONTROLPLANE_OBSERVED =
      state(
          "capi.controlplane.observed.v1",
          ControlPlaneObserved.class,
          "Observed state of control planes");
  public static final Topic CONTROLPLANE_MACHINES_OBSERVED =
      state(
          "capi.controlplanemachines.observed.v1",
          ControlPlaneMachinesObserved.class,
          "State of control plane Machines, as observed by their control plane");
  public static final Topic BOOTSTRAP_DESIRED =
      state(
          "capi.bootstrap.desired.v1",
          BootstrapDesired.class,
          "Desired state of bootstrap configurations");
  public static final Topic BOOTSTRAP_OBSERVED =
      state(
          "capi.bootstrap.observed.v1",
          BootstrapObserved.class,
          "Whether each machine's bootstrap data is ready; the data itself is not included");
  public static final Topic INFRACLUSTER_DESIRED =
      state(
          "capi.infracluster.desired.v1",
          InfraClusterDesired.class,
          "Desired state of clusters' infrastructure");
  public static final Topic INFRACLUSTER_OBSERVED =
      state(
          "capi.infracluster.observed.v1",
          InfraClusterObserved.class,
          "Observed state of clusters' infrastructure");
  public static final Topic INFRAMACHINE_DESIRED =
      state(
          "capi.inframachine.desired.v1",
          InfraMachineDesired.class,
          "Desired state of infrastructure machines");
  public static final Topic INFRAMACHINE_OBSERVED =
      state(
          "capi.inframachine.observed.v1",
          InfraMachineObserved.class,
          "Observed state of infrastructure machines");
  public static final Topic RESOURCE_CHANGED =
      state(
          "capi.resource.changed.v1",
          ResourceChanged.class,
          "Objects of kinds that have no topic of their own: only their identity and digest, never"
              + " their contents");

  public static final Topic MACHINE_COMMANDS =
      new Topic(
          "capi.machine.commands.v1",
          COMMAND,
          List.of(CreateMachine.class, DeleteMachine.class, AnnotateMachine.class),
          "Requests to machine-svc for Machines");
  public static final Topic BOOTSTRAP_COMMANDS =
      new Topic(
          "capi.bootstrap.commands.v1",
          COMMAND,
          List.of(PrepareBootstrap.class, DiscardBootstrap.class),
          "Requests to controlplane-svc for bootstrap configurations");

  // A further provider needs no constant: see provisioning(String).
  public static final Topic PROVISIONING_AWS = provisioning("aws");
  public static final Topic PROVISIONING_VSPHERE = provisioning("vsphere");
  public static final Topic PROVISIONING_AZURE = provisioning("azure");
  public static final Topic PROVISIONING_MAAS = provisioning("maas");

  public static final Topic MANIFESTS =
      new Topic(
          "capi.manifests.v1",
          LOG,
          List.of(ManifestSubmitted.class),
          "Manifests to apply or delete, from all permitted clients");
  public static final Topic MANIFEST_RESULTS =
      new Topic(
          "capi.manifests.results.v1",
          LOG,
          List.of(ManifestResult.class),
          "Result of each submitted object, with the reason if it was rejected");
  public static final Topic AUDIT =
      new Topic("capi.audit.v1", LOG, List.of(Audited.class), "Who changed what");
  public static final Topic HISTORY =
      new Topic(
          "capi.history.v1",
          LOG,
          List.of(ObjectChanged.class),
          "Every change of a cluster's objects, without values that could hold a secret");

  /**
   * The compacted topic on which writers publish their schemas. It is not among {@link #ALL}: its
   * keys are fingerprints in hexadecimal, and its values are schemas as JSON.
   */
  public static final String SCHEMAS = "capi.schemas.v1";

  private static final List<Topic> CONSTANTS =
      List.of(
          CLUSTER_DESIRED,
          CLUSTER_OBSERVED,
          WORKLOAD_OBSERVED,
          NODE_OBSERVED,
          MACHINE_DESIRED,
          MACHINE_OBSERVED,
          MACHINESET_DESIRED,
          MACHINESET_OBSERVED,
          MACHINEDEPLOYMENT_DESIRED,
          MACHINEDEPLOYMENT_OBSERVED,
          MACHINEPOOL_DESIRED,
          MACHINEPOOL_OBSERVED,
          POOLINSTANCES_DESIRED,
          POOLINSTANCES_OBSERVED,
          WORKERS_OBSERVED,
          CONTROLPLANE_DESIRED,
          CONTROLPLANE_OBSERVED,
          CONTROLPLANE_MACHINES_OBSERVED,
          BOOTSTRAP_DESIRED,
          BOOTSTRAP_OBSERVED,
          INFRACLUSTER_DESIRED,
          INFRACLUSTER_OBSERVED,
          INFRAMACHINE_DESIRED,
          INFRAMACHINE_OBSERVED,
          RESOURCE_CHANGED,
          MACHINE_COMMANDS,
          BOOTSTRAP_COMMANDS,
          PROVISIONING_AWS,
          PROVISIONING_VSPHERE,
          PROVISIONING_AZURE,
          PROVISIONING_MAAS,
          MANIFESTS,
          MANIFEST_RESULTS,
          AUDIT,
          HISTORY);

  /** All topics: the constants, then the topics of further providers on the class path. */
  public static final List<Topic> ALL =
      Stream.concat(
              CONSTANTS.stream(),
              ServiceLoader.load(ProviderNames.class, ProviderNames.class.getClassLoader()).stream()
                  .flatMap(source -> source.get().names().stream())
                  .map(Topics::provisioning))
          .distinct()
          .toList();

  private static final Map<String, Topic> BY_NAME =
      ALL.stream().collect(Collectors.toMap(Topic::name, Function.identity()));

  private Topics() {}

  /** The provisioning commands of one provider ({@code aws}, {@code vsphere}, ...). */
  public static Topic provisioning(String provider) {
    return new Topic(
        "capi.provisioning." + provider + ".commands.v1",
        COMMAND,
        List.of(
            ProvisionMachine.class,
            DeprovisionMachine.class,
            PrepareBootstrap.class,
            DiscardBootstrap.class),
        "Requests to the provider "
            + provider
            + " for instances, and for its own kinds of bootstrap configuration");
  }

  /** The topic of that name, or null. */
  public static Topic named(String name) {
    return BY_NAME.get(name);
  }

  /** Every record class of the catalogue. */
  public static Stream<Class<? extends SpecificRecord>> recordClasses() {
    return ALL.stream().flatMap(topic -> topic.records().stream()).distinct();
  }

  private static Topic state(
      String name, Class<? extends SpecificRecord> record, String description) {
    return new Topic(name, STATE, List.of(record), description);
  }
}
