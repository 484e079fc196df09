package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.provider.lifecycle.MachineCloning;

/** Makes DevMachines from DevMachineTemplates. */
public final class DevMachineCloning implements MachineCloning<DevMachine, DevMachineTemplate> {
  @Override
  public Class<DevMachine> machineType() {
    return DevMachine.class;
  }

  @Override
  public Class<DevMachineTemplate> templateType() {
    return DevMachineTemplate.class;
  }

  @Override
  public DevMachine empty() {
    return new DevMachine();
  }

  @Override
  public boolean complete(DevMachine machine) {
    return machine.getSpec() != null && machine.getSpec().backend != null;
  }

  @Override
  public void fill(DevMachine machine, DevMachineTemplate template) {
    machine.setSpec(
        Mapper.value(Mapper.valueToTree(template.getSpec().template.spec), DevMachineSpec.class));
    MachineCloning.copyMetadata(template.getSpec().template.metadata, machine);
  }
}
