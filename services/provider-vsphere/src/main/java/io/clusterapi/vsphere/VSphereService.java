package io.clusterapi.vsphere;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.ipam.GlobalInClusterIPPool;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPublishing.HostDetails;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.vsphere.lifecycle.DomainOwnership;
import io.clusterapi.vsphere.lifecycle.EsxiHosts;
import io.clusterapi.vsphere.lifecycle.IdentityKeeping;
import io.clusterapi.vsphere.lifecycle.VSphereClusterController;
import io.clusterapi.vsphere.lifecycle.VSphereMachineCloning;
import io.clusterapi.vsphere.lifecycle.VSphereMachineController;
import io.clusterapi.vsphere.lifecycle.VSphereMachineTemplateController;
import io.clusterapi.vsphere.lifecycle.ZoneKeeping;
import io.clusterapi.vsphere.planning.ipam.AddressController;
import io.clusterapi.vsphere.planning.ipam.ClaimController;
import io.clusterapi.vsphere.planning.ipam.PoolController;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/** The vSphere provider as the control loop sees it. */
@Singleton
public class VSphereService
    extends ProviderService<VSphereCluster, VSphereMachine, VSphereMachineTemplate> {
  @Override
  protected String cloud() {
    return "vsphere";
  }

  @Override
  public Owner owner() {
    return Owner.provider("vsphere");
  }

  @Override
  protected InfraClusterController<VSphereCluster> clusterController() {
    return new VSphereClusterController();
  }

  @Override
  protected InfraMachineController<VSphereMachine, VSphereMachineTemplate, VSphereCluster>
      machineController() {
    return new VSphereMachineController();
  }

  @Override
  protected MachineCloning<VSphereMachine, VSphereMachineTemplate> cloning() {
    return new VSphereMachineCloning();
  }

  @Override
  protected List<Controller<?>> furtherControllers() {
    return List.of(
        new VSphereMachineTemplateController(),
        new ClaimController(),
        new AddressController(),
        new PoolController<>(InClusterIPPool.class),
        new PoolController<>(GlobalInClusterIPPool.class));
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    List<ClusterPlanner> all = new ArrayList<>(super.clusterPlanners());
    all.add(new ZoneKeeping());
    all.add(new DomainOwnership());
    all.add(new IdentityKeeping());
    return List.copyOf(all);
  }

  @Override
  protected HostDetails details(VSphereMachine machine) {
    return new HostDetails(
        InfraContract.isMachineProvisioned(machine)
            ? Marks.annotation(machine, Marks.FAILURE_DOMAIN).orElse("")
            : "",
        false,
        "",
        EsxiHosts.machineLabels(machine));
  }
}
