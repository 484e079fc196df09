package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.order.Orders;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders that nobody wants any more do nothing, and do not pile up. */
@Tag("ci")
@Simulated
class OrdersTest {
  private final Stack stack;

  OrdersTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void aBackupDoesNotReviveACancelledDeletion(@TempDir Path folder) throws Exception {
    TestCluster cluster = new TestCluster(stack, "orders", "kept").apply(1, 0).awaitReady(1, 0);
    OperationClient orders = new OperationClient(stack.api(), "orders", "kept");
    clusterctl("delete cluster kept -n orders --after 5m");
    clusterctl("move -n orders --to-directory " + folder.resolve("backup"));
    clusterctl("delete cluster kept -n orders --cancel");
    clusterctl("move -n orders --remove-from-source --to-directory " + folder.resolve("lost"));

    assertThat(clusterctl("move --from-directory " + folder.resolve("backup")))
        .contains("DeletionRequest orders/kept-", "will be held in the target");

    ObjectNode request = orders.list("DeletionRequest").getFirst();
    Instant overdue = Instant.parse(request.at("/status/deleteAt").asText()).plusSeconds(30);
    await()
        .atMost(Duration.ofMinutes(6))
        .pollInterval(Duration.ofSeconds(10))
        .until(() -> Instant.now().isAfter(overdue));
    assertThat(orders.findCluster().orElseThrow().path("metadata").has("deletionTimestamp"))
        .isFalse();
    assertThat(OperationObjects.describe(orders.list("DeletionRequest").getFirst()))
        .startsWith("Held");

    ObjectNode release = request.objectNode();
    release.withObject("/metadata/annotations").putNull(Orders.HELD);
    stack
        .api()
        .patch(
            OperationObjects.API_VERSION,
            "DeletionRequest",
            "orders",
            request.at("/metadata/name").asText(),
            release);
    cluster.awaitGone();
  }

  @Test
  void refusedGrantsCountAtAdmissionAndGo() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    ObjectNode spec =
        Mapper.json()
            .createObjectNode()
            .put("role", "view")
            .put("publicKey", Pem.encode(generator.generateKeyPair().getPublic()));
    OperationClient grants = new OperationClient(stack.api(), "default", "missing");
    for (int number = 0; number < 50; number++) {
      grants.create("AccessGrant", "grant-" + number, spec);
    }

    assertThatThrownBy(() -> grants.create("AccessGrant", "one-more", spec))
        .hasMessageContaining("capi.quota.unsigned-grants-per-user is 50");
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(10))
        .until(() -> grants.list("AccessGrant").isEmpty());
  }

  private String clusterctl(String line) {
    return Commands.clusterctl(stack.local().kubeconfig(), 0, line);
  }
}
