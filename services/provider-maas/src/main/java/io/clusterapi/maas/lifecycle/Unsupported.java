package io.clusterapi.maas.lifecycle;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasMachineSpec;
import io.clusterapi.model.infrastructure.maas.descriptor.MaasRefusals;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import java.util.List;
import java.util.Optional;

/** Refuses unsupported fields before anything is made. */
final class Unsupported {
  private Unsupported() {}

  static Optional<Refusal> in(MaasCluster cluster) {
    return first(MaasRefusals.ofCluster(Mapper.valueToTree(cluster.getSpec()), "spec"))
        .map(found -> new Refusal(MaasConditions.LOAD_BALANCER, "NotSupported", found));
  }

  static Optional<Diagnosis> in(MaasMachineSpec spec) {
    return first(MaasRefusals.ofMachine(Mapper.valueToTree(spec), "spec"));
  }

  private static Optional<Diagnosis> first(List<FieldError> refusals) {
    return refusals.stream().findFirst().map(Diagnosis::of);
  }
}
