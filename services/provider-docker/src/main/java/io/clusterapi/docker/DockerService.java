package io.clusterapi.docker;

import io.clusterapi.docker.lifecycle.DevClusterController;
import io.clusterapi.docker.lifecycle.DevMachineCloning;
import io.clusterapi.docker.lifecycle.DevMachineController;
import io.clusterapi.docker.lifecycle.DevPoolController;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.model.infrastructure.docker.descriptor.DockerDescriptor;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.InfraPublishing.HostDetails;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.service.ProviderService;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The provider of containers as the control loop sees it. */
@Singleton
public class DockerService extends ProviderService<DevCluster, DevMachine, DevMachineTemplate> {
  private final Set<String> allowedMounts;

  @Inject
  DockerService(DockerSettingsMapping settings) {
    this(settings.allowedMounts().orElse(Set.of()));
  }

  DockerService(Set<String> allowedMounts) {
    this.allowedMounts = allowedMounts;
  }

  @Override
  protected String cloud() {
    return DockerDescriptor.NAME;
  }

  @Override
  public Owner owner() {
    return Owner.provider(DockerDescriptor.NAME);
  }

  @Override
  protected InfraClusterController<DevCluster> clusterController() {
    return new DevClusterController();
  }

  @Override
  protected InfraMachineController<DevMachine, DevMachineTemplate, DevCluster> machineController() {
    return new DevMachineController(allowedMounts);
  }

  @Override
  protected List<InfraPoolController<?, ?>> poolControllers() {
    return List.of(new DevPoolController(allowedMounts));
  }

  @Override
  protected MachineCloning<DevMachine, DevMachineTemplate> cloning() {
    return new DevMachineCloning();
  }

  @Override
  protected HostDetails details(DevMachine machine) {
    return new HostDetails(
        machine.getStatus() == null ? null : machine.getStatus().failureDomain,
        false,
        null,
        Map.of());
  }
}
