package io.clusterapi.e2e.scenario;

import static io.clusterapi.e2e.scenario.OwnImages.NAMESPACE;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.scenario.OwnImages.Boot;
import io.clusterapi.e2e.stack.CheckedWorkload;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.simulation.Simulation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters in three stages on AWS and Azure live without a command, with weekly windows and monthly
 * images. One image breaks a workload. At full size, twelve clusters live for a year. The clock
 * jumps from window to window, and the ledger is the witness.
 */
@Tag("ci")
@Tag("simulated")
class PatchedYearTest {
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final int WEEKS = Settings.thorough() ? 53 : 9;
  private static final int WORKERS = Settings.thorough() ? 2 : 1;

  /** Images have the number of the month since the beginning. */
  private static final int BROKEN = Settings.thorough() ? 5 : 1;

  private static final Duration AGE = Duration.ofDays(30);
  private static final Duration SOAK = Duration.ofDays(1);
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration WINDOW = Duration.ofHours(4);
  private static final String INGRESS = "example.org/ingress:1";

  private record Stage(String name, DayOfWeek day, String dayName, List<String> clusters) {}

  private static final List<Stage> STAGES =
      List.of(
          new Stage("canary", DayOfWeek.TUESDAY, "Tue", names("canary", 2, 2)),
          new Stage("staging", DayOfWeek.THURSDAY, "Thu", names("staging", 1, 4)),
          new Stage("prod", DayOfWeek.SATURDAY, "Sat", names("prod", 1, 6)));

  private static final String POLICY =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: RolloutPolicy
      metadata: {name: fleet, namespace: default}
      spec:
        maxMachineAge: 30d
        images: {pin: true}
        stages:
        - {name: canary, clusterSelector: {matchLabels: {ring: canary}}, soak: 1d}
        - {name: staging, clusterSelector: {matchLabels: {ring: staging}}, soak: 1d, maxConcurrent: 4}
        - {name: prod, clusterSelector: {matchLabels: {ring: prod}}, maxConcurrent: 6}
      """;
  private static final String WINDOWS =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: MaintenanceWindow
      metadata: {name: %1$s, namespace: default}
      spec:
        clusterSelector: {matchLabels: {ring: %1$s}}
        timeZone: UTC
        windows: [{days: [%2$s], start: "02:00", duration: 4h}]
      """;
  private static final String CHECK =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: WorkloadCheck
      metadata: {name: ingress, namespace: default}
      spec:
        clusterSelector: {}
        correctionsAfter: 1h
        rules:
        - apiVersion: apps/v1
          kind: DaemonSet
          namespace: default
          name: ingress
          expression: object.status.numberReady >= object.status.desiredNumberScheduled
      """;
  private static final String WORKLOAD =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: ingress, namespace: default}
      spec:
        selector: {matchLabels: {app: ingress}}
        template:
          metadata: {labels: {app: ingress}}
          spec: {containers: [{name: ingress, image: "%s"}]}
      """;

  /** When each image appeared. */
  private final List<Instant> published = new ArrayList<>();

  /** What the check has said while it failed, by cluster. */
  private final Map<String, String> failures = new HashMap<>();

  private Stack stack;
  private OwnImages images;

  /** The clouds alternate. The small fleet has its later stages on different ones. */
  private static List<String> names(String stage, int small, int full) {
    int first = stage.equals("prod") ? 1 : 0;
    return IntStream.range(first, first + (Settings.thorough() ? full : small))
        .mapToObj(i -> (i % 2 == 0 ? "aws-" : "azure-") + stage + "-" + i)
        .toList();
  }

  private static List<String> allClusters() {
    return STAGES.stream().flatMap(stage -> stage.clusters.stream()).toList();
  }

  @Test
  void aBrokenImageStopsAtTheCanaryAndTheNextOneHealsIt() throws Throwable {
    try (SimulatedRun simulation = new SimulatedRun("PatchedYear", Settings.seed())) {
      simulation.inside(() -> {
        stack = Stack.start(simulation.folder(), List.of("aws", "azure"), Map.of());
        images = new OwnImages(stack);
        declare();
        Map<String, Long> declared = generations();
        LocalDate monday = LocalDate.now(ZoneOffset.UTC);
        for (int week = 0; week < WEEKS; week++) {
          for (Stage stage : STAGES) {
            visitWindow(monday.plusWeeks(week).with(stage.day));
          }
        }
        assertThat(generations()).as("the generations of the specs").isEqualTo(declared);
        judge();
        return null;
      });
    }
  }

