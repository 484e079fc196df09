package io.clusterapi.cluster;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.testing.HttpApiContract;
import io.clusterapi.loop.testing.Neighbours;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The service with a real broker and a real database; its neighbours are played by hand. */
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
class ClusterServiceTest extends HttpApiContract {
  private enum TestReason implements Reason {
    Test
  }

  private static final Note BECAUSE = new Note(TestReason.Test, "test");

  @Inject ResourceStore store;

  private Neighbours neighbours;
  private final String cluster = "c-" + UUID.randomUUID().toString().substring(0, 8);

  @BeforeEach
  void connect() {
    neighbours = new Neighbours();
  }

  @AfterEach
  void disconnect() {
    neighbours.close();
  }

  @Override
  protected String sample() {
    return """
    {"apiVersion":"addons.cluster.x-k8s.io/v1beta2","kind":"ClusterResourceSet",
     "spec":{"clusterSelector":{"matchLabels":{"no":"cluster"}},
      "resources":[{"kind":"ConfigMap","name":"none"}]}}
    """;
  }

  @Test
  void aTicketIsTakenOnceAndAHolderKeepsTheHundredThatExpireLast() {
    callTickets("put", "expired", -1);
    assertThat(callTickets("find", "expired", 0)).isNull();
    for (int i = 0; i <= 100; i++) {
      callTickets("put", "t" + i, 600 + i);
    }

    assertThat(callTickets("find", "t0", 0)).isNull();
    assertThat(callTickets("find", "t1", 0)).isEqualTo("of t1");
    assertThat(callTickets("take", "t1", 0)).isEqualTo("of t1");
    assertThat(callTickets("take", "t1", 0)).isNull();
    assertThat(RestAssured.post(InternalCall.PATH + "tickets").statusCode()).isEqualTo(401);
  }

  @Test
  void aTicketIsReplacedOnlyFromItsCurrentValueAndRevokedWithItsHolder() {
    String holder = cluster + "-holder";
    String id = "\"id\":\"%s-renewed\",".formatted(cluster);
    String replace = id + "\"expected\":\"a\",\"value\":\"%s\"";
    String holders = "\"holders\":[\"nobody\",\"%s\"]".formatted(holder);
    call(
        "tickets",
        "put",
        id + "\"holder\":\"%s\",\"value\":\"a\",\"seconds\":60".formatted(holder));

    assertThat(call("tickets", "replace", replace.formatted("b")).getString("value"))
        .isEqualTo("b");
    assertThat(call("tickets", "replace", replace.formatted("c")).getString("value"))
        .isEqualTo("b");
    assertThat(call("tickets", "list", holders).getList("tickets.holder")).containsExactly(holder);
    assertThat(call("tickets", "revoke", holders).getList("tickets")).hasSize(1);
    assertThat(call("tickets", "list", holders).getList("tickets")).isEmpty();
    assertThat(call("tickets", "replace", replace.formatted("d")).getString("value")).isNull();
  }

  @Test
  void aPersonIsFoundByUserNameOrByTheLatestEmailAddressInAnyCase() {
    String person = "\"user\":\"oidc:1\",\"displayName\":\"Olga\",\"email\":\"%s\"";
    callTickets("put", "no-json", 60);
    call("people", "put", person.formatted("old@example.com"));
    call("people", "put", person.formatted("new@example.com"));

    for (String text : new String[] {"oidc:1", "olga", "NEW@example.com", "old@example.com"}) {
      assertThat(call("people", "search", "\"text\":\"" + text + "\"").getList("people.user"))
          .as(text)
          .hasSize(text.startsWith("old") ? 0 : 1);
    }
  }

  private JsonPath call(String name, String action, String fields) {
    return withBody("application/json", "{\"action\":\"%s\",%s}".formatted(action, fields))
        .post(InternalCall.PATH + name)
        .then()
        .statusCode(200)
        .extract()
        .jsonPath();
  }

  private String callTickets(String action, String id, int seconds) {
    String request =
        """
        {"action":"%s","id":"%s-%s","holder":"%s","value":"of %s","seconds":%d}
        """;
    return withBody(
            "application/json", request.formatted(action, cluster, id, cluster, id, seconds))
        .post(InternalCall.PATH + "tickets")
        .then()
        .statusCode(200)
        .extract()
        .path("value");
  }

