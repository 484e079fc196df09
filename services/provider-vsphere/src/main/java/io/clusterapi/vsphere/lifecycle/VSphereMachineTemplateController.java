package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplateStatus;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.lifecycle.DeclaredCapacityController;
import java.util.Optional;

/**
 * Reports as the capacity of VSphereMachineTemplates their {@code numCPUs} and {@code memoryMiB}.
 */
public final class VSphereMachineTemplateController
    extends DeclaredCapacityController<VSphereMachineTemplate> {
  @Override
  public Class<VSphereMachineTemplate> type() {
    return VSphereMachineTemplate.class;
  }

  @Override
  protected Optional<Capacity> declared(VSphereMachineTemplate template) {
    return Optional.ofNullable(template.getSpec())
        .map(spec -> spec.template)
        .map(resource -> resource.spec)
        .filter(spec -> spec.numCPUs != null && spec.memoryMiB != null)
        .map(spec -> new Capacity(spec.numCPUs, spec.memoryMiB));
  }

  @Override
  protected void fill(VSphereMachineTemplate template, Capacity capacity) {
    template.setStatus(new VSphereMachineTemplateStatus());
    template.getStatus().capacity = capacity.resources();
  }
}
