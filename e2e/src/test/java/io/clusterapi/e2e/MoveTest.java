package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code clusterctl move} between two management planes that share the simulated clouds. One
 * cluster on AWS and one on Azure also have the pool of the manual.
 */
@Simulated
@Tag("ci")
class MoveTest {
  private static final String NAMESPACE = "moving";
  private static final int CLUSTERS = Settings.thorough() ? 20 : 4;
  private static final int KILLS = Settings.thorough() ? 30 : 2;
  private static final List<String> STEPS = List.of("Pausing", "Copying", "Starting", "Removing");
  private static final String HERE = " where namespace = '" + NAMESPACE + "'";

  private final Stack first;
  private final Random random = Settings.random("move");
  private final List<String> names = new ArrayList<>();
  private final List<Bundle> bundles = new ArrayList<>();

  /** The name of the cluster with a pool, by cloud. */
  private final Map<String, String> pooled = new TreeMap<>();

  @TempDir private Path folder;
  private Stack source;
  private Stack target;

  MoveTest(Stack first) {
    this.first = first;
  }

  @Test
  @Timeout(value = 90, unit = TimeUnit.MINUTES)
  void clustersChangeHandsAndTheCloudsSeeNothingOfIt() throws Exception {
    try (Stack second = first.secondPlane()) {
      source = first;
      target = second;
      List<JsonNode> foreign = ledger(true);
      int begin = ledger(false).size();
      moveWhileTheyAreMade();
      assertThat(
              ledger(false).stream()
                  .skip(begin)
                  .filter(MoveTest::isOurs)
                  .filter(entry -> entry.path("action").asText().equals("create"))
                  .filter(entry -> !entry.path("name").asText().isEmpty())
                  .map(entry -> entry.path("type") + " " + entry.path("name") + entry.path("tags")))
          .as("resources made")
          .isNotEmpty()
          .doesNotHaveDuplicates();
      List<JsonNode> atRest = ledgerAtRest();
      List<String> objects = objects(source);

      abortAMove();
      assertThat(objects(source)).isEqualTo(objects);
      for (int kill = 0; kill < KILLS; kill++) {
        killAMove(kill);
        assertThat(objects(source)).isEqualTo(objects);
      }
      moveThroughAnArchive();
      assertThat(objects(source)).isEqualTo(objects);
      moveOneClusterThereAndBack();
      assertThat(objects(source)).isEqualTo(objects);
      assertThat(ledgerAtRest()).as("the clouds' ledger").isEqualTo(atRest);

      scale();
      rollThePool(pooled.get("azure"));
      delete();
      assertThat(ledger(true))
          .extracting(entry -> entry.path("id"))
          .isSubsetOf(foreign.stream().map(entry -> entry.path("id")).toList());
    }
  }

  /** Commands, events and calls to the clouds are on their way. */
  private void moveWhileTheyAreMade() throws Exception {
    for (int i = 0; i < CLUSTERS; i++) {
      String cloud = Component.infrastructures().get(i % 4);
      names.add("mv-" + cloud + "-" + i);
      bundles.add(
          new Recipe(cloud, NAMESPACE, names.get(i), Recipe.KUBERNETES, 1, 1)
              .bundle(List.of(Map.of(EndpointAddresses.VARIABLE, EndpointAddresses.next()))));
      bundles.get(i).apply(source.api(), _ -> {});
      if (List.of("aws", "azure").contains(cloud) && !pooled.containsKey(cloud)) {
        addPool(cloud, names.get(i));
      }
    }
    succeeds(move());
    moved();
  }

  private void addPool(String cloud, String name) throws IOException {
    pooled.put(cloud, name);
    for (ManifestObject object :
        Manifests.read(MachinePoolTest.example(cloud, name), Limits.DEFAULT)) {
      ObjectNode tree = object.tree();
      tree.withObject("/metadata").put("namespace", NAMESPACE);
      if (tree.path("kind").asText().equals("MachinePool")) {
        tree.withObject("/spec").put("replicas", 1);
      }
      source.api().apply(tree);
    }
  }

