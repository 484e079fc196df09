package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplateStatus;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import java.util.Optional;

/** Fills the status of DevMachineTemplates. All have one size: that of the engine's host. */
final class DevCapacities {
  static final TemplateCapacities<DevMachineTemplate> ALL =
      new TemplateCapacities<>(
          DevMachineTemplate.class, DevCapacities::unknownSize, DevCapacities::fill);

  private DevCapacities() {}

  private static Optional<Capacity.Size> unknownSize(DevMachineTemplate template) {
    boolean filled = template.getStatus() != null && template.getStatus().capacity != null;
    return filled ? Optional.empty() : Optional.of(new Capacity.Size("host", ""));
  }

  private static void fill(DevMachineTemplate template, Capacity capacity) {
    template.setStatus(new DevMachineTemplateStatus());
    template.getStatus().capacity = capacity.resources();
  }
}
