package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.ProgramFiles;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.Kinds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * An installation with two Pods of each service rolls to the {@link NextBuild} and back, while
 * users read, write, watch and make clusters. The long lane then rolls all Deployments at once, as
 * {@code kubectl apply -k} does. The Pods' logs stay in {@code target/rolling-*}.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class RollingUpgradeTest {

  private static final int CLUSTERS =
      Integer.getInteger("capi.e2e.clusters", Settings.thorough() ? 50 : 5);
  private static final String SYSTEM = "--namespace=capi-system";
  private static final String CORE = "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/";
  private static final String WORKERS = CORE + "machinedeployments/c0-md-0";
  private static final String SET_NOTE = "{\"spec\":{\"note\":\"keep me\"}}";
  private static final String NOTE =
      """
      {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineNote",
       "metadata": {"name": "kept", "labels": {"cluster.x-k8s.io/cluster-name": "c0"}},
       "spec": {"drain": {"behavior": "Skip"}}}
      """;

  /** The objects that users keep changing: one of each service. */
  private static final List<String> BUSY =
      List.of(
          CORE + "clusters/c0",
          WORKERS,
          "/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/default/kubeadmcontrolplanes/c0-control-plane",
          "/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/default/awsclusters/c0");

  private final AtomicInteger made = new AtomicInteger();
  private final AtomicInteger allowed = new AtomicInteger();
  private final AtomicInteger turn = new AtomicInteger();
  private Optional<Path> pods = Optional.empty();
  private Path folder;
  private NextBuild next;
  private SimulatedHost host;
  private Kubectl kubectl;
  private Traffic traffic;

  @Test
  void noRequestFailsAndNothingIsLostOnTheWayUpAndBack() throws Exception {
    folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "rolling-");
    next = NextBuild.make(folder.resolve("next"));
    try (SimulatedHost started = SimulatedHost.start(folder, next::addImages);
        Traffic users = new Traffic(started.kubeconfig())) {
      host = started;
      traffic = users;
      traffic.repeat(Duration.ofSeconds(2), this::keepLogs);
      install();
      startUsers();

      rollUp();
      useTheNewLevel();
      rollBack();
      if (Settings.thorough()) {
        rollAllAtOnce();
      }

      await().atMost(OverlayTest.patience()).until(() -> made.get() == CLUSTERS);
      awaitAvailable(CLUSTERS);
      long learned = countInLogs("learned the schema");
      System.out.printf(
          "%d clusters, %d requests, %d failed, %d watches ended cleanly, %d schemas learned%n",
          CLUSTERS, traffic.requests(), traffic.failures().size(), traffic.endedWatches(), learned);
      assertThat(traffic.failures()).isEmpty();
      assertThat(traffic.endedWatches()).isPositive();
      assertThat(learned).isPositive();
      assertThat(countInLogs("cannot be read") + countInLogs("is left out")).isZero();
      assertThat(findDeadLetterFiles()).isNotEmpty().allMatch(file -> file.toFile().length() == 0);
      assertThat(host.live().findValuesAsText("type"))
          .as("one instance for each Machine")
          .filteredOn("instance"::equals)
          .hasSize(2 * CLUSTERS + 1);
    }
  }

  private void install() throws Exception {
    kubectl = Kubectl.orSkip(folder, host.kubeconfig());
    OverlayTest.pointToTheSimulatedClouds(kubectl);
    OverlayTest.clusterctl(
        host,
        0,
        "init --infrastructure aws --replicas 2 --wait-providers --set capi.provider.rate-limits=false"
            + " --set capi.aws.endpoint=http://clouds:"
            + host.cloudPort());
    makeCluster();
    awaitAvailable(1);
  }

  private void startUsers() {
    traffic.repeat(Duration.ofMillis(100), () -> traffic.watch(CORE + "machinedeployments"));
    traffic.repeat(
        Duration.ofMillis(200),
        () -> {
          int number = turn.incrementAndGet();
          String object = BUSY.get(number % BUSY.size());
          String value = Integer.toString(number);
          if (!traffic
                  .patch(object, "{\"metadata\":{\"annotations\":{\"turn\":\"" + value + "\"}}}")
                  .isMissingNode()
              && !traffic
                  .get(object)
                  .at("/metadata/annotations/turn")
                  .asText(value)
                  .equals(value)) {
            throw new IllegalStateException(object + " lost the write " + value);
          }
        });
    // Half of the clusters take about as long as one roll.
    traffic.repeat(
        Duration.ofSeconds(200).dividedBy(CLUSTERS),
        () -> {
          if (made.get() < allowed.get()) {
            makeCluster();
          }
        });
  }

  private void rollUp() throws Exception {
    allowed.set((CLUSTERS + 1) / 2);
    assertThat(
            runNextClusterctl(
                0, "upgrade apply --keep-feature-level --image-repository " + NextBuild.REPOSITORY))
        .contains("V900 notes", "Event schemas: newer", "Pod by Pod");
    assertThat(listImages()).hasSize(10).allMatch(image -> image.startsWith("next/"));
    kubectl.file("note.json", NOTE);
    // kubectl keeps the list of kinds on disk.
    kubectl.ok("api-resources");
    String refusal = "run: clusterctl upgrade level " + NextBuild.LEVEL;
    assertThat(kubectl.refused("create", "--validate=false", "-f", "note.json"))
        .contains("the kind MachineNote needs feature level", refusal);
    assertThat(kubectl.refused("patch", "md", "c0-md-0", "--type=merge", "-p", SET_NOTE))
        .contains("the field spec.note needs feature level", refusal);
  }

  private void useTheNewLevel() throws Exception {
    assertThat(runNextClusterctl(0, "upgrade apply"))
        .contains("The feature level is " + NextBuild.LEVEL);
    traffic.patch(WORKERS, SET_NOTE);
    traffic.send("POST", CORE + "machinenotes", "application/json", NOTE);
  }

  private void rollBack() throws Exception {
    assertThat(runNextClusterctl(1, "upgrade rollback").replace('\n', ' '))
        .contains("MachineDeployment default/c0-md-0 uses", "MachineNote default/kept uses");
    allowed.set(CLUSTERS);
    runNextClusterctl(0, "upgrade rollback --force");
    assertThat(listImages()).hasSize(10).allMatch(image -> image.startsWith("clusterapi/"));

    // The older API server and the older planner both write the object.
    traffic.patch(WORKERS, "{\"spec\":{\"replicas\":2}}");
    awaitAnswer(WORKERS, workers -> workers.at("/status/availableReplicas").asInt() == 2);
    assertThat(traffic.get(WORKERS).at("/spec/note").asText()).isEqualTo("keep me");
  }

  private void rollAllAtOnce() throws Exception {
    for (String image : listImages().stream().distinct().toList()) {
      String service = image.replaceAll(".*/capi-|:.*", "");
      kubectl.ok(
          "set",
          "image",
          SYSTEM,
          "deployment/" + service,
          "service=" + NextBuild.REPOSITORY + "/" + image);
    }
    assertThat(runNextClusterctl(1, "upgrade level " + NextBuild.LEVEL)).contains("level");
    OverlayTest.awaitRollout(kubectl);
    await().atMost(OverlayTest.patience()).until(() -> listImages().size() == 10);
    runNextClusterctl(0, "upgrade level " + NextBuild.LEVEL);
    assertThat(traffic.get(WORKERS).at("/spec/note").asText()).isEqualTo("keep me");
    assertThat(traffic.get(CORE + "machinenotes/kept").at("/spec/drain/behavior").asText())
        .isEqualTo("Skip");
  }

  private void makeCluster() {
    String name = "c" + made.get();
    for (ObjectNode object :
        new Recipe("aws", "default", name, Recipe.KUBERNETES, 1, 1).bundle(List.of()).objects()) {
      String version = object.path("apiVersion").asText();
      String plural =
          Kinds.findByApiVersion(version, object.path("kind").asText()).orElseThrow().plural();
      traffic.send(
          "POST",
          "/%s/%s/namespaces/default/%s"
              .formatted(version.contains("/") ? "apis" : "api", version, plural),
          "application/json",
          object.toString());
    }
    made.incrementAndGet();
  }

  private void awaitAvailable(int clusters) {
    awaitAnswer(
        CORE + "clusters",
        list ->
            list.path("items").valueStream().filter(RollingUpgradeTest::isComplete).count()
                == clusters);
  }

  private static boolean isComplete(JsonNode cluster) {
    return cluster.at("/status/workers/availableReplicas").asInt() > 0
        && cluster
            .at("/status/conditions")
            .valueStream()
            .anyMatch(
                condition ->
                    condition.path("type").asText().equals("Available")
                        && condition.path("status").asText().equals("True"));
  }

  private void awaitAnswer(String path, Predicate<JsonNode> fact) {
    await(path)
        .pollInterval(Duration.ofSeconds(1))
        .atMost(OverlayTest.patience())
        .until(() -> fact.test(traffic.get(path)));
  }

  private List<String> listImages() throws Exception {
    return List.of(
        kubectl
            .ok(
                "get",
                "pods",
                SYSTEM,
                "--selector=app.kubernetes.io/component=service",
                "--output=jsonpath={.items[*].spec.containers[*].image}")
            .split(" "));
  }

  private String runNextClusterctl(int exitCode, String line) throws Exception {
    List<String> command =
        new ArrayList<>(List.of(JavaCommand.program(), "-XX:TieredStopAtLevel=1", "-jar"));
    command.add(next.wrap(ProgramFiles.clusterctl(Settings.root())).toString());
    command.addAll(List.of(line.split(" ")));
    command.add("--kubeconfig=" + host.kubeconfig());
    command.add("--wait-provider-timeout=" + OverlayTest.patience().toSeconds());
    System.out.printf("%s $ clusterctl %s%n", Instant.now(), line);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      System.out.print(output);
      assertThat(process.waitFor()).as("%s", output).isEqualTo(exitCode);
      return output;
    } finally {
      process.destroy();
    }
  }

  /** A Pod's folder goes with the Pod. A second name keeps its log. */
  private void keepLogs() {
    try {
      Path logs = Files.createDirectories(folder.resolve("logs"));
      if (pods.isEmpty()) {
        pods = findFiles(file -> file.endsWith("/pods")).stream().findFirst();
      }
      if (pods.isPresent()) {
        try (Stream<Path> files = Files.walk(pods.get(), 3)) {
          for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
            Path kept = logs.resolve(pods.get().relativize(log).toString().replace('/', '-'));
            if (!Files.exists(kept)) {
              Files.createLink(kept, log);
            }
          }
        }
      }
    } catch (IOException | UncheckedIOException podIsGone) {
      // The next turn sees the other Pods.
    }
  }

  private long countInLogs(String text) throws IOException {
    long count = 0;
    try (Stream<Path> logs = Files.list(folder.resolve("logs"))) {
      for (Path log : logs.toList()) {
        count += Files.readString(log).lines().filter(line -> line.contains(text)).count();
      }
    }
    return count;
  }

  /** The broker's files of all dead letters. */
  private List<Path> findDeadLetterFiles() throws IOException {
    return findFiles(file -> file.matches(".*\\.dlq-\\d+/\\d+\\.log"));
  }

  private List<Path> findFiles(Predicate<String> wanted) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("simulator"))) {
      return files.filter(file -> wanted.test(file.toString())).toList();
    }
  }
}
