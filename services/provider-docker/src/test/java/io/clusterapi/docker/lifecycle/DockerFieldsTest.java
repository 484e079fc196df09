package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.provider.contract.FieldsContract;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Every field of the development kinds works or is refused. */
class DockerFieldsTest extends FieldsContract {
  DockerFieldsTest() {
    super("docker");
  }

  @Override
  protected List<String> valid() {
    String object =
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"KIND",
         "metadata":{"name":"demo","namespace":"default"},"spec":{"backend":{"docker":{}}}}
        """;
    return Stream.of("DevCluster", "DevMachine", "DevMachinePool")
        .map(kind -> object.replace("KIND", kind))
        .toList();
  }

  @Override
  protected Optional<String> refusal(HasMetadata object) {
    if (object instanceof DevMachinePool) {
      return Optional.empty();
    }
    return object instanceof DevMachine machine
        ? Unsupported.in(machine.getSpec()).map(Diagnosis::message)
        : Unsupported.in(((DevCluster) object).getSpec()).map(Diagnosis::message);
  }
}