  private void abortAMove() throws Exception {
    Process move = move();
    Commands.awaitStep(move, "Copying");
    move.destroyForcibly().waitFor();
    assertThatThrownBy(() -> cluster(names.getFirst()).scaleWorkers(5))
        .hasMessageContaining("is read-only during the move to");
    succeeds(move("--abort"));
    assertEmpty(target);
  }

  /** Kills the command, and with it a process of one side: a service, Kafka or PostgreSQL. */
  private void killAMove(int round) throws Exception {
    Instant begun = Instant.now();
    String step = STEPS.get(random.nextInt(STEPS.size()));
    int millis = random.nextInt(1500);
    LocalStack side = (round % 2 == 0 ? source : target).local();
    List<Component> victims =
        Component.simulatedStack().stream().filter(one -> one != Component.SIMULATOR).toList();
    Component victim = victims.get(random.nextInt(victims.size()));
    Process move = move();
    Commands.awaitStep(move, step);
    boolean over = move.waitFor(millis, TimeUnit.MILLISECONDS);
    side.kill(victim);
    move.destroyForcibly().waitFor();
    System.out.printf(
        "kill %d: %s of the %s, %d ms after \"%s\"%s%n",
        round + 1,
        victim.id(),
        round % 2 == 0 ? "source" : "target",
        millis,
        step,
        over ? " (the move had ended)" : "");
    side.startService(victim);
    assertThat(acts(source) && acts(target)).as("both planes act").isFalse();

    succeeds(move());

    List<Long> arrivals = commits(target, begun, "notes like '%%MovedIn%%'");
    assertThat(arrivals).isNotEmpty();
    assertThat(commits(source, begun, "change not in ('DELETED', 'RETRACTED')"))
        .as("the source's decisions, against the first arrival")
        .allMatch(at -> at < arrivals.getFirst());
    moved();
  }

  private void moveThroughAnArchive() throws Exception {
    String directory = folder.resolve("my backup").toString();
    succeeds(clusterctl(source, List.of("--to-directory", directory, "--remove-from-source")));
    succeeds(clusterctl(target, List.of("--from-directory", directory)));
    moved();
  }

  private void moveOneClusterThereAndBack() throws Exception {
    String name = names.getFirst();
    succeeds(move("--cluster", name));
    new TestCluster(target, NAMESPACE, name).awaitReady(1, workers(name, 1));
    assertThat(source.api().names(TestCluster.CORE, "Cluster", NAMESPACE))
        .containsExactlyInAnyOrderElementsOf(names.subList(1, names.size()));
    succeeds(
        clusterctl(
            target,
            List.of("--cluster", name, "--to-kubeconfig", source.local().kubeconfig().toString())));
    cluster(name).awaitReady(1, workers(name, 1));
  }

  /** This needs the keys of the clusters and what the providers remember of each part. */
  private void scale() throws InterruptedException {
    names.forEach(name -> cluster(name).scaleWorkers(2));
    for (String name : pooled.values()) {
      cluster(name).scale(TestCluster.CORE, "MachinePool", pool(name), 2);
    }
    for (String name : names) {
      cluster(name).awaitReady(1, workers(name, 2));
    }
    for (String name : pooled.values()) {
      assertThat(hostActions(name)).as("the hosts of " + name).hasSize(5).containsOnly("create");
    }
  }

  private void rollThePool(String name) throws InterruptedException {
    int before = hostActions(name).size();
    List<String> old = poolMachines(name);
    assertThat(old).hasSize(2);
    ObjectNode patch = ClassCluster.yaml("{spec: {preKubeadmCommands: [echo changed]}}");
    source.api().patch(TestCluster.BOOTSTRAP, "KubeadmConfig", NAMESPACE, pool(name), patch);
    cluster(name)
        .await(
            "only new Machines in the pool",
            () -> poolMachines(name).stream().noneMatch(old::contains));
    cluster(name).awaitReady(1, workers(name, 2));
    assertThat(hostActions(name).stream().skip(before))
        .containsExactlyInAnyOrder("create", "create", "delete", "delete");
  }

  private void delete() throws InterruptedException {
    names.forEach(name -> cluster(name).delete());
    for (String name : names) {
      cluster(name).awaitGone();
    }
    bundles.forEach(bundle -> bundle.delete(source.api(), Duration.ZERO, _ -> {}));
  }