  private void declare() throws Exception {
    publish();
    for (Stage stage : STAGES) {
      for (String name : stage.clusters) {
        // Both clouds get pools and MachineDeployments.
        boolean pool = List.of("1", "2").contains(name.substring(name.length() - 1));
        Bundle bundle = OwnImages.bundle(name, pool, WORKERS);
        bundle.objects().stream()
            .filter(object -> object.path("kind").asText().equals("Cluster"))
            .forEach(cluster -> cluster.withObject("/metadata/labels").put("ring", stage.name));
        bundle.apply(stack.api(), _ -> {});
      }
    }
    for (String name : allClusters()) {
      try (KubernetesClient client =
          WorkloadCluster.resolvingClient(cluster(name).awaitReady(1, WORKERS))) {
        client.resource(WORKLOAD.formatted(INGRESS)).create();
      }
    }
    STAGES.forEach(stage -> stack.api().apply(yaml(WINDOWS.formatted(stage.name, stage.dayName))));
    stack.api().apply(yaml(CHECK));
    stack.api().apply(yaml(POLICY));
    settle();
  }

  private void publish() throws Exception {
    images.publish(
        published.size(), published.size() == BROKEN ? Map.of("crashes", INGRESS) : Map.of());
    published.add(Instant.now());
  }

  /** An image appears on the first of each month. */
  private void visitWindow(LocalDate day) throws Exception {
    Instant opening = day.atTime(2, 0).toInstant(ZoneOffset.UTC);
    Instant month =
        Simulation.BEGINNING
            .atZone(ZoneOffset.UTC)
            .withDayOfMonth(1)
            .plusMonths(published.size())
            .toInstant();
    if (month.isBefore(opening)) {
      jumpTo(month);
      publish();
      settle();
    }
    jumpTo(opening);
    settle();
    if (Instant.now().isAfter(opening.plusSeconds(60))) {
      System.out.println("Machines were replaced from " + opening + " until " + Instant.now());
    }
  }

  private void jumpTo(Instant time) {
    Simulation.current().scheduler().jump(Duration.between(Instant.now(), time));
    stack.reconnect();
  }

  /** Lets time run until no cluster replaces Machines any more. */
  private void settle() {
    Instant end = Instant.now().plus(WINDOW);
    for (int quiet = 0; quiet < 2; ) {
      LockSupport.parkNanos(Duration.ofSeconds(20).toNanos());
      List<ObjectNode> clusters = stack.api().list(TestCluster.CORE, "Cluster", NAMESPACE).items();
      List<ObjectNode> busy = clusters.stream().filter(this::isBusy).toList();
      quiet = busy.isEmpty() ? quiet + 1 : 0;
      assertThat(Instant.now()).as(() -> "the end of the work of " + busy).isBefore(end);
    }
  }

  /** A canary whose workload is broken has stopped, although its refresh has not finished. */
  private boolean isBusy(ObjectNode cluster) {
    String name = cluster.at("/metadata/name").asText();
    String result = CheckedWorkload.result(cluster);
    Optional<MachineRefresh> refresh =
        ClusterRollout.of(OwnImages.annotations(cluster)).map(ClusterRollout::refresh);
    if (result.startsWith("False") && images.running(name).contains(BROKEN)) {
      failures.put(name, result);
      List<Boot> boots = images.boots(name);
      Instant lastBoot = boots.getLast().created();
      if (published.size() == BROKEN + 1) {
        return lastBoot.plusSeconds(180).isAfter(Instant.now());
      }
    } else if (!result.startsWith("True")) {
      return true;
    }
    return refresh
        .filter(found -> found.order() != null && found.admits(found.order().id(), Instant.now()))
        .isPresent();
  }

