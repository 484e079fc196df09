package io.clusterapi.e2e.fault;

import static io.clusterapi.e2e.fault.FleetRepository.HOME;
import static io.clusterapi.e2e.fault.FleetRepository.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.Replica;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A fleet of one class under a RolloutPolicy: first with one process for each service, then with
 * two that are killed at random. {@code capi.fault.clusters} sets its size: 200 in the long lane.
 */
@Tag("long")
class FleetRolloutTest {
  private static final int CLUSTERS =
      Integer.getInteger("capi.fault.clusters", FaultSettings.size(6, 200));
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final String BROKEN = "rm -r /run/kubeadm";

  private final Random random = new Random(FaultSettings.seed());
  private final Instant start = Instant.now();
  private final Map<String, Object> lastApplied = new HashMap<>();
  private final Map<String, Integer> kills = new TreeMap<>();
  private FleetRepository git;
  private Replicas replicas;
  private ApiClient api;
  private RawApi http;
  private int cloud;
  private int applies;
  private Instant nextKill = Instant.MAX;

  @Test
  @Timeout(7_200)
  void goodChangesReachAllAndBadOnesOnlyTheCanaries() throws Exception {
    git = new FleetRepository(CLUSTERS);
    Options options =
        Options.onFreePorts(
                Settings.root(), Path.of("target", "rollout-" + ProcessHandle.current().pid()))
            .withInfrastructure("maas")
            .withHeapMegabytes(192 + 2 * CLUSTERS);
    Map<String, String> simulator = new HashMap<>(options.simulatorSettings());
    simulator.put("capi.simulator.maas.machines", Integer.toString(60 + 5 * CLUSTERS / 2));
    Set<Component> components = new TreeSet<>(options.components());
    components.remove(Component.provider("aws"));
    options = options.withSimulatorSettings(simulator).withComponents(components);
    try (LocalStack stack = LocalStack.start(options)) {
      connect(stack);
      createFleet();
      rollOutWithApprovals();
      breakAndRevert(git::addWorkerCommand);
      breakAndRevert(git::addControlPlaneCommand);
    }
    try (LocalStack stack = LocalStack.start(options.withReplicas(2))) {
      connect(stack);
      // The topics keep the three partitions of the first start.
      Replicas.await("even shares", () -> replicas.haveEvenShares(3));
      nextKill = Instant.now();
      breakAndRevert(git::addWorkerCommand);
      breakAndFixForward();
    }
    report("kills %s, %d unchanged applies".formatted(kills, applies));
  }

  private void connect(LocalStack stack) {
    replicas = new Replicas(stack);
    api = ApiClient.of(stack.kubeconfig());
    http = new RawApi(stack);
    cloud = stack.port(Component.SIMULATOR);
  }

  private void createFleet() {
    api.apply(ClassCluster.yaml("{apiVersion: v1, kind: Namespace, metadata: {name: tenant}}"));
    git.templates.forEach(this::apply);
    apply(git.clusterClass);
    git.clusters.forEach(this::apply);
    awaitHealthy();
  }

  private void rollOutWithApprovals() throws Exception {
    FleetLedger ledger = new FleetLedger(cloud, git.stages, hosts());
    git.setApproval(Rollouts.MANUAL);
    git.addWorkerCommand("echo good");
    // The policy is new, and comes in one apply with the edit.
    commit(git.policy, git.clusterClass);
    awaitRequestForApproval(1);
    assertThatHeldClustersRest();
    List<String> held = versionsOfLastStage();
    approve(1);
    awaitRequestForApproval(2);
    git.clusters.forEach(this::applyAgain);
    assertThat(versionsOfLastStage())
        .as("held Clusters, after a stage and an apply")
        .isEqualTo(held);
    approve(2);
    awaitAllChanged(ledger);
    git.setApproval("Automatic");
  }

