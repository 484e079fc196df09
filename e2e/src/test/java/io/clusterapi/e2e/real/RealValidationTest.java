package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Commands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code validate cluster} on two real nodes: sound, broken in several ways, and interrupted. */
@Tag("long")
@Tag("real")
class RealValidationTest {
  private static final String VALIDATE = "validate cluster demo";
  private static RealCluster cluster;

  @BeforeAll
  static void create() throws IOException {
    cluster = new RealCluster("real-validation-");
    cluster.quickstart();
    cluster.awaitReady(1, 1);
  }

  @AfterAll
  static void remove() {
    if (cluster != null) {
      cluster.close();
      cluster.removeContainers();
    }
  }

  @AfterEach
  void nothingRemains() {
    assertThat(sandboxes()).isEmpty();
    assertThat(cluster.workload().names("v1", "PersistentVolume", "")).isEmpty();
  }

  @Test
  void aSoundClusterPasses() throws Exception {
    Process command = start(VALIDATE + " --load-balancer");
    Commands.awaitStep(command, "Testing a load balancer");
    // The test is the load balancer's controller. kube-proxy forwards the address that it assigns.
    String assign =
        "-n %s patch service load-balancer --subresource status -p 'status: {loadBalancer: {ingress: [{ip: %s}]}}'"
            .formatted(
                sandboxes().getFirst(),
                cluster.nodes().getFirst().at("/status/addresses/0/address").asText());
    cluster.until("the Service has an address", () -> kubectl(assign).contains("patched"));

    assertThat(readRest(command))
        .contains("another read the data", "works: 11 passed, 0 failed, 0 not tested.");
    assertThat(command.waitFor()).isZero();
  }

  @Test
  void blockedTrafficBetweenNodesIsNamed() {
    assertThat(validateWhileDropping(""))
        .containsPattern("failed +pod-network")
        .contains("Traffic between Nodes is blocked", " 1 failed");
  }

  @Test
  void lostLargePacketsPointToTheMtu() {
    assertThat(validateWhileDropping("-m length --length 1300:65535"))
        .containsPattern("failed +large-packets")
        .contains("The MTU", " 1 failed");
  }

  @Test
  void aStoppedDnsIsNamed() {
    kubectl("-n kube-system scale deployment coredns --replicas 0");
    try {
      cluster.until(
          "DNS has stopped", () -> !kubectl("-n kube-system get pods").contains("coredns"));
      assertThat(cluster.clusterctl(1, VALIDATE + " --skip-volume"))
          .containsPattern("failed +dns")
          .contains("DNS is not running", " 1 failed");
    } finally {
      kubectl("-n kube-system scale deployment coredns --replicas 2");
    }
  }

  @Test
  void aMissingStorageDriverAndLoadBalancerControllerAreNamed() {
    kubectl("-n kube-system delete daemonset node-volumes --cascade=foreground");
    try {
      assertThat(cluster.clusterctl(1, VALIDATE + " --timeout 40s --load-balancer"))
          .contains(
              "clusterapi.io/node-volumes is missing",
              "No controller in the cluster provides load balancers",
              " 2 failed");
    } finally {
      kubectl("apply -f /kind/manifests/default-storage.yaml");
    }
  }

  @Test
  void anInterruptedRunCleansUpAndAKilledRunExpires() throws Exception {
    Process killed = start(VALIDATE);
    Commands.awaitStep(killed, "Testing a volume");
    killed.destroyForcibly().waitFor();
    String left = sandboxes().getFirst();
    kubectl("-n " + left + " patch job expiry -p 'spec: {activeDeadlineSeconds: 62}'");
    cluster.until(
        "its objects have expired",
        () ->
            cluster.workload().names("batch/v1", "Job", left).isEmpty()
                && kubectl("-n " + left + " get pods,services,pvc -o name").isBlank());

    Process interrupted = start(VALIDATE);
    Commands.awaitStep(interrupted, "Testing a volume");
    interrupted.toHandle().destroy();
    assertThat(readRest(interrupted))
        .containsPattern("not tested +volume +Interrupted")
        .containsPattern("passed +cleanup");
  }

  private static String validateWhileDropping(String match) {
    JsonNode worker = cluster.workers().getFirst();
    String rule = " PREROUTING -i eth0 -s 10.244.0.0/16 " + match + " -j DROP";
    cluster.runOn(worker, "iptables -t mangle -I" + rule);
    try {
      return cluster.clusterctl(1, VALIDATE + " --skip-volume");
    } finally {
      cluster.runOn(worker, "iptables -t mangle -D" + rule);
    }
  }

  private static Process start(String line) throws IOException {
    return Commands.start(cluster.adminKubeconfig(), List.of(line.split(" ")));
  }

  private static String readRest(Process command) {
    String output =
        command.inputReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining("\n"));
    System.out.println(output);
    return output;
  }

  private static String kubectl(String arguments) {
    return cluster.runOn(
        cluster.controlPlane().getFirst(),
        "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
  }

  private static List<String> sandboxes() {
    return cluster.workload().names("v1", "Namespace", "").stream()
        .filter(name -> name.startsWith("clusterctl-validate-"))
        .toList();
  }
}
