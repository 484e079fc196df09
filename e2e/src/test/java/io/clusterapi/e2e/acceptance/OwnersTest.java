package io.clusterapi.e2e.acceptance;

import static io.clusterapi.e2e.acceptance.User.kind;
import static io.clusterapi.e2e.acceptance.User.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Owners and finalizers come back, a cluster at rest is not written, and finalizers hold a
 * deletion.
 */
@Tag("ci")
@Simulated
class OwnersTest {
  private final TestCluster cluster;
  private final User user;

  OwnersTest(Stack stack) {
    this.cluster = new TestCluster(stack, "owned", "owned");
    this.user = new User(stack, cluster);
  }

  @Test
  void theGraphOfOwnersMendsItselfAndOrdersTheDeletion() throws InterruptedException {
    cluster.apply(1, 1).awaitReady(1, 1);
    Map<String, String> owners = field("ownerReferences");
    Map<String, String> finalizers = field("finalizers");

    user.pause();
    user.everything()
        .forEach(
            object -> user.patch(object, "metadata: {ownerReferences: null, finalizers: null}"));
    user.patch(user.the("Cluster"), "spec: {paused: false}");
    Awaitility.await()
        .atMost(Settings.patience())
        .untilAsserted(() -> {
          assertThat(field("ownerReferences")).containsAllEntriesOf(owners);
          assertThat(field("finalizers")).isEqualTo(finalizers);
        });
    cluster.awaitReady(1, 1);

    resourceVersionsStay();
    eachStageWaitsForTheOneBefore();
  }

  private void resourceVersionsStay() {
    Duration quiet = Duration.ofSeconds(Settings.thorough() ? 120 : 5);
    AtomicReference<Map<String, String>> last = new AtomicReference<>(Map.of());
    Awaitility.await()
        .pollInterval(Duration.ofSeconds(1))
        .during(quiet)
        .atMost(quiet.plusSeconds(45))
        .untilAsserted(() -> {
          Map<String, String> now = field("resourceVersion");
          assertThat(now).isEqualTo(last.getAndSet(now));
        });
  }

  private void eachStageWaitsForTheOneBefore() throws InterruptedException {
    List<ObjectNode> stages =
        List.of(
            cluster.workerMachines().getFirst(),
            cluster.controlPlaneMachines().getFirst(),
            user.the("AWSCluster"));
    for (ObjectNode held : stages) {
      user.patch(
          held,
          "metadata: {finalizers: %s}"
              .formatted(held.withArray("/metadata/finalizers").add("example.org/held")));
    }
    cluster.delete();
    for (ObjectNode held : stages) {
      cluster.await(
          name(held) + " held by its last finalizer",
          () ->
              field("finalizers")
                  .get(kind(held) + "/" + name(held))
                  .equals("[\"example.org/held\"]"));
      assertThat(
              user.list("Machine", "AWSCluster").stream().filter(User::isDeleting).map(User::name))
          .containsExactly(name(held));
      user.patch(held, "metadata: {finalizers: null}");
    }
    cluster.deleteAndAwaitGone(cluster.builtIn(1, 1));
    user.list("Secret").forEach(user::delete);
  }

  /** A field of the metadata of every object. */
  private Map<String, String> field(String field) {
    Map<String, String> values = new TreeMap<>();
    user.everything()
        .forEach(object ->
            values.put(
                kind(object) + "/" + name(object), object.path("metadata").path(field).toString()));
    return values;
  }
}
