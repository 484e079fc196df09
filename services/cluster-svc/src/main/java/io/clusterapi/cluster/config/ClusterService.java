package io.clusterapi.cluster.config;

import io.clusterapi.cluster.messaging.ClusterEvents;
import io.clusterapi.cluster.planning.addon.HelmChartController;
import io.clusterapi.cluster.planning.addon.HelmReleaseController;
import io.clusterapi.cluster.planning.addon.ReleasePlanner;
import io.clusterapi.cluster.planning.check.WorkloadCheckController;
import io.clusterapi.cluster.planning.cluster.ClusterController;
import io.clusterapi.cluster.planning.cluster.DeletionRequestController;
import io.clusterapi.cluster.planning.cluster.FreshnessStep;
import io.clusterapi.cluster.planning.extension.ExtensionConfigController;
import io.clusterapi.cluster.planning.preflight.UpgradeCheckController;
import io.clusterapi.cluster.planning.resourceset.ResourceSetPlanner;
import io.clusterapi.cluster.planning.rollout.MaintenanceWindowController;
import io.clusterapi.cluster.planning.rollout.RolloutPolicyController;
import io.clusterapi.cluster.planning.rollout.UpgradeWarnings;
import io.clusterapi.cluster.planning.topology.ClusterClassController;
import io.clusterapi.cluster.planning.workload.WorkloadPublisher;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Owner;
import io.clusterapi.model.pinned.EndOfLifeDates;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** cluster-svc: Clusters and their classes, the links to workload clusters, add-ons. */
@ApplicationScoped
public class ClusterService implements ServiceDefinition {
  private final EndOfLifeDates endOfLife;

  public ClusterService() {
    this(Optional.empty());
  }

  @Inject
  public ClusterService(
      @ConfigProperty(name = "capi.kubernetes.end-of-life") Optional<List<String>> endOfLife) {
    this.endOfLife = new EndOfLifeDates(endOfLife.orElse(List.of()));
  }

  @Override
  public String name() {
    return "cluster-svc";
  }

  @Override
  public Owner owner() {
    return Owner.CLUSTER;
  }

  @Override
  public List<Controller<?>> controllers() {
    return List.of(
        new ClusterController(new FreshnessStep(endOfLife)),
        new ClusterClassController(),
        new UpgradeCheckController(),
        new ExtensionConfigController(),
        new RolloutPolicyController(),
        new MaintenanceWindowController(),
        new WorkloadCheckController(),
        new HelmChartController(),
        new HelmReleaseController(),
        new DeletionRequestController());
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    return List.of(
        new WorkloadPublisher(),
        new ResourceSetPlanner(),
        new ReleasePlanner(),
        new UpgradeWarnings());
  }

  @Override
  public List<Published<?>> published() {
    return ClusterEvents.published();
  }

  @Override
  public Set<Topic> subscriptions() {
    return Set.of(
        Topics.WORKERS_OBSERVED,
        Topics.MACHINEDEPLOYMENT_DESIRED,
        Topics.MACHINEPOOL_DESIRED,
        Topics.CONTROLPLANE_DESIRED,
        Topics.CONTROLPLANE_OBSERVED,
        Topics.INFRACLUSTER_DESIRED,
        Topics.INFRACLUSTER_OBSERVED,
        Topics.RESOURCE_CHANGED);
  }
}
