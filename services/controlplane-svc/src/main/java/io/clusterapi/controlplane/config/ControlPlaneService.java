package io.clusterapi.controlplane.config;

import io.clusterapi.controlplane.messaging.ControlPlaneEvents;
import io.clusterapi.controlplane.planning.access.AccessGrantController;
import io.clusterapi.controlplane.planning.bootstrap.BootstrapCommands;
import io.clusterapi.controlplane.planning.bootstrap.ConfigAdoption;
import io.clusterapi.controlplane.planning.bootstrap.KubeadmConfigController;
import io.clusterapi.controlplane.planning.cluster.PublishedEndpoint;
import io.clusterapi.controlplane.planning.controlplane.Adoption;
import io.clusterapi.controlplane.planning.controlplane.ControlPlaneForecast;
import io.clusterapi.controlplane.planning.controlplane.KubeadmControlPlaneController;
import io.clusterapi.controlplane.planning.controlplane.MachineReports;
import io.clusterapi.controlplane.planning.restore.EtcdRestoreController;
import io.clusterapi.controlplane.planning.rotation.CredentialRotationController;
import io.clusterapi.controlplane.planning.rotation.RotationKeysHold;
import io.clusterapi.controlplane.planning.snapshot.EtcdSnapshotController;
import io.clusterapi.controlplane.planning.snapshot.SnapshotScheduleController;
import io.clusterapi.controlplane.planning.snapshot.SnapshotStoreController;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.http.deletion.HoldPlanner;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.MachineForecast;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** controlplane-svc: control planes, bootstrap configurations, Secrets and ConfigMaps. */
@ApplicationScoped
public class ControlPlaneService implements ServiceDefinition {
  private final boolean servesFolders;
  private final AccessGrantController accessGrants;

  /** A service whose folder stores the nodes can reach. */
  public ControlPlaneService() {
    this.servesFolders = true;
    this.accessGrants = new AccessGrantController(Duration.ofMinutes(15));
  }

  @Inject
  public ControlPlaneService(
      @ConfigProperty(name = "capi.restore.url") Optional<URI> restoreUrl,
      @ConfigProperty(name = "capi.access.max-lifetime", defaultValue = "15M")
          Duration accessLimit) {
    this.servesFolders = restoreUrl.isPresent();
    this.accessGrants = new AccessGrantController(accessLimit);
  }

  @Override
  public String name() {
    return "controlplane-svc";
  }

  @Override
  public Owner owner() {
    return Owner.CONTROLPLANE;
  }

  @Override
  public List<MachineForecast<?>> forecasts() {
    return List.of(new ControlPlaneForecast());
  }

  @Override
  public List<Controller<?>> controllers() {
    return List.of(
        new KubeadmControlPlaneController(),
        new KubeadmConfigController(),
        new SnapshotStoreController(servesFolders),
        new SnapshotScheduleController(),
        new EtcdSnapshotController(),
        new EtcdRestoreController(),
        new CredentialRotationController(),
        accessGrants);
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    return List.of(
        new Adoption(),
        new ConfigAdoption(),
        new MachineReports(),
        new RotationKeysHold(),
        new HoldPlanner(owner()));
  }

  @Override
  public List<Published<?>> published() {
    return ControlPlaneEvents.published();
  }

  @Override
  public Set<Topic> subscriptions() {
    return Set.of(
        Topics.CLUSTER_DESIRED,
        Topics.CLUSTER_OBSERVED,
        Topics.INFRACLUSTER_OBSERVED,
        Topics.WORKLOAD_OBSERVED,
        Topics.NODE_OBSERVED,
        Topics.MACHINE_DESIRED,
        Topics.MACHINE_OBSERVED,
        Topics.MACHINEPOOL_DESIRED,
        Topics.POOLINSTANCES_DESIRED,
        Topics.WORKERS_OBSERVED);
  }

  @Override
  public boolean usesKind(String topic, String kind) {
    return !topic.equals(Topics.INFRACLUSTER_OBSERVED.name())
        || kind.equals(PublishedEndpoint.KIND);
  }

  @Override
  public Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    return Map.of(
        Meta.class,
        Set.of("generation", "finalizers"),
        ClusterDesired.class,
        Set.of(),
        MachineObserved.class,
        Set.of("phase", "bootstrapDataCreated", "infrastructureProvisioned", "addresses"),
        NodeObserved.class,
        Set.of("managedAnnotations", "conditions", "conditionsSince"),
        InfraClusterObserved.class,
        Set.of("conditions"),
        ClusterObserved.class,
        Set.of("phase", "conditions", "version", "milestones"),
        WorkersObserved.class,
        Set.of("workers", "controlPlaneMachineHasNode", "conditions", "versions"));
  }

  @Override
  public List<CommandHandler<?>> commandHandlers() {
    return BootstrapCommands.handlers();
  }

  @Override
  public Set<Topic> commandTopics() {
    return Set.of(Topics.BOOTSTRAP_COMMANDS);
  }

  /**
   * Add-on manifests run to megabytes, and no planner reads them. The gateway empties Namespaces,
   * because it reaches all services. Only the gateway reads accounts and their rights.
   */
  @Override
  public Set<Class<?>> leftOutOfSnapshots() {
    return Set.of(
        ConfigMap.class,
        Namespace.class,
        AccessKinds.ACCOUNT.type(),
        AccessKinds.ROLE.type(),
        AccessKinds.BINDING.type());
  }
}
