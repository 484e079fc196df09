package io.clusterapi.provider.service;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.http.deletion.HoldPlanner;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.clusterapi.provider.lifecycle.Adoption;
import io.clusterapi.provider.lifecycle.DeclaredCapacityController;
import io.clusterapi.provider.lifecycle.DeprovisionMachineHandler;
import io.clusterapi.provider.lifecycle.ImageReporter;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.InfraPublishing;
import io.clusterapi.provider.lifecycle.InfraPublishing.HostDetails;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.lifecycle.NamespacePermission;
import io.clusterapi.provider.lifecycle.PoolAdoption;
import io.clusterapi.provider.lifecycle.ProvisionMachineHandler;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/**
 * Defines an infrastructure provider for the control loop. The service is called {@code
 * provider-<cloud>}. It receives clusters and machines from their topics, and requests for hosts as
 * commands of its own.
 *
 * @param <C> the infrastructure cluster
 * @param <M> the infrastructure machine
 * @param <T> the template from which machines are cloned
 */
public abstract class ProviderService<
        C extends HasMetadata, M extends HasMetadata, T extends HasMetadata>
    implements ServiceDefinition {
  /** Fields of other services' events that a provider does not read, unless it says so. */
  public static final Map<Class<? extends SpecificRecord>, Set<String>> UNREAD =
      Map.of(
          Meta.class,
          Set.of("generation", "finalizers"),
          ClusterDesired.class,
          Set.of("controlPlaneEndpoint"),
          ClusterObserved.class,
          Set.of(
              "phase",
              "conditions",
              "infrastructureProvisioned",
              "controlPlaneEndpoint",
              "failureDomains"),
          MachineDesired.class,
          Set.of("providerId"),
          MachineDeploymentDesired.class,
          Set.of("replicas", "version", "paused"),
          MachineObserved.class,
          Set.of(
              "phase",
              "addresses",
              "conditions",
              "bootstrapDataCreated",
              "infrastructureProvisioned",
              "failureDomain"));

  /** They are created once, because a cluster keeps the groups of an index only for that index. */
  private record Planners(List<Controller<?>> controllers, List<ClusterPlanner> ofCluster) {}

  private Planners planners;

  /** Name of the cloud in topics and in the service's name, for example {@code aws}. */
  protected abstract String cloud();

  protected abstract InfraClusterController<C> clusterController();

  protected abstract InfraMachineController<M, T, C> machineController();

  protected abstract MachineCloning<M, T> cloning();

  /** The published details of a host beyond upstream's contract. */
  protected abstract HostDetails details(M machine);

  /** One controller for each kind of infrastructure pool. */
  protected List<InfraPoolController<?, ?>> poolControllers() {
    return List.of();
  }

  /** Controllers of further kinds, for example of identities or failure domains. */
  protected List<Controller<?>> furtherControllers() {
    return List.of();
  }

  /**
   * Further kinds that other services plan with, such as a managed control plane. The provider also
   * hears of the Clusters and Machines that refer to these kinds.
   */
  protected List<Published<?>> furtherPublished() {
    return List.of();
  }

  /** Handlers of the commands for further kinds, by the topic that carries the commands. */
  protected Map<Topic, List<CommandHandler<?>>> furtherCommands() {
    return Map.of();
  }

  @Override
  public final String name() {
    return "provider-" + cloud();
  }

  @Override
  public final List<Controller<?>> controllers() {
    return keptPlanners().controllers();
  }

  private synchronized Planners keptPlanners() {
    if (planners == null) {
      var machines = machineController();
      var pools = poolControllers();
      List<Controller<?>> all = new ArrayList<>(List.of(clusterController(), machines));
      all.addAll(pools);
      all.addAll(furtherControllers());
      planners = new Planners(List.copyOf(all), createClusterPlanners(machines, pools));
    }
    return planners;
  }

  @Override
  public final List<Published<?>> published() {
    List<Published<?>> all =
        new ArrayList<>(
            List.of(
                InfraPublishing.cluster(clusterController().type(), cloud()),
                InfraPublishing.machine(machineController().type(), cloud(), this::details)));
    all.addAll(furtherPublished());
    return List.copyOf(all);
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    return keptPlanners().ofCluster();
  }

  private List<ClusterPlanner> createClusterPlanners(
      InfraMachineController<?, ?, ?> machines, List<InfraPoolController<?, ?>> pools) {
    List<ClusterPlanner> all = new ArrayList<>();
    all.add(
        new Adoption<>(
            clusterController().type(), cloning().templateType(), cloning().machineType()));
    pools.forEach(pool -> all.add(new PoolAdoption<>(pool.type())));
    all.add(new ImageReporter<>(machines, pools));
    all.add(new HoldPlanner(owner()));
    return List.copyOf(all);
  }

  @Override
  public Set<Topic> subscriptions() {
    Set<Topic> all =
        new HashSet<>(
            Set.of(
                Topics.CLUSTER_DESIRED,
                Topics.CLUSTER_OBSERVED,
                Topics.MACHINE_DESIRED,
                Topics.MACHINE_OBSERVED,
                Topics.RESOURCE_CHANGED));
    // Unless templates state their capacity, a cluster looks it up for its MachineDeployments.
    if (furtherControllers().stream().noneMatch(DeclaredCapacityController.class::isInstance)) {
      all.add(Topics.MACHINEDEPLOYMENT_DESIRED);
    }
    if (!poolControllers().isEmpty()) {
      all.addAll(Set.of(Topics.MACHINEPOOL_DESIRED, Topics.POOLINSTANCES_DESIRED));
    }
    return Set.copyOf(all);
  }

  /**
   * Of the kinds without a topic, a provider needs Namespaces: identities select them by label. Of
   * the control planes, it needs those whose machines it makes.
   */
  @Override
  public final boolean usesKind(String topic, String kind) {
    if (topic.equals(Topics.CONTROLPLANE_DESIRED.name())) {
      return kind.equals("KubeadmControlPlane");
    }
    return !topic.equals(Topics.RESOURCE_CHANGED.name()) || kind.equals(NamespacePermission.KIND);
  }

  @Override
  public final boolean usesInfrastructure(String infrastructureKind) {
    return infrastructureKind.equals(Kinds.of(clusterController().type()).kind())
        || infrastructureKind.equals(Kinds.of(cloning().machineType()).kind())
        || furtherPublished().stream()
            .anyMatch(row -> infrastructureKind.equals(Kinds.of(row.type()).kind()));
  }

  @Override
  public Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    return UNREAD;
  }

  @Override
  public final List<CommandHandler<?>> commandHandlers() {
    List<CommandHandler<?>> all =
        new ArrayList<>(
            List.of(
                new ProvisionMachineHandler<>(cloning()),
                new DeprovisionMachineHandler<>(cloning().machineType())));
    furtherCommands().values().forEach(all::addAll);
    return List.copyOf(all);
  }

  @Override
  public final Set<Topic> commandTopics() {
    Set<Topic> all = new HashSet<>(furtherCommands().keySet());
    all.add(Topics.provisioning(cloud()));
    return Set.copyOf(all);
  }
}