  private void moved() throws Exception {
    assertEmpty(source);
    Stack left = source;
    source = target;
    target = left;
    for (String name : names) {
      cluster(name).awaitReady(1, workers(name, 1));
    }
  }

  private TestCluster cluster(String name) {
    return new TestCluster(source, NAMESPACE, name);
  }

  /** A cluster's workers, if its MachineDeployment and its pool each have so many replicas. */
  private int workers(String name, int replicas) {
    return pooled.containsValue(name) ? 2 * replicas : replicas;
  }

  private static String pool(String name) {
    return name + "-mp-0";
  }

  private List<String> poolMachines(String name) {
    return cluster(name).machines().stream()
        .filter(machine -> machine.at("/metadata/labels").has("cluster.x-k8s.io/pool-name"))
        .map(machine -> machine.at("/metadata/uid").asText())
        .toList();
  }

  /** Each start and end of a host of a cluster on AWS or Azure. */
  private List<String> hostActions(String name) {
    return first.ledger().history(name).stream()
        .filter(entry -> entry.isInstance() || entry.type().matches("(?i).*/virtualMachines"))
        .filter(entry -> entry.isCreate() || entry.isDelete())
        .map(CloudLedger.Entry::action)
        .toList();
  }

  private static void assertEmpty(Stack plane) throws SQLException {
    for (String table : List.of("resource", "view", "operation")) {
      assertThat(rows(plane, "select cluster from %s." + table + HERE)).as(table).isEmpty();
    }
  }

  /** Whether a service has objects of the clusters and no open move. */
  private static boolean acts(Stack plane) throws SQLException {
    return !rows(
            plane,
            "select uid from %1$s.resource"
                + HERE
                + " and not exists (select from %1$s.move where not ended)")
        .isEmpty();
  }

  /** Each object with its UID, generation, age, owners and provider ID. */
  private static List<String> objects(Stack plane) throws SQLException {
    return rows(
        plane,
        "select concat_ws(' ', kind, name, uid, m->'generation', m->'creationTimestamp',"
            + " m->'ownerReferences', object::jsonb#>'{spec,providerID}') from %s.resource,"
            + " lateral (select object::jsonb->'metadata' as m) as metadata"
            + HERE);
  }

  /** When journal entries were committed, in order. */
  private static List<Long> commits(Stack plane, Instant since, String condition)
      throws SQLException {
    return rows(
            plane,
            "select (extract(epoch from committed_at) * 1e6)::bigint from %s.journal"
                + HERE
                + " and committed_at > '"
                + since
                + "' and "
                + condition)
        .stream()
        .map(Long::valueOf)
        .toList();
  }

  private static List<String> rows(Stack plane, String query) throws SQLException {
    return StoredRows.inEachSchema(plane.local(), query).stream().sorted().toList();
  }

  private List<JsonNode> ledger(boolean live) {
    return LedgerReader.read(first.local().port(Component.SIMULATOR), live);
  }

  /** Providers remove bootstrap data a moment after a Machine is ready. */
  private List<JsonNode> ledgerAtRest() {
    Awaitility.await()
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(500))
        .during(Duration.ofSeconds(3))
        .until(() ->
            rows(source, "select id from %1$s.operation" + HERE + " and '%1$s' like 'provider%%'")
                .isEmpty());
    return ledger(false);
  }

  private static boolean isOurs(JsonNode entry) {
    return entry.toString().contains("mv-");
  }

  private Process move(String... more) throws IOException {
    return clusterctl(
        source,
        Stream.concat(
                Stream.of("--to-kubeconfig", target.local().kubeconfig().toString()),
                Stream.of(more))
            .toList());
  }

  private Process clusterctl(Stack plane, List<String> arguments) throws IOException {
    return Commands.start(
        plane.local().kubeconfig(),
        Stream.concat(Stream.of("move", "-n", NAMESPACE), arguments.stream()).toList());
  }

  private static void succeeds(Process command) throws Exception {
    String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(command.waitFor()).as(output).isZero();
  }
}