  private void judge() {
    List<String> canaries = STAGES.getFirst().clusters;
    assertThat(failures.keySet()).isNotEmpty().isSubsetOf(canaries);
    assertThat(failures.values()).allMatch(result -> result.contains("DaemonSet default/ingress"));
    Instant healed =
        canaries.stream()
            .flatMap(name -> images.boots(name).stream())
            .filter(boot -> boot.image() == BROKEN)
            .map(boot -> Objects.requireNonNull(boot.deleted(), "the broken image still runs"))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    assertThat(healed).isBetween(published.get(BROKEN + 1), published.get(BROKEN + 1).plus(WEEK));
    if (Settings.thorough()) {
      assertThat(allClusters())
          .as("a cluster that replaced Machines for their age alone")
          .map(name -> images.boots(name).stream().map(Boot::image).toList())
          .anyMatch(order -> order.size() > (1 + WORKERS) * Set.copyOf(order).size());
    }
    for (int index = 0; index < STAGES.size(); index++) {
      for (String name : STAGES.get(index).clusters) {
        judgeImages(name, index);
        judgeAges(name, index, healed);
        assertThat(CheckedWorkload.result(cluster(name).cluster().orElseThrow()))
            .startsWith("True");
        Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history(name));
      }
    }
  }

  private void judgeImages(String name, int index) {
    Stage stage = STAGES.get(index);
    List<Boot> boots = images.boots(name);
    List<Integer> order = boots.stream().map(Boot::image).toList();
    int due =
        (int)
            published.stream()
                .filter(time -> time.plus(WEEK.multipliedBy(2)).isBefore(Instant.now()))
                .count();
    assertThat(order)
        .as("the images of " + name)
        .isSorted()
        .containsAll(IntStream.range(0, due).filter(image -> image != BROKEN).boxed().toList());
    assertThat(images.running(name))
        .as(name)
        .hasSize(1 + WORKERS)
        .allMatch(image -> image > BROKEN);
    for (Boot boot : boots.subList(1 + WORKERS, boots.size())) {
      Instant opening =
          LocalDate.ofInstant(boot.created(), ZoneOffset.UTC)
              .with(stage.day)
              .atTime(2, 0)
              .toInstant(ZoneOffset.UTC);
      assertThat(boot.created())
          .as("%s of %s", boot, name)
          .isBetween(opening, opening.plus(WINDOW));
    }
    if (index == 0) {
      return;
    }
    assertThat(order).as("the images of " + name).doesNotContain(BROKEN);
    // The lookup is that of the cloud, so the nearest earlier stage on this cloud has to prove it.
    for (String earlier :
        STAGES.subList(0, index).stream().flatMap(one -> one.clusters.stream()).toList()) {
      if (OwnImages.cloudOf(earlier).equals(OwnImages.cloudOf(name))) {
        List<Boot> proofs = images.boots(earlier);
        assertThat(boots)
            .as("the instances of %s, after %s", name, earlier)
            .filteredOn(boot -> boot.image() > 0)
            .allMatch(boot ->
                proofs.stream()
                    .anyMatch(proof ->
                        proof.image() == boot.image()
                            && proof.created().plus(SOAK).isBefore(boot.created())));
      }
    }
  }

  /**
   * A replacement may just miss the window of each stage. One that falls due while the canary is
   * broken waits from its recovery on.
   */
  private void judgeAges(String name, int index, Instant healed) {
    Duration explained = WEEK.multipliedBy(index + 1L);
    Duration oldest = Duration.ZERO;
    List<Boot> boots = images.boots(name);
    for (Boot boot : boots) {
      Instant end = Objects.requireNonNullElse(boot.deleted(), Instant.now());
      Instant due = boot.created().plus(AGE);
      boolean delayed = due.plus(explained).isAfter(published.get(BROKEN)) && due.isBefore(healed);
      assertThat(end).as("%s of %s", boot, name).isBefore((delayed ? healed : due).plus(explained));
      Duration age = Duration.between(boot.created(), end);
      oldest = delayed || age.compareTo(oldest) < 0 ? oldest : age;
    }
    // Each month may bring one refresh for the image and one for the age, and nothing loops.
    assertThat(boots.size()).as(name).isLessThanOrEqualTo((1 + WORKERS) * 2 * published.size());
    System.out.printf(
        "%s: %d instances; apart from the delay, the oldest lived %d days%n",
        name, boots.size(), oldest.toDays());
  }

  private Map<String, Long> generations() {
    Map<String, Long> all = new HashMap<>();
    Map.of(
            "Cluster", TestCluster.CORE,
            "MachineDeployment", TestCluster.CORE,
            "KubeadmControlPlane", TestCluster.CONTROL_PLANE,
            "RolloutPolicy", OPERATIONS)
        .forEach((kind, version) ->
            stack
                .api()
                .list(version, kind, NAMESPACE)
                .items()
                .forEach(object ->
                    all.put(
                        kind + " " + object.at("/metadata/name").asText(),
                        object.at("/metadata/generation").asLong())));
    return all;
  }

  private TestCluster cluster(String name) {
    return new TestCluster(stack, NAMESPACE, name);
  }
}
