package io.clusterapi.bridge.config;

import io.clusterapi.bridge.host.HostCache;
import io.clusterapi.bridge.planning.BootstrapRole;
import io.clusterapi.bridge.planning.BridgePlanner;
import io.clusterapi.bridge.planning.ControlPlaneRole;
import io.clusterapi.bridge.planning.InfraClusterRole;
import io.clusterapi.bridge.planning.InfraMachineRole;
import io.clusterapi.bridge.planning.Role;
import io.clusterapi.bridge.planning.TemplateRecords;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/** bridge-svc: the objects of foreign providers in the host cluster (ADR 0053). */
@ApplicationScoped
public class BridgeService implements ServiceDefinition {
  private static final List<Role> ROLES =
      List.of(
          new InfraClusterRole(),
          new ControlPlaneRole(),
          new InfraMachineRole(),
          new BootstrapRole());

  private final HostCache host;

  BridgeService(HostCache host) {
    this.host = host;
  }

  @Override
  public String name() {
    return Owner.BRIDGE.service();
  }

  @Override
  public Owner owner() {
    return Owner.BRIDGE;
  }

  @Override
  public List<Controller<?>> controllers() {
    return List.of();
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    return List.of(snapshot ->
        snapshot.key().isShared()
            ? TemplateRecords.plan(snapshot, host.listTemplates(snapshot.namespace()))
            : BridgePlanner.plan(
                ROLES, LeftVersions.ofProcess(), snapshot, host.openView(snapshot.key())));
  }

  @Override
  public List<Published<?>> published() {
    return List.of();
  }

  @Override
  public Set<Topic> subscriptions() {
    return Set.of(
        Topics.CLUSTER_DESIRED,
        Topics.CLUSTER_OBSERVED,
        Topics.MACHINE_DESIRED,
        Topics.MACHINE_OBSERVED);
  }

  @Override
  public Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    return Map.of(ClusterObserved.class, Set.of("phase", "conditions", "version", "milestones"));
  }
}