  /** A write of the policy that woke the held Clusters would cost one reconciliation for each. */
  private void assertThatHeldClustersRest() throws Exception {
    AtomicLong before = new AtomicLong(-1);
    Awaitility.await("five seconds without a reconciliation")
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> before.getAndSet(reconciliations()) == before.get());
    for (String paused : List.of("true", "false", "true", "false")) {
      annotate(RolloutControls.PAUSED, paused);
      Replicas.await(
          "the pause",
          () -> Conditions.status(status().conditions, "Paused").equalsIgnoreCase(paused));
    }
    long used = reconciliations() - before.get();
    report(
        "two pauses with %d held Clusters took %d reconciliations".formatted(CLUSTERS - 2, used));
    assertThat(used).isLessThanOrEqualTo(12);
    assertThat(replicas.get(new Replica(Component.CLUSTER, 1), "/q/metrics", "none"))
        .containsPattern(
            "capi_rollout_clusters.*stage=.rest.,state=.held.* "
                + git.stages.get(2).clusters().size()
                + ".0");
  }

  private void breakAndRevert(Consumer<String> edit) {
    Map<String, String> before = hosts();
    FleetLedger ledger = breakCanaries(edit);
    git.revert();
    commit(git.clusterClass);
    awaitPolicy("the end of the revert", status -> Progress.of(status).isReady());
    awaitHealthy();
    assertThat(ledger.check(this::hosts))
        .containsExactlyElementsOf(git.stages.getFirst().clusters());
    assertThat(ledger.isBalanced()).isTrue();
    assertThat(hosts()).isEqualTo(before);
  }

  private void breakAndFixForward() {
    FleetLedger ledger = breakCanaries(git::addWorkerCommand);
    git.revert();
    git.addWorkerCommand("echo fixed");
    commit(git.clusterClass);
    awaitPolicy("cured canaries", status -> status.stages.getFirst().upToDate == 2);
    setDeadline("20m");
    awaitAllChanged(ledger);
  }

  private FleetLedger breakCanaries(Consumer<String> edit) {
    FleetLedger ledger = new FleetLedger(cloud, git.stages, hosts());
    setDeadline("20m");
    edit.accept(BROKEN);
    commit(git.clusterClass);
    awaitPolicy(
        "new hosts of the canaries",
        status -> holdsAllFrom(1, status) && ledger.check(this::hosts).size() >= 2);
    setDeadline("15s");
    awaitPolicy("the stop", status -> status.stages.getFirst().failed == 2);
    Progress stop = Progress.of(status());
    report(stop.message());
    assertThat(stop.isStalled()).isTrue();
    assertThat(stop.message()).contains("stage canary", "fleet-000", "did not finish within 15s");
    assertThat(ledger.check(this::hosts))
        .containsExactlyElementsOf(git.stages.getFirst().clusters());
    return ledger;
  }

  private void awaitAllChanged(FleetLedger ledger) {
    awaitPolicy("the end of the rollout", status -> Progress.of(status).isReady());
    awaitHealthy();
    assertThat(ledger.check(this::hosts)).hasSize(CLUSTERS);
    assertThat(ledger.isBalanced()).isTrue();
    report("most Clusters at once: " + ledger.peaks());
  }

  private void awaitRequestForApproval(int stage) {
    awaitPolicy(
        "a request for approval",
        status ->
            holdsAllFrom(stage, status)
                && status.stages.get(stage).phase.equals("AwaitingApproval"));
  }

  private boolean holdsAllFrom(int first, RolloutPolicyStatus status) {
    return IntStream.range(first, 3)
        .allMatch(i -> status.stages.get(i).held == git.stages.get(i).clusters().size());
  }

  private void awaitPolicy(String what, Predicate<RolloutPolicyStatus> fact) {
    await(
        what,
        Duration.ofSeconds(1),
        () -> {
          killIfDue();
          List.of(git.policy, git.clusterClass, pick(git.templates), pick(git.clusters))
              .forEach(this::applyAgain);
          RolloutPolicyStatus status = status();
          return status.stages != null && fact.test(status)
              ? ""
              : Progress.of(status)
                  + (status.stages == null
                      ? ""
                      : ", held " + status.stages.stream().map(stage -> stage.held).toList());
        });
  }

  private void awaitHealthy() {
    await(
        "a healthy fleet",
        Duration.ofSeconds(1 + CLUSTERS / 40),
        () -> {
          long available = countWith(list(TestCluster.CORE, "Cluster"), "Available");
          if (available < CLUSTERS) {
            return available + " Clusters are available";
          }
          List<ObjectNode> machines = list(TestCluster.CORE, "Machine");
          long good = Math.min(countWith(machines, "Ready"), countWith(machines, "UpToDate"));
          return good == machines.size() && good == 2L * CLUSTERS
              ? ""
              : "%d of %d Machines are good".formatted(good, machines.size());
        });
  }

  /**
   * Waits for as long as something changes.
   *
   * @param state empty when the goal is reached
   */
  private void await(String what, Duration interval, Callable<String> state) {
    Set<String> seen = new HashSet<>();
    String last = "";
    while (!seen.contains("")) {
      last =
          Awaitility.await(what + ", after " + last)
              .atMost(Settings.patience())
              .pollInSameThread()
              .pollInterval(interval)
              .until(state, seen::add);
      report(last.isEmpty() ? "reached " + what : "  " + last);
    }
  }

  /** At least half of the victims are replicas of the service that gives the permits. */
  private void killIfDue() throws Exception {
    if (Instant.now().isAfter(nextKill)) {
      Replica victim =
          pick(replicas.of(random.nextBoolean() ? Component.CLUSTER : pick(replicas.services())));
      replicas.signal(victim, "KILL");
      replicas.awaitEnd(victim);
      replicas.restartEnded();
      kills.merge(victim.service().id(), 1, Integer::sum);
      report("  killed " + victim.id());
      nextKill = Instant.now().plusSeconds(8L + CLUSTERS / 10 + random.nextInt(10));
    }
  }

  private void setDeadline(String deadline) {
    git.policy.withObject("/spec").put("progressDeadline", deadline);
    commit(git.policy);
  }

  private void commit(ObjectNode... manifests) {
    for (ObjectNode manifest : manifests) {
      lastApplied.remove(key(manifest));
      applyAgain(manifest);
    }
  }

  /** Server-side and without force, so a conflict fails. */
  private JsonNode apply(ObjectNode manifest) {
    String version = manifest.path("apiVersion").asText();
    String path =
        "/apis/%s/namespaces/%s/%s/%s?fieldManager=git"
            .formatted(
                version,
                manifest.at("/metadata/namespace").asText(),
                Kinds.findByApiVersion(version, manifest.path("kind").asText())
                    .orElseThrow()
                    .plural(),
                manifest.at("/metadata/name").asText());
    RawApi.Answer answer =
        call(() -> {
          RawApi.Answer got =
              http.send("PATCH", path, "application/apply-patch+yaml", manifest.toString());
          if (got.code() >= 500) {
            throw new IOException(got.text());
          }
          return got;
        });
    assertThat(answer.code()).as(answer.text()).isIn(200, 201);
    return answer.json();
  }

  /** A write would renew the manager's entry. */
  private void applyAgain(ObjectNode manifest) {
    JsonNode metadata = apply(manifest).path("metadata");
    Object state =
        List.of(
            metadata.path("generation"),
            metadata
                .path("managedFields")
                .valueStream()
                .filter(entry -> entry.path("operation").asText().equals("Apply"))
                .toList());
    Object before = lastApplied.put(key(manifest), state);
    if (before != null) {
      assertThat(state).as(key(manifest)).isEqualTo(before);
      applies++;
    }
  }

  private void approve(int index) {
    RolloutPolicyStatus.Stage stage = status().stages.get(index);
    annotate(RolloutControls.APPROVE + stage.name, stage.changeToApprove);
  }

  private void annotate(String key, String value) {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/annotations").put(key, value);
    api.patch(OPERATIONS, "RolloutPolicy", HOME, "fleet", patch);
  }

  private RolloutPolicyStatus status() {
    return Mapper.fromTree(
            call(() -> api.get(OPERATIONS, "RolloutPolicy", HOME, "fleet")).orElseThrow(),
            RolloutPolicy.class)
        .getStatus();
  }

  private Map<String, String> hosts() {
    return list("infrastructure.cluster.x-k8s.io/v1beta1", "MaasMachine").stream()
        .collect(
            Collectors.toMap(
                host -> host.at("/metadata/uid").asText(),
                host -> host.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL).asText()));
  }

  private List<String> versionsOfLastStage() {
    return list(TestCluster.CORE, "Cluster").stream()
        .filter(cluster -> cluster.at("/metadata/labels/ring").asText().equals("rest"))
        .map(cluster -> key(cluster) + cluster.at("/metadata/resourceVersion"))
        .toList();
  }

  private long reconciliations() throws Exception {
    long sum = 0;
    for (Component service : List.of(Component.CLUSTER, Component.MACHINE)) {
      sum += replicas.metric(service, "capi_reconcile_total").getSum();
    }
    assertThat(sum).isPositive();
    return sum;
  }

  private List<ObjectNode> list(String apiVersion, String kind) {
    return Stream.of(HOME, TENANT)
        .flatMap(namespace -> call(() -> api.list(apiVersion, kind, namespace)).items().stream())
        .toList();
  }

  /** Once services are killed, a request may need another try. */
  private <T> T call(Callable<T> request) {
    return Awaitility.await()
        .atMost(Settings.patience())
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsMatching(_ -> !kills.isEmpty())
        .until(request, Objects::nonNull);
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void report(String text) {
    System.out.printf(
        "fleet, %d s: %s%n", Duration.between(start, Instant.now()).toSeconds(), text);
  }

  private static long countWith(List<ObjectNode> objects, String condition) {
    return objects.stream()
        .filter(object -> Conditions.isTrue(Conditions.read(object), condition))
        .count();
  }

  private static String key(ObjectNode object) {
    return object.path("kind").asText() + " " + object.at("/metadata/name").asText();
  }
}
