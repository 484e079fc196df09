package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import java.util.Optional;

/** Refuses unsupported fields before anything is made. */
final class Unsupported {
  private static final String IN_MEMORY =
      "spec.backend.inMemory is not supported: use spec.backend.docker";

  private Unsupported() {}

  static Optional<String> in(DevClusterSpec spec) {
    if (spec.backend.inMemory != null) {
      return Optional.of(IN_MEMORY);
    }
    var balancer = spec.backend.docker.loadBalancer;
    return balancer != null && balancer.customHAProxyConfigTemplateRef != null
        ? Optional.of(
            "spec.backend.docker.loadBalancer.customHAProxyConfigTemplateRef is not supported:"
                + " remove it")
        : Optional.empty();
  }

  static Optional<String> in(DevMachineSpec spec) {
    if (spec.backend.inMemory != null) {
      return Optional.of(IN_MEMORY);
    }
    DevMachineSpec.Docker docker = spec.backend.docker;
    if (docker.preLoadImages != null && !docker.preLoadImages.isEmpty()) {
      return Optional.of(
          "spec.backend.docker.preLoadImages is not supported: put the images into a customImage,"
              + " or let the node pull them");
    }
    return docker.bootstrapTimeout != null
        ? Optional.of(
            "spec.backend.docker.bootstrapTimeout is not supported: use nodeStartupTimeoutSeconds"
                + " of a MachineHealthCheck")
        : Optional.empty();
  }
}
