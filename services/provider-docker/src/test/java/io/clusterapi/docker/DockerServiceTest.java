package io.clusterapi.docker;

import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.testing.HttpApiContract;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.provider.contract.ServiceLife;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service with a real broker, a real database and a simulated engine. */
@Tag("ci")
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(SimulatedEngine.class)
class DockerServiceTest extends HttpApiContract {
  private static final String CLUSTER =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"DevCluster",
       "metadata":{"name":"demo","namespace":"default"},"spec":{"backend":{"docker":{}}}}
      """;

  private static final String TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"DevMachineTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"backend":{"docker":{}}}}}}
      """;

  @Inject ResourceStore store;

  @Override
  protected String sample() {
    return TEMPLATE;
  }

  @Test
  void aClusterAndItsMachineAreCreatedAndDeleted() throws Exception {
    ServiceLife life =
        new ServiceLife(
            store,
            "docker",
            DevCluster.class,
            DevMachine.class,
            DevMachineTemplate.class,
            "initialization/provisioned",
            "fd1");
    life.declare(DevCluster.class, CLUSTER);
    life.declare(DevMachineTemplate.class, TEMPLATE);
    // A machine has one volume. Containers would count the load balancer too.
    life.comesAndGoes("volume", "docker:////cp-0-.+");
  }
}