  @Test
  void aNamespaceHoldsNoMoreClustersThanItsQuotaOf2() {
    String manifest =
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"%s"},
         "spec":{"topology":{"classRef":{"name":"absent"},"version":"v1.35.3"}}}
        """;

    assertThat(
            Stream.of("a", "b", "c")
                .map(name ->
                    withBody("application/json", manifest.formatted(name))
                        .post("/apis/cluster.x-k8s.io/v1beta2/namespaces/quota/clusters")
                        .statusCode()))
        .containsExactly(201, 201, 403);
  }

  @Test
  void followsInfrastructureAndControlPlaneAndGoesInStages() throws Exception {
    // Given a Cluster
    String uid = create().uid();
    observed(now -> assertThat(now.getPhase()).isEqualTo("Provisioning"));
    // When its infrastructure is there and its control plane declared
    neighbours.publish(
        "capi.infracluster.desired.v1",
        key("AWSCluster", "aws"),
        InfraClusterDesired.newBuilder()
            .setMeta(meta("AWSCluster", "aws", "uid-aws", 5))
            .setProvider("aws")
            .build());
    neighbours.publish(
        "capi.infracluster.observed.v1",
        key("AWSCluster", "aws"),
        InfraClusterObserved.newBuilder()
            .setMeta(meta("AWSCluster", "aws", "uid-aws", 6))
            .setProvider("aws")
            .setProvisioned(true)
            .setControlPlaneEndpoint(
                Endpoint.newBuilder().setHost("lb.example.org").setPort(6443).build())
            .build());
    neighbours.publish(
        "capi.controlplane.desired.v1",
        key("KubeadmControlPlane", "kcp"),
        ControlPlaneDesired.newBuilder()
            .setMeta(meta("KubeadmControlPlane", "kcp", "uid-kcp", 5))
            .setReplicas(1)
            .setVersion("v1.35.3")
            .build());
    // Then the Cluster says so to everybody
    observed(now -> {
      assertThat(now.getInfrastructureProvisioned()).isTrue();
      assertThat(now.getControlPlaneEndpoint().getHost()).isEqualTo("lb.example.org");
      assertThat(now.getPhase()).isEqualTo("Provisioned");
    });
    // When it is deleted
    await()
        .ignoreExceptionsInstanceOf(ResourceStore.Conflict.class)
        .untilAsserted(() -> {
          store.delete(find().orElseThrow(), List.of(BECAUSE)).await().atMost(PATIENCE);
        });
    observed(now -> assertThat(now.getDeletionStage()).isEqualTo(DeletionStage.WORKERS));
    // Then each stage waits for the answer to it
    workers(uid, 10, DeletionStage.NONE, 0);
    workers(uid, 11, DeletionStage.WORKERS, 2);
    await().untilAsserted(() -> assertThat(deleting()).contains("Machine/w-0, Machine/w-1"));
    observed(now -> assertThat(now.getDeletionStage()).isEqualTo(DeletionStage.WORKERS));
    workers(uid, 12, DeletionStage.WORKERS, 0);
    observed(now -> assertThat(now.getDeletionStage()).isEqualTo(DeletionStage.CONTROL_PLANE));
    neighbours.publish("capi.controlplane.desired.v1", key("KubeadmControlPlane", "kcp"), null);
    observed(now -> assertThat(now.getDeletionStage()).isEqualTo(DeletionStage.INFRASTRUCTURE));
    neighbours.publish("capi.infracluster.observed.v1", key("AWSCluster", "aws"), null);
    neighbours.publish("capi.infracluster.desired.v1", key("AWSCluster", "aws"), null);
    // and in the end nothing is left of it
    await().untilAsserted(() -> assertThat(find()).isEmpty());
    await()
        .untilAsserted(() ->
            assertThat(neighbours.latest("capi.cluster.desired.v1", ClusterDesired.class, cluster))
                .isEmpty());
  }

  private void observed(Consumer<ClusterObserved> wanted) {
    await()
        .untilAsserted(() ->
            assertThat(
                    neighbours.latest("capi.cluster.observed.v1", ClusterObserved.class, cluster))
                .hasValueSatisfying(wanted));
  }

  private void workers(String uid, long revision, DeletionStage seen, int remaining)
      throws Exception {
    neighbours.publish(
        "capi.workers.observed.v1",
        key("Cluster", cluster),
        WorkersObserved.newBuilder()
            .setMeta(meta("Cluster", cluster, uid, revision))
            .setSeenStage(seen)
            .setWorkers(new ReplicaCounts(remaining, remaining, 0, 0, 0))
            .setRemainingWorkers(
                java.util.stream.IntStream.range(0, remaining)
                    .mapToObj(i -> "Machine/w-" + i)
                    .toList())
            .setRemainingWorkerCount(remaining)
            .build());
  }

  private String deleting() {
    return io.clusterapi.model.conditions.Conditions.message(
        Mapper.fromTree(find().orElseThrow().object(), Cluster.class).getStatus().conditions,
        "Deleting");
  }

  private Optional<StoredResource> find() {
    return store.find(Kinds.of(Cluster.class), "default", cluster).await().atMost(PATIENCE);
  }

  private StoredResource create() throws Exception {
    ObjectNode tree =
        (ObjectNode)
            Mapper.json()
                .readTree(
                    """
                    {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster",
                     "metadata":{"name":"%s","namespace":"default"},
                     "spec":{
                      "controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KubeadmControlPlane","name":"kcp"},
                      "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"aws"}}}
                    """
                        .formatted(cluster));
    return store.create(Kinds.of(Cluster.class), tree, List.of(BECAUSE)).await().atMost(PATIENCE);
  }

  private String key(String kind, String name) {
    return "default/" + cluster + "/" + kind + "/" + name;
  }

  private Meta meta(String kind, String name, String uid, long revision) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind(kind)
        .setNamespace("default")
        .setName(name)
        .setUid(uid)
        .setCluster(cluster)
        .setResourceVersion(revision)
        .setCreatedAt(Instant.EPOCH)
        .build();
  }
}
