package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.LostKeys;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hosted control plane keeps the key of its CA to itself. */
@Tag("ci")
@Simulated
class CertificateOnlyCaTest {
  private final Stack stack;

  CertificateOnlyCaTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void aWorkerJoinsAndLeavesNoKeyBehind() throws InterruptedException {
    TestCluster cluster = new TestCluster(stack, "default", "hosted").apply(1, 0).awaitReady(1, 0);
    ObjectNode withoutKey = JsonNodeFactory.instance.objectNode();
    withoutKey.putObject("data").putNull("tls.key");
    LostKeys.allow(stack.api(), "default", "hosted-ca");
    stack.api().patch("v1", "Secret", "default", "hosted-ca", withoutKey);
    assertThat(cluster.secret("hosted-ca", "tls.key")).isEmpty();

    cluster.scaleWorkers(1);
    cluster.await(
        "a worker with a Node",
        () -> cluster.workerMachines().stream().anyMatch(one -> one.path("status").has("nodeRef")));
    assertThat(countTokenKeys()).isEqualTo(1);

    cluster.scaleWorkers(0);
    cluster.await("no worker and no key", () -> countTokenKeys() == 0);
  }

  private long countTokenKeys() {
    return stack.api().list("v1", "Secret", "default").items().stream()
        .filter(secret -> secret.at("/metadata/name").asText().contains("-token-key"))
        .count();
  }
}
