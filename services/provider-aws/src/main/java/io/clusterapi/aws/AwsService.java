package io.clusterapi.aws;

import io.clusterapi.aws.lifecycle.AwsClusterController;
import io.clusterapi.aws.lifecycle.AwsMachineCloning;
import io.clusterapi.aws.lifecycle.AwsMachineController;
import io.clusterapi.aws.lifecycle.AwsPoolController;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineStatus;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.InfraPublishing;
import io.clusterapi.provider.lifecycle.InfraPublishing.HostDetails;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.service.ProviderService;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;

/** The AWS provider as the control loop sees it. */
@Singleton
public class AwsService extends ProviderService<AWSCluster, AWSMachine, AWSMachineTemplate> {
  @Override
  protected String cloud() {
    return "aws";
  }

  @Override
  public Owner owner() {
    return Owner.provider("aws");
  }

  @Override
  protected InfraClusterController<AWSCluster> clusterController() {
    return new AwsClusterController();
  }

  @Override
  protected InfraMachineController<AWSMachine, AWSMachineTemplate, AWSCluster> machineController() {
    return new AwsMachineController();
  }

  @Override
  protected MachineCloning<AWSMachine, AWSMachineTemplate> cloning() {
    return new AwsMachineCloning();
  }

  @Override
  protected HostDetails details(AWSMachine machine) {
    AWSMachineStatus status = machine.getStatus();
    return new HostDetails(
        InfraPublishing.zoneOf(machine.getSpec() == null ? null : machine.getSpec().providerID),
        status != null && Boolean.TRUE.equals(status.interruptible),
        status == null ? null : status.instanceState,
        Map.of());
  }

  @Override
  protected List<InfraPoolController<?, ?>> poolControllers() {
    return List.of(new AwsPoolController());
  }
}
