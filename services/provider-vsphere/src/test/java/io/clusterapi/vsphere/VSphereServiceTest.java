package io.clusterapi.vsphere;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.testing.HttpApiContract;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomain;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.ipam.GlobalInClusterIPPool;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.IPAddressClaim;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.provider.contract.ServiceLife;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service with a real broker, a real database and a simulated vCenter. */
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(SimulatedCloud.class)
@Tag("ci")
class VSphereServiceTest extends HttpApiContract {
  private static final String CLUSTER =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"VSphereCluster",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"server":"vcenter.example.internal","identityRef":{"kind":"Secret","name":"demo"},
        "failureDomainSelector":{},
        "controlPlaneEndpoint":{"host":"127.77.0.10","port":6443}}}
      """;

  private static final String DOMAIN =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"VSphereFailureDomain",
       "metadata":{"name":"zone-%1$s"},
       "spec":{"region":{"name":"region-1","type":"Datacenter","tagCategory":"k8s-region"},
        "zone":{"name":"zone-%1$s","type":"ComputeCluster","tagCategory":"k8s-zone"},
        "topology":{"datacenter":"dc-1","computeCluster":"cluster-%2$s"}}}
      """;

  private static final String ZONE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"VSphereDeploymentZone",
       "metadata":{"name":"zone-%1$s"},
       "spec":{"server":"vcenter.example.internal","failureDomain":"zone-%1$s",
        "placementConstraint":{"resourcePool":"cluster-%2$s/Resources/zone-%1$s"}}}
      """;

  private static final String TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"VSphereMachineTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"template":"ubuntu-2404-kube-v1.35.3","folder":"workload-clusters",
        "resourcePool":"cluster-1/Resources","powerOffMode":"trySoft",
        "network":{"devices":[{"networkName":"VM Network","dhcp4":true}]}}}}}
      """;

  @Inject ResourceStore store;

  private ServiceLife life;

  @Override
  protected String sample() {
    return TEMPLATE;
  }

  @Test
  void aClusterAndItsMachineAreCreatedAndDeleted() throws Exception {
    life =
        new ServiceLife(
            store,
            "vsphere",
            VSphereCluster.class,
            VSphereMachine.class,
            VSphereMachineTemplate.class,
            "initialization/provisioned",
            "zone-b");
    for (String zone : List.of("a", "b")) {
      String number = zone.equals("a") ? "1" : "2";
      life.declare(VSphereFailureDomain.class, DOMAIN.formatted(zone, number));
      life.declare(VSphereDeploymentZone.class, ZONE.formatted(zone, number));
    }
    life.declare(VSphereCluster.class, CLUSTER);
    life.declare(VSphereMachineTemplate.class, TEMPLATE);
    life.clusterComes();
    await().until(() -> life.is(VSphereDeploymentZone.class, "zone-b", "ready"));
    life.machineComes("virtual-machine", "vsphere://.+");
    await().until(() -> finalizers("zone-b") == 1);
    assertThat(finalizers("zone-a")).isZero();
    await()
        .ignoreException(ResourceStore.Conflict.class)
        .untilAsserted(() -> life.delete(VSphereDeploymentZone.class, "zone-b"));
    life.machineGoes("virtual-machine");
    await()
        .untilAsserted(() ->
            assertThat(life.all(VSphereDeploymentZone.class))
                .extracting(StoredResource::name)
                .containsExactly("zone-a"));
    await()
        .untilAsserted(() ->
            assertThat(life.all(VSphereFailureDomain.class))
                .as("failure domains some zone still has")
                .extracting(StoredResource::name)
                .containsExactly("zone-a"));
    life.clusterGoes();
  }

  @Test
  void aPoolIsAppliedAndPatchedInItsOlderVersion() {
    String path = "/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/default/inclusterippools/old";
    String pool =
        "apiVersion: ipam.cluster.x-k8s.io/v1alpha1\nkind: InClusterIPPool\nmetadata: {name: old}\nspec: {subnet: %s}";
    for (String subnet : List.of("10.7.0.0/16", "10.8.0.0/24")) {
      withBody("application/apply-patch+yaml", pool.formatted(subnet))
          .patch(path + "?fieldManager=test")
          .then()
          .body("spec", equalTo(Map.of("subnet", subnet)));
    }
    withBody("application/merge-patch+json", "{\"spec\":{\"end\":\"10.8.0.9\"}}")
        .patch(path)
        .then()
        .statusCode(200);

    StoredResource stored = all(InClusterIPPool.class).getFirst();
    assertThat(stored.object().at("/spec/addresses").toString())
        .isEqualTo("[\"10.8.0.1-10.8.0.9\"]");
    deleteAndAwaitGone(stored);
  }

  /** Six namespaces race for a global pool that has fewer addresses than they want. */
  @Test
  void aGlobalPoolGivesNoAddressTwice() {
    long seed = Long.getLong("seed", System.nanoTime());
    Random random = new Random(seed);
    create(IpamObjects.pool(new GlobalInClusterIPPool(), "10.9.0.10-10.9.0.29"))
        .await()
        .indefinitely();
    for (int round = 0; round < 3; round++) {
      List<Uni<StoredResource>> claims = new ArrayList<>();
      for (int i = 0; i < 24; i++) {
        claims.add(
            create(
                IpamObjects.claim(
                    "team-" + random.nextInt(6), "c-" + round + "-" + i, "GlobalInClusterIPPool")));
      }
      Uni.join().all(claims).andFailFast().await().indefinitely();
      awaitTwentyAddresses(seed);
      all(IPAddressClaim.class).stream()
          .filter(_ -> random.nextBoolean())
          .forEach(this::deleteAndAwaitGone);
    }

    StoredResource taken = all(IPAddress.class).getFirst();
    ObjectNode twin = taken.object().deepCopy();
    twin.putObject("metadata").put("namespace", "another").put("name", "twin");
    assertThatThrownBy(() -> store.create(taken.kind(), twin, List.of()).await().indefinitely())
        .isInstanceOf(ResourceStore.AlreadyExists.class);

    all(IPAddressClaim.class).forEach(this::deleteAndAwaitGone);
    all(GlobalInClusterIPPool.class).forEach(this::deleteAndAwaitGone);
    assertThat(all(IPAddress.class)).isEmpty();
  }

  private void awaitTwentyAddresses(long seed) {
    await()
        .untilAsserted(() ->
            assertThat(all(IPAddress.class))
                .as("with -Dseed=%d", seed)
                .extracting(address -> address.object().at("/spec/address").asText())
                .doesNotHaveDuplicates()
                .hasSize(20));
  }

  private Uni<StoredResource> create(HasMetadata object) {
    return store.create(Kinds.of(object.getClass()), Mapper.toTree(object), List.of());
  }

  private List<StoredResource> all(Class<? extends HasMetadata> type) {
    return store
        .list(new ResourceQuery(Kinds.of(type), Optional.empty(), 0, Optional.empty()))
        .await()
        .indefinitely()
        .items();
  }

  private void deleteAndAwaitGone(StoredResource object) {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .ignoreException(ResourceStore.Conflict.class)
        .until(() -> {
          Optional<StoredResource> found =
              store.find(object.kind(), object.namespace(), object.name()).await().indefinitely();
          found.ifPresent(stored -> store.delete(stored, List.of()).await().indefinitely());
          return found.isEmpty();
        });
  }

  private int finalizers(String zone) {
    return life.all(VSphereDeploymentZone.class).stream()
        .filter(object -> object.name().equals(zone))
        .mapToInt(object -> object.object().at("/metadata/finalizers").size())
        .sum();
  }
}
