package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Replica;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Row F16: each service has three active replicas. {@code capi.fault.clusters} and {@code
 * capi.fault.rounds} set the numbers of clusters and faults: 200 and 100 in the long lane.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicasTest {
  private static final int CLUSTERS =
      Integer.getInteger("capi.fault.clusters", FaultSettings.size(5, 200));
  private static final int FAULTS = FaultSettings.rounds(5, 100);
  private static final int PARTITIONS = 6;

  /** MAAS knows no token, so it makes a second machine for a second call. */
  private static final Component MAAS = Component.provider("maas");

  /** Longer than the 6 s after which Kafka and PostgreSQL give a replica up. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

  private enum Fault {
    KILL,
    /** The others take its partitions before it is back. */
    KILL_AND_STAY_AWAY,
    /** It leaves the group and joins again, which takes three rebalances. */
    STOP,
    SHORT_PAUSE,
    LONG_PAUSE
  }

  private static Stack stack;
  private static Replicas replicas;

  @TempDir Path folder;

  @BeforeAll
  @Timeout(1_800)
  static void start() {
    stack =
        Stack.start(
            Path.of("target", "replicas-" + ProcessHandle.current().pid()),
            List.of("maas"),
            Map.of("capi.simulator.maas.machines", Integer.toString(60 + 2 * CLUSTERS)),
            options -> options.withReplicas(3).withHeapMegabytes(128 + 2 * CLUSTERS));
    replicas = new Replicas(stack.local());
    settle();
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  @Test
  @Order(1)
  @Timeout(3 * 3_600)
  void theInvariantsHoldUnderKillsPausesAndRebalances() throws Exception {
    try (Recording run = Recording.start(stack, "F16", FaultSettings.seed())) {
      List<FaultCluster> clusters = new ArrayList<>();
      for (int i = 0; i < CLUSTERS; i++) {
        clusters.add(run.cluster(i % 5 == 4 ? "maas" : "aws", i % 10 == 1 ? 3 : 1, 1));
      }
      Random random = run.random("faults");
      int whileDeleting = FAULTS / 5;
      AtomicInteger made = new AtomicInteger();
      FutureTask<Void> users =
          new FutureTask<>(() -> use(run, clusters, made, FAULTS - whileDeleting));
      new Thread(users, "users").start();
      Map<Fault, Integer> faults = new TreeMap<>();
      while (made.get() < FAULTS - whileDeleting) {
        faults.merge(disturb(run, random, made.get()), 1, Integer::sum);
        made.incrementAndGet();
      }
      superviseUntil(users, run);
      settle();
      run.converge(Duration.ofSeconds(60 + CLUSTERS), clusters.toArray(FaultCluster[]::new));
      run.awaitQuiet();
      assertThatEveryReplicaServes(run);

      FutureTask<Void> deletion = new FutureTask<>(() -> delete(clusters));
      new Thread(deletion, "users").start();
      while (made.get() < FAULTS) {
        faults.merge(disturb(run, random, made.getAndIncrement()), 1, Integer::sum);
      }
      superviseUntil(deletion, run);
      settle();
      for (FaultCluster cluster : clusters) {
        cluster.awaitGone();
      }
      System.out.printf("F16: %d clusters, faults %s%n", CLUSTERS, faults);
      assertThat(stack.events().records()).noneMatch(record -> record.topic().endsWith(".dlq"));
    }
  }

  @Test
  @Order(2)
  void aReplicaThatStoodStillBeforeACallEndsWithoutMakingIt() throws Exception {
    try (Recording run = Recording.start(stack, "F16-fenced", FaultSettings.seed())) {
      FaultCluster cluster = run.cluster("maas", 1, 0);
      Replica late = stallBeforeAllocation(run, cluster, List.of());
      replicas.awaitEnd(late);
      run.awaitQuiet(Duration.ofSeconds(3));
      settle();
      cluster.delete().awaitGone();
    }
  }

  /** The last, since it leaves the stack broken. */
  @Test
  @Order(3)
  void withoutTheFenceTheCheckerFindsTwoHostsOfOneMachine() throws Exception {
    Recording run = Recording.start(stack, "F16-unfenced", FaultSettings.seed());
    acceptEveryTerm();
    stallBeforeAllocation(run, run.cluster("maas", 1, 0), withoutFence());
    run.awaitQuiet(Duration.ofSeconds(10));

    List<Violation> violations = FaultChecker.check(run.write());

    System.out.printf("F16-unfenced: %s%n", violations);
    assertThat(violations).extracting(Violation::invariant).contains("I2");
  }

  /** The rules by which a replica trusts its locks for ever, and does not end. */
  static List<Rule> withoutFence() {
    String leadership = "io.clusterapi.loop.leadership.";
    return List.of(
        new Rule("trust", leadership + "LockLease", "isValid()", "AT ENTRY", "TRUE", "RETURN true"),
        new Rule(
            "go on",
            leadership + "Leadership",
            "superseded(String)",
            "AT ENTRY",
            "TRUE",
            "RETURN new java.lang.IllegalStateException($1)"));
  }

  /** The first replica that has looked for a host in vain stops itself before it asks for one. */
  static Rule stall(Path once, long pid) {
    return new Rule(
        "stall",
        "io.clusterapi.provider.driver.PartOperations",
        "create(PartDriver,PartTry,String,boolean)",
        "AT ENTRY\nBIND once:java.io.File = new java.io.File(\"%s\")".formatted(once),
        "$3.endsWith(\"machine\") && once.createNewFile()",
        "java.lang.Runtime.getRuntime().exec(\"kill -STOP %d\").waitFor()".formatted(pid));
  }

  /** Lets another replica make the cluster while its owner stands still, then lets that go on. */
  private Replica stallBeforeAllocation(Recording run, FaultCluster cluster, List<Rule> more)
      throws Exception {
    Path once = folder.resolve("stalled");
    Agent agent = new Agent(stack.local());
    for (Replica replica : replicas.of(MAAS)) {
      List<Rule> rules = new ArrayList<>(more);
      rules.add(stall(once, replicas.pid(replica)));
      agent.install(replicas.pid(replica), rules.toArray(Rule[]::new));
    }
    cluster.apply();
    Replicas.await("a replica that stands still", () -> Files.exists(once) && findStill() != null);
    Replica still = findStill();
    run.history().fault("pause", still.id());
    try {
      cluster.awaitReached();
    } finally {
      run.fault("resume", still.id(), () -> replicas.signal(still, "CONT"));
    }
    return still;
  }

  private static Replica findStill() throws Exception {
    for (Replica replica : replicas.of(MAAS)) {
      if (replicas.standsStill(replica)) {
        return replica;
      }
    }
    return null;
  }

  private static void acceptEveryTerm() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%d/capi"
                    .formatted(stack.local().port(Component.POSTGRES)),
                "capi",
                ManagementPki.secret(stack.local().options().state().postgresPassword()));
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create or replace function provider_maas.holds_terms(of_epoch bigint, terms bigint[])"
              + " returns boolean language sql as 'select true'");
    }
  }

  /** The kinds of faults take turns; the seed chooses the process and the moment. */
  private static Fault disturb(Recording run, Random random, int number) throws Exception {
    LockSupport.parkNanos(Duration.ofMillis(500 + random.nextInt(2_500)).toNanos());
    List<Component> services = replicas.services();
    List<Replica> candidates = replicas.of(services.get(random.nextInt(services.size())));
    Replica victim = candidates.get(random.nextInt(candidates.size()));
    Fault fault = Fault.values()[number % Fault.values().length];
    restartEnded(run);
    run.history().fault(fault.name(), victim.id());
    switch (fault) {
      case KILL, KILL_AND_STAY_AWAY, STOP -> {
        replicas.signal(victim, fault == Fault.STOP ? "TERM" : "KILL");
        replicas.awaitEnd(victim);
        LockSupport.parkNanos(fault == Fault.KILL_AND_STAY_AWAY ? LONG_PAUSE.toNanos() : 0);
      }
      case SHORT_PAUSE, LONG_PAUSE -> {
        replicas.signal(victim, "STOP");
        LockSupport.parkNanos(
            (fault == Fault.LONG_PAUSE ? LONG_PAUSE : Duration.ofSeconds(2)).toNanos());
        replicas.signal(victim, "CONT");
      }
    }
    restartEnded(run);
    return fault;
  }

  private static void restartEnded(Recording run) {
    replicas.restartEnded().forEach(replica -> run.history().fault("restarted", replica.id()));
  }

  /** Restarts ended replicas until the users are done. A starved replica ends without a fault. */
  private static void superviseUntil(FutureTask<Void> users, Recording run) throws Exception {
    await()
        .forever()
        .until(() -> {
          restartEnded(run);
          return users.isDone();
        });
    users.get();
  }

  private static Void delete(List<FaultCluster> clusters) throws Exception {
    for (FaultCluster cluster : clusters) {
      cluster.delete();
    }
    return null;
  }

  /** A replica that stood still for long ends a moment after it goes on. */
  private static void settle() {
    Replicas.await(
        "even shares and one leader in each service",
        () -> {
          replicas.restartEnded();
          return replicas.haveEvenShares(PARTITIONS);
        });
  }

  /** Clusters come and change all along, so that no fault meets a system at rest. */
  private static Void use(
      Recording run, List<FaultCluster> clusters, AtomicInteger made, int faults) throws Exception {
    Random random = run.random("users");
    int applied = 0;
    while (made.get() < faults || applied < clusters.size()) {
      if (applied < clusters.size() && applied * faults <= made.get() * clusters.size()) {
        clusters.get(applied++).apply();
      } else {
        int chosen = random.nextInt(applied);
        clusters.get(chosen).scale(chosen % 10 == 1 ? 3 : 1, 1 + random.nextInt(3));
        LockSupport.parkNanos(Duration.ofMillis(1_000 + random.nextInt(4_000)).toNanos());
      }
    }
    return null;
  }

  /** Each replica lists the Clusters, and its watch has the changes that all replicas commit. */
  private static void assertThatEveryReplicaServes(Recording run) throws Exception {
    String token =
        "Bearer " + ManagementPki.secret(stack.local().options().state().internalToken());
    String path =
        "/apis/cluster.x-k8s.io/v1beta2/namespaces/%s/clusters".formatted(run.namespace());
    List<Replica> all = replicas.of(Component.CLUSTER);
    for (Replica reader : all) {
      JsonNode list = RunFolder.JSON.readTree(replicas.get(reader, path, token));
      assertThat(list.path("items")).hasSize(CLUSTERS);
    }
    JsonNode before = RunFolder.JSON.readTree(replicas.get(all.getFirst(), path, token));
    String name = before.at("/items/0/metadata/name").asText();
    for (String tier : List.of("silver", "gold", "bronze")) {
      var patch = RunFolder.JSON.createObjectNode();
      patch.withObject("/metadata/labels").put("tier", tier);
      stack.api().patch("cluster.x-k8s.io/v1beta2", "Cluster", run.namespace(), name, patch);
    }
    String watch =
        "%s?watch=1&timeoutSeconds=2&labelSelector=tier%%3Dgold&resourceVersion=%s"
            .formatted(path, before.at("/metadata/resourceVersion").asText());
    for (Replica watcher : all) {
      List<String> types = new ArrayList<>();
      for (String line : replicas.get(watcher, watch, token).lines().toList()) {
        types.add(RunFolder.JSON.readTree(line).path("type").asText());
      }
      types.removeIf("MODIFIED"::equals);
      assertThat(types).as("the watch of " + watcher.id()).containsExactly("ADDED", "DELETED");
    }
  }
}
