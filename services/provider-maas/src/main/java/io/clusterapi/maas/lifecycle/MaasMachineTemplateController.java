package io.clusterapi.maas.lifecycle;

import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplateStatus;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.lifecycle.DeclaredCapacityController;
import java.util.Optional;

/** Reports as the capacity of MaasMachineTemplates the least that their hosts have. */
public final class MaasMachineTemplateController
    extends DeclaredCapacityController<MaasMachineTemplate> {
  @Override
  public Class<MaasMachineTemplate> type() {
    return MaasMachineTemplate.class;
  }

  @Override
  protected Optional<Capacity> declared(MaasMachineTemplate template) {
    return Optional.ofNullable(template.getSpec())
        .map(spec -> spec.template)
        .map(resource -> resource.spec)
        .filter(spec ->
            spec.minCPU != null && spec.minCPU > 0 && spec.minMemory != null && spec.minMemory > 0)
        .map(spec -> new Capacity(spec.minCPU, spec.minMemory));
  }

  @Override
  protected void fill(MaasMachineTemplate template, Capacity capacity) {
    template.setStatus(new MaasMachineTemplateStatus());
    template.getStatus().capacity = capacity.resources();
  }
}
