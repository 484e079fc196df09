package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.Caller;
import io.clusterapi.e2e.compatibility.LastRelease;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.image.ImageBuild;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * The last release manages itself on real nodes. It is upgraded with downtime, restarted while a
 * user writes through the host and never retries, and rolled back from a dump of its database.
 */
@Tag("long")
@Tag("real")
@Timeout(30 * 60)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealUpgradeTest {
  private static final String SYSTEM = "capi-system";
  private static final List<String> SERVICES =
      List.of("gateway", "cluster-svc", "machine-svc", "controlplane-svc", "provider-docker");
  private static final int RESTARTS = 10;

  @TempDir static Path folder;
  private static Path release;
  private static RealCluster cluster;
  private static Shell shell;
  private static List<String> releasedImages;
  private static List<String> machines;

  @BeforeAll
  @Timeout(40 * 60)
  static void bootstrapTheRelease() throws IOException {
    release = LastRelease.build();
    shell = Shell.in(folder);
    cluster = new RealCluster("real-upgrade-");
    cluster.bootstrap(release, "--skip-scaling");
    releasedImages = listImages();
    machines = listMachines();
    new ImageBuild(
            Settings.root(),
            cluster.bootstrapFolder().images().resolve("new"),
            Clusterctl.version(),
            System.out::println)
        .run(ImageBuild.Request.ofThisMachine(SERVICES));
    cluster.runOn(
        cluster.workers().getFirst(),
        "find /opt/capi/images/new -name 'capi-*.tar' | xargs -n 1 ctr --namespace k8s.io images import --no-unpack");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      try {
        cluster.close();
      } finally {
        cluster.removeContainers();
      }
    }
  }

  @Test
  @Order(1)
  void anUpgradeIsKilledHalfwayAndRunsAgain() throws Exception {
    kubectl("exec postgres-0 -- pg_dump -U capi --create --clean capi > capi.sql");
    Process upgrade =
        shell.start(
            "exec clusterctl upgrade apply --kubeconfig " + cluster.bootstrapFolder().kubeconfig());
    try {
      cluster.until(
          "a service has its new image",
          () -> !upgrade.isAlive() || !listImages().equals(releasedImages));
      assertThat(upgrade.isAlive()).as("the upgrade still runs").isTrue();
    } finally {
      upgrade.destroyForcibly().waitFor();
    }
    assertThat(clusterctl("upgrade apply")).contains("An earlier upgrade has not finished.");
    cluster.awaitReady(1, 1);
    assertThat(listMachines()).isEqualTo(machines);
    assertThat(listImages())
        .hasSameSizeAs(SERVICES)
        .allMatch(image -> image.endsWith(Clusterctl.version()));
  }

  @Test
  @Order(2)
  void theGatewayRestartsTenTimes() throws Throwable {
    writeDuring(
        "the gateway's restarts",
        () -> {
          for (int i = 0; i < RESTARTS; i++) {
            kubectl("rollout restart deployment/gateway");
            kubectl("rollout status deployment/gateway --timeout=10m");
            awaitPods();
          }
        });
  }

  /** Kafka's name does not resolve until its Pod is ready again. */
  @Test
  @Order(3)
  void afterARestartOfTheNodeEachServiceStartsOnce() {
    cluster.restart(cluster.workers().getFirst());
    cluster.until(
        "the services run again",
        () ->
            listPods().stream()
                .allMatch(pod -> countRestarts(pod) > 0 && RealCluster.is(pod, "Ready")));
    cluster.awaitReady(1, 1);
    assertThat(listPods()).extracting(RealUpgradeTest::countRestarts).containsOnly(1);
  }

  @Test
  @Order(4)
  void theReleaseComesBackWithTheSameMachines() {
    kubectl("scale deployment --all --replicas 0");
    cluster.until("the services have stopped", () -> listPods().isEmpty());
    kubectl("exec -i postgres-0 -- psql -U capi -v ON_ERROR_STOP=1 postgres < capi.sql");
    clusterctl("upgrade rollback --data-restored");
    assertThat(listImages()).isEqualTo(releasedImages);
    shell.run(
        "'%s' restore --in-place --force --kubeconfig '%s'"
            .formatted(
                release.resolve("clusterctl/clusterctl"), cluster.bootstrapFolder().kubeconfig()));
    cluster.awaitReady(1, 1);
    assertThat(listMachines()).isEqualTo(machines);
  }

  /** Patches one object of each service in turn, until the replaced Pods are gone. */
  private static void writeDuring(String name, Executable step) throws Throwable {
    Config config = Config.fromKubeconfig(Files.readString(cluster.bootstrapFolder().kubeconfig()));
    config.setRequestRetryBackoffLimit(0);
    config.setRequestTimeout(60_000);
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory())
            .withConfig(config)
            .build()) {
      var objects =
          Map.of(
                  "Cluster",
                  RealCluster.CORE,
                  "MachineDeployment",
                  RealCluster.CORE,
                  "KubeadmControlPlane",
                  RealCluster.CONTROL_PLANE,
                  "DevCluster",
                  "infrastructure.cluster.x-k8s.io/v1beta2")
              .entrySet()
              .stream()
              .flatMap(kind ->
                  client
                      .genericKubernetesResources(kind.getValue(), kind.getKey())
                      .inNamespace(NAMESPACE)
                      .resources())
              .toList();
      AtomicInteger writes = new AtomicInteger();
      try (Caller user =
          Caller.start(() ->
              objects
                  .get(writes.incrementAndGet() % objects.size())
                  .patch(
                      PatchContext.of(PatchType.JSON_MERGE),
                      "{\"metadata\": {\"annotations\": {\"write\": \"%s\"}}}"
                          .formatted(writes)))) {
        step.execute();
        awaitPods();
        System.out.printf("%d writes during %s%n%s%n", user.calls(), name, user.failures());
        assertThat(user.calls()).isPositive();
        assertThat(user.failures()).isEmpty();
      }
    }
  }

  private static void awaitPods() {
    cluster.until("each service has one Pod", () -> listPods().size() == SERVICES.size());
  }

  private static List<ObjectNode> listPods() {
    return cluster.api().list("v1", "Pod", SYSTEM).items().stream()
        .filter(pod -> SERVICES.stream().anyMatch(RealCluster.name(pod)::startsWith))
        .toList();
  }

  private static int countRestarts(JsonNode pod) {
    return pod.at("/status/containerStatuses/0/restartCount").asInt();
  }

  private static List<String> listImages() {
    return cluster.api().list("apps/v1", "Deployment", SYSTEM).items().stream()
        .filter(deployment -> SERVICES.contains(RealCluster.name(deployment)))
        .map(deployment -> deployment.at("/spec/template/spec/containers/0/image").asText())
        .toList();
  }

  private static List<String> listMachines() {
    return cluster.machines("").stream()
        .map(machine -> machine.at("/metadata/uid").asText())
        .toList();
  }

  private static String clusterctl(String line) {
    return Commands.clusterctl(cluster.bootstrapFolder().kubeconfig(), 0, line);
  }

  private static void kubectl(String line) {
    shell.run(
        "kubectl --kubeconfig '%s' -n %s %s"
            .formatted(cluster.bootstrapFolder().kubeconfig(), SYSTEM, line));
  }
}
