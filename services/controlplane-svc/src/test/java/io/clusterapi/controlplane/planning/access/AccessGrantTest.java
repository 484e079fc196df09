package io.clusterapi.controlplane.planning.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.PlanningTable;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.AccessGrant;
import io.clusterapi.model.operations.AccessGrantSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Orders;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccessGrantTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final PlanningTable table = cluster.table;

  @BeforeEach
  void signEverything() {
    cluster.handlers.put(
        AccessGrantController.SIGN,
        intent ->
            table.succeed(
                intent, "{\"certificate\": \"pem\", \"serialNumber\": \"2a\"}", List.of()));
  }

  @Test
  void aGrantIsSignedOnceAndGoesWithItsCertificate() {
    initialize();
    Instant end = table.now.plusSeconds(900);
    create("g", "kim");
    cluster.play();

    assertThat(progress("g").message())
        .isEqualTo(
            "User kim has the role view until "
                + end
                + ", through the certificate with serial number 2a");
    assertThat(cluster.done).containsOnlyOnce(AccessGrantController.SIGN);

    table.now = end;
    table.settle();
    assertThat(table.all(AccessGrant.class)).isEmpty();
  }

  @Test
  void aLifetimeAboveTheLimitIsRejectedAndNotCut() {
    initialize();
    create("at", "kim", 900);
    create("above", "kim", 901);
    cluster.play();

    assertThat(progress("at").isReady()).isTrue();
    assertThat(progress("above").reason()).isEqualTo("LifetimeTooLong");
    assertThat(progress("above").message()).contains("capi.access.max-lifetime", "900 seconds");
    assertThat(cluster.done).containsOnlyOnce(AccessGrantController.SIGN);
  }

  @Test
  void aGrantFromBeforeTheLimitStaysUntilItsCertificateEnds() {
    initialize();
    create("g", "kim");
    cluster.play();
    Instant end = table.now.plusSeconds(3600);
    AccessGrant old = Mapper.copy(table.all(AccessGrant.class).getFirst(), AccessGrant.class);
    old.getStatus().expiresAt = end.toString();
    table.update(old);

    table.now = end.minusSeconds(1);
    table.settle();
    assertThat(progress("g").isReady()).isTrue();
    table.now = end;
    table.settle();
    assertThat(table.all(AccessGrant.class)).isEmpty();
  }

  @Test
  void aClusterWithoutAControlPlaneRefusesAndTheRefusalGoesSoon() {
    create("g", "kim");
    cluster.stuck = true;
    table.settle();
    assertThat(progress("g").reason()).isEqualTo("ClusterNotReady");

    table.now = table.now.plusSeconds(60);
    table.settle();
    assertThat(table.all(AccessGrant.class)).isEmpty();
  }

  @Test
  void aRefusalIsFinalAndNoFinalizerKeepsIt() {
    create("g", "kim");
    AccessGrant kept = Mapper.copy(table.all(AccessGrant.class).getFirst(), AccessGrant.class);
    kept.addFinalizer("example.com/for-ever");
    table.update(kept);
    initialize();
    table.update(Mapper.copy(table.all(AccessGrant.class).getFirst(), AccessGrant.class));
    cluster.play();
    assertThat(cluster.done).doesNotContain(AccessGrantController.SIGN);

    table.now = table.now.plusSeconds(60);
    table.settle();
    assertThat(table.all(AccessGrant.class)).isEmpty();
  }

  @Test
  void aHeldGrantIsNotSigned() {
    initialize();
    create("g", "kim");
    AccessGrant held = Mapper.copy(table.all(AccessGrant.class).getFirst(), AccessGrant.class);
    held.getMetadata().setAnnotations(Map.of(Orders.HELD, "true"));
    table.update(held);
    cluster.play();

    assertThat(progress("g").reason()).isEqualTo("Held");
    assertThat(cluster.done).doesNotContain(AccessGrantController.SIGN);
  }

  @Test
  void oneUserCannotFillTheCluster() {
    initialize();
    IntStream.range(10, 31).forEach(number -> create("g" + number, "kim"));
    create("other", "lee");
    cluster.play();

    assertThat(progress("g29").isReady()).isTrue();
    assertThat(progress("g30").reason()).isEqualTo("TooManyGrants");
    assertThat(progress("other").isReady()).isTrue();
  }

  private void initialize() {
    cluster.play();
    table.views(ClusterObserved.class).forEach(state -> state.setControlPlaneInitialized(true));
  }

  private void create(String name, String user) {
    create(name, user, null);
  }

  private void create(String name, String user, Integer seconds) {
    AccessGrant grant = new AccessGrant();
    grant.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace("default")
            .addToLabels(Labels.CLUSTER, "c1")
            .build());
    grant.setSpec(new AccessGrantSpec());
    grant.getSpec().clusterName = "c1";
    grant.getSpec().user = user;
    grant.getSpec().role = "view";
    grant.getSpec().expirationSeconds = seconds;
    table.create(grant);
  }

  private Progress progress(String name) {
    return Progress.of(table.named(AccessGrant.class, name).orElseThrow().getStatus());
  }
}
