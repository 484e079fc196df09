package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import io.clusterapi.model.infrastructure.docker.descriptor.DevRefusals;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;

/** Refuses unsupported fields before anything is made. */
final class Unsupported {
  private Unsupported() {}

  static Optional<Diagnosis> in(DevClusterSpec spec) {
    return first(DevRefusals.ofCluster(Mapper.valueToTree(spec), "spec"));
  }

  static Optional<Diagnosis> in(DevMachineSpec spec) {
    return first(DevRefusals.ofMachine(Mapper.valueToTree(spec), "spec"))
        .or(() ->
            Optional.ofNullable(spec.backend.docker.preLoadImages)
                .filter(images -> !images.isEmpty())
                .map(_ -> Diagnosis.of("spec" + DevRefusals.PRELOADING)));
  }

  private static Optional<Diagnosis> first(List<FieldError> refusals) {
    return refusals.stream().findFirst().map(Diagnosis::of);
  }
}
