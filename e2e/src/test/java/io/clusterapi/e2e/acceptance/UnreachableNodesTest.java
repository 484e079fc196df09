package io.clusterapi.e2e.acceptance;

import static io.clusterapi.e2e.acceptance.User.condition;
import static io.clusterapi.e2e.acceptance.User.names;
import static io.clusterapi.e2e.acceptance.User.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts stop in the cloud: one is replaced when its timeout ends, two of five are left alone. */
@Tag("ci")
@Simulated
class UnreachableNodesTest {
  private final Stack stack;
  private final TestCluster cluster;
  private final User user;

  UnreachableNodesTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "unreachable", "unreachable");
    this.user = new User(stack, cluster);
  }

  @AfterEach
  void nothingIsLeft() throws InterruptedException {
    cluster.deleteAndAwaitGone(cluster.builtIn(1, 0));
    assertThat(stack.ledger().live(cluster.name(), "instance")).isEmpty();
  }

  @Test
  void oneIsReplacedAndTwoOfFiveAreNot() throws IOException, InterruptedException {
    cluster.apply(1, 5).awaitReady(1, 5);
    user.create(
        "MachineHealthCheck",
        "workers",
        yaml(
            """
            spec:
              clusterName: unreachable
              selector: {matchLabels: {cluster.x-k8s.io/deployment-name: unreachable-md-0}}
              checks: {unhealthyNodeConditions: [{type: Ready, status: Unknown, timeoutSeconds: 5}]}
              remediation: {triggerIf: {unhealthyLessThanOrEqualTo: 30%}}
            """));
    List<ObjectNode> one = cluster.workerMachines().subList(0, 1);
    Instant stopped = Instant.now();
    stop(one);
    user.awaitReplaced(names(one), 1, 5);
    System.out.printf(
        "timeout 5 s: a new worker was Ready %d ms after the host stopped%n",
        Duration.between(stopped, Instant.now()).toMillis());

    List<String> before = names(cluster.machines());
    stop(cluster.workerMachines().subList(0, 2));
    cluster.await(
        "two unhealthy workers",
        () ->
            cluster.machines().stream()
                    .filter(machine ->
                        condition(machine, "HealthCheckSucceeded")
                            .path("reason")
                            .asText()
                            .equals("UnhealthyNode"))
                    .count()
                == 2);
    String tree = user.describe();
    System.out.println(tree);
    assertThat(tree.replaceAll("[\\s│]+", " "))
        .contains("Not remediated: MachineHealthCheck workers remediates only while at most 30%");
    assertThat(cluster.machines()).noneMatch(User::isDeleting);
    assertThat(names(cluster.machines())).isEqualTo(before);
  }

  private void stop(List<ObjectNode> machines) throws IOException, InterruptedException {
    new SimulatedClouds(stack)
        .stopInstances(user.the("AWSCluster").at("/spec/region").asText(), machines);
  }
}
