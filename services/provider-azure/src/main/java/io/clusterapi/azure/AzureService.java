package io.clusterapi.azure;

import io.clusterapi.azure.lifecycle.AzureClusterController;
import io.clusterapi.azure.lifecycle.AzureMachineCloning;
import io.clusterapi.azure.lifecycle.AzureMachineController;
import io.clusterapi.azure.lifecycle.AzurePoolController;
import io.clusterapi.azure.lifecycle.PoolMachineViews;
import io.clusterapi.azure.lifecycle.aks.AgentPoolController;
import io.clusterapi.azure.lifecycle.aks.AksFamily;
import io.clusterapi.azure.lifecycle.aks.AsoAdapters;
import io.clusterapi.azure.lifecycle.aks.DeprecatedAdapters;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.Owner;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedClusterTemplate;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlaneTemplate;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.model.infrastructure.azure.AzureManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureManagedClusterTemplate;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlaneTemplate;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.lifecycle.Adoption;
import io.clusterapi.provider.lifecycle.HostPlacement;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.InfraPublishing.HostDetails;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.service.ProviderService;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/** The Azure provider as the control loop sees it. */
@Singleton
public class AzureService
    extends ProviderService<AzureCluster, AzureMachine, AzureMachineTemplate> {
  private static final List<AksFamily<?, ?>> AKS =
      List.of(AsoAdapters.FAMILY, DeprecatedAdapters.FAMILY);

  @Override
  protected String cloud() {
    return "azure";
  }

  @Override
  public Owner owner() {
    return Owner.provider("azure");
  }

  @Override
  protected InfraClusterController<AzureCluster> clusterController() {
    return new AzureClusterController();
  }

  @Override
  protected InfraMachineController<AzureMachine, AzureMachineTemplate, AzureCluster>
      machineController() {
    return new AzureMachineController();
  }

  @Override
  protected List<InfraPoolController<?, ?>> poolControllers() {
    return Stream.<InfraPoolController<?, ?>>concat(
            Stream.of(new AzurePoolController()), AKS.stream().map(AksFamily::poolController))
        .toList();
  }

  @Override
  protected List<Controller<?>> furtherControllers() {
    return AKS.stream()
        .<Controller<?>>flatMap(
            family -> Stream.of(family.clusterController(), family.planeController()))
        .toList();
  }

  @Override
  protected List<Published<?>> furtherPublished() {
    return AKS.stream().flatMap(family -> family.published().stream()).toList();
  }

  /** A Machine's conditions tell when to read its power state. */
  @Override
  public Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    Map<Class<? extends SpecificRecord>, Set<String>> unread = new HashMap<>(super.unread());
    Set<String> ofMachines = new HashSet<>(unread.get(MachineObserved.class));
    ofMachines.remove("conditions");
    unread.put(MachineObserved.class, Set.copyOf(ofMachines));
    return Map.copyOf(unread);
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    List<ClusterPlanner> all = new ArrayList<>(super.clusterPlanners());
    all.add(new PoolMachineViews());
    all.add(
        new Adoption<>(
            AzureASOManagedCluster.class,
            AzureASOManagedClusterTemplate.class,
            AzureASOManagedCluster.class));
    all.add(
        new Adoption<>(
            AzureASOManagedControlPlane.class,
            AzureASOManagedControlPlaneTemplate.class,
            AzureASOManagedControlPlane.class));
    all.add(
        new Adoption<>(
            AzureManagedCluster.class,
            AzureManagedClusterTemplate.class,
            AzureManagedCluster.class));
    all.add(
        new Adoption<>(
            AzureManagedControlPlane.class,
            AzureManagedControlPlaneTemplate.class,
            AzureManagedControlPlane.class));
    return List.copyOf(all);
  }

  @Override
  protected MachineCloning<AzureMachine, AzureMachineTemplate> cloning() {
    return new AzureMachineCloning();
  }

  @Override
  protected HostDetails details(AzureMachine machine) {
    AzureMachineSpec spec = machine.getSpec();
    return new HostDetails(
        spec == null ? null : zone(machine),
        spec != null && spec.spotVMOptions != null,
        machine.getStatus() == null ? null : machine.getStatus().vmState,
        Map.of());
  }

  /** The Machine's failure domain has placed the host, also if the template names another. */
  private static String zone(AzureMachine machine) {
    String declared = machine.getSpec().failureDomain;
    boolean misplaced =
        machine.getStatus() != null
            && machine.getStatus().conditions != null
            && machine.getStatus().conditions.stream()
                .anyMatch(condition -> HostPlacement.CONDITION.equals(condition.type));
    return declared == null || misplaced
        ? declared
        : Marks.annotation(machine, Marks.FAILURE_DOMAIN)
            .filter(zone -> !zone.isEmpty())
            .orElse(declared);
  }

  /** The questions of a check, if the cluster is of AKS. */
  public Optional<Inquiry> findInquiry(CheckRequest request, ClusterSnapshot snapshot) {
    return poolControllers().stream()
        .flatMap(pools ->
            pools instanceof AgentPoolController<?, ?> aks
                ? aks.findInquiry(request, snapshot).stream()
                : Stream.empty())
        .findFirst();
  }
}
