package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.testing.HttpApiContract;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.provider.contract.ServiceLife;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The service with a real broker, a real database and a simulated AWS. */
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(SimulatedCloud.class)
class AwsServiceTest extends HttpApiContract {
  private static final String CLUSTER =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSCluster",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"region":"eu-central-1","sshKeyName":"default",
        "controlPlaneLoadBalancer":{"loadBalancerType":"nlb","healthCheckProtocol":"HTTPS"}}}
      """;

  private static final String TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSMachineTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"instanceType":"m5.large","sshKeyName":"default",
        "iamInstanceProfile":"control-plane.cluster-api-provider-aws.sigs.k8s.io"}}}}
      """;

  @Inject ResourceStore store;
  @Inject ClusterRows rows;

  @Override
  protected String sample() {
    return TEMPLATE;
  }

  @Test
  void aClusterAndItsMachineAreCreatedDeclaredAgainAndDeleted() throws Exception {
    ServiceLife life =
        new ServiceLife(
            store,
            "aws",
            AWSCluster.class,
            AWSMachine.class,
            AWSMachineTemplate.class,
            "ready",
            "eu-central-1b");
    life.declare(AWSCluster.class, CLUSTER);
    life.declare(AWSMachineTemplate.class, TEMPLATE);
    life.clusterComes();
    life.machineComes("instance", "aws:///eu-central-1b/i-.+");
    life.bothAreDeclaredAgain(
        "instance", () -> assertThat(storedRemains()).containsExactlyInAnyOrder("demo", "cp-0"));
    assertThat(storedRemains()).as("after the adoption").isEmpty();
    life.machineGoes("instance");
    life.clusterGoes();

    assertThat(storedRemains()).as("after an orderly deletion").isEmpty();
  }

  /** The names of the remains that a new process would load. */
  private List<String> storedRemains() {
    return rows
        .read(new ClusterKey("default", "demo"), Set.of())
        .await()
        .atMost(PATIENCE)
        .remains()
        .stream()
        .map(left -> left.object().getMetadata().getName())
        .toList();
  }

  @Test
  void theNamesakesOfAnEksClusterAreThoseOfOtherNamespacesInRealRegions() {
    declareEks("own", "eu-west-2", "shop");
    declareEks("other", "eu-west-1", "shop");
    declareEks("mistyped", "eu-wset-1", "shop");
    declareEks("unrelated", "us-east-1", "mail");

    assertThat(new StoredNamesakes(store).findRegions("shop", "own").await().atMost(PATIENCE))
        .containsExactly("eu-west-1");
  }

  private void declareEks(String namespace, String region, String eksName) {
    AWSManagedControlPlane plane = EksFixture.controlPlane("eks", "eksClusterName: " + eksName);
    plane.getMetadata().setNamespace(namespace);
    plane.getSpec().region = region;
    store
        .create(Kinds.of(AWSManagedControlPlane.class), Mapper.toTree(plane), List.of())
        .await()
        .atMost(PATIENCE);
  }
}
