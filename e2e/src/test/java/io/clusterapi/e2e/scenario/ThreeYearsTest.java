package io.clusterapi.e2e.scenario;

import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.simulation.Simulation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster of the unchanged built-in template lives for three years, with a snapshot schedule and
 * a window. The clock jumps from window to window, and in some weeks it also stops on Wednesday.
 * The management plane then runs on into its twelfth year.
 */
@Tag("ci")
@Tag("simulated")
class ThreeYearsTest {
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final String NAMESPACE = "default";
  private static final String NAME = "elder";
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final int WEEKS = 3 * 52 + 1;
  private static final int WEEKS_KEPT = 4;
  private static final Duration RENEWED_BEFORE = Duration.ofDays(7);
  private static final Duration WARNED_BEFORE = Duration.ofDays(30);
  private static final List<String> TABLES =
      List.of(
          "resource",
          "view",
          "journal",
          "journal_previous",
          "operation",
          "inbox",
          "ticket",
          "gone_owner",
          "remains",
          "history_entry",
          "history_extent");

  /** One quiet cluster would take decades to fill the usual journal in memory. */
  private static final Map<String, String> SMALL_JOURNAL =
      Map.of("capi.journal.kept-in-memory", "10");

  private static final String SAFEGUARDS =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: keys, namespace: default}
      stringData: {keys: "%s"}
      ---
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: SnapshotStore
      metadata: {name: main, namespace: default}
      spec:
        folder: {name: nightly}
        encryption: {secretName: keys}
      ---
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: EtcdSnapshotSchedule
      metadata: {name: daily, namespace: default}
      spec:
        clusterSelector: {matchLabels: {tier: prod}}
        storeName: main
        every: 24h
        keep: {last: 1, hourly: 0, daily: 0, weekly: %d}
      ---
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: MaintenanceWindow
      metadata: {name: weekends, namespace: default}
      spec:
        clusterSelector: {matchLabels: {tier: prod}}
        timeZone: Europe/Berlin
        windows: [{days: [Sat], start: "02:00", duration: 4h}]
      """;

  /** The newest snapshot of each week, by the week's Monday. */
  private final TreeMap<LocalDate, String> newestOfWeek = new TreeMap<>();

  private final Set<String> controlPlaneMachines = new HashSet<>();
  private final Set<String> kubeconfigs = new HashSet<>();
  private final List<Map<String, Long>> sizes = new ArrayList<>();
  private final Set<String> warnedMachines = new HashSet<>();
  private Stack stack;

  @Test
  void itsCertificatesAreRenewedItsSnapshotsExpireAndNothingGrows() throws Throwable {
    try (SimulatedRun simulation = new SimulatedRun("ThreeYears", Settings.seed())) {
      simulation.inside(() -> {
        stack =
            Stack.start(
                simulation.folder(),
                List.of("aws"),
                Map.of(),
                options -> options.withServiceSettings(SMALL_JOURNAL));
        declare();
        for (int week = 0; week < WEEKS; week++) {
          live(week);
        }
        judge();
        outliveTheFirstCa();
        return null;
      });
    }
  }

  private void declare() throws IOException, InterruptedException {
    cluster().apply(1, 1).awaitReady(1, 1);
    // The simulator would pad each of the many snapshots with megabytes of noise.
    new SimulatedClouds(stack).fillEtcd(NAME, Map.of("live", 1));
    patch(CORE, "Cluster", NAME, object("/metadata/labels", "tier", "prod"));
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    Bundle.read(SAFEGUARDS.formatted(key, WEEKS_KEPT), _ -> Optional.empty())
        .apply(stack.api(), _ -> {});
    awaitSnapshotSince(Simulation.BEGINNING);
  }

  private void live(int week) throws Exception {
    if (week % 26 == 0) {
      awaitRenewalOfThePlane();
    }
    if (week % 13 == 6) {
      stopOn(DayOfWeek.WEDNESDAY);
      String zone = week % 26 == 6 ? "eu-central-1b" : "eu-central-1a";
      replaceTheWorkerInTheNextWindow(zone);
    } else {
      stopOn(DayOfWeek.SATURDAY);
    }
    checkCertificates(week);
    if (week % 52 == 26) {
      sizes.add(measure());
    }
  }

  private void stopOn(DayOfWeek day) throws Exception {
    ZonedDateTime stop =
        ZonedDateTime.now(BERLIN).with(TemporalAdjusters.next(day)).withHour(3).withMinute(0);
    Simulation.current().scheduler().jump(Duration.between(Instant.now(), stop.toInstant()));
    awaitSnapshotSince(stop.toInstant());
  }

  /** Waits for the new snapshot, and for the retention to leave exactly the promised ones. */
  private void awaitSnapshotSince(Instant time) throws InterruptedException {
    await("a snapshot since " + time, () -> newestReadySince(time).isPresent());
    LocalDate monday = LocalDate.now(ZoneOffset.UTC).with(DayOfWeek.MONDAY);
    newestOfWeek.put(monday, newestReadySince(time).orElseThrow());
    Set<String> promised =
        Set.copyOf(newestOfWeek.descendingMap().values().stream().limit(WEEKS_KEPT).toList());
    await(
        "only the snapshots " + promised,
        () ->
            Set.copyOf(stack.api().names(OPERATIONS, "EtcdSnapshot", NAMESPACE)).equals(promised));
  }

  private Optional<String> newestReadySince(Instant time) {
    return stack.api().list(OPERATIONS, "EtcdSnapshot", NAMESPACE, "").items().stream()
        .filter(snapshot ->
            !instant(snapshot.at("/metadata/creationTimestamp")).plusSeconds(1).isBefore(time))
        .filter(ThreeYearsTest::isReady)
        .map(ThreeYearsTest::name)
        .findFirst();
  }

  private void replaceTheWorkerInTheNextWindow(String zone) throws Exception {
    List<String> before = cluster().workerMachines().stream().map(ThreeYearsTest::name).toList();
    patch(
        CORE,
        "MachineDeployment",
        NAME + "-md-0",
        object("/spec/template/spec", "failureDomain", zone));
    LockSupport.parkNanos(Duration.ofSeconds(30).toNanos());
    assertThat(cluster().workerMachines())
        .as("the workers before the window")
        .map(ThreeYearsTest::name)
        .isEqualTo(before);

    stopOn(DayOfWeek.SATURDAY);
    await(
        "only a worker in " + zone,
        () ->
            cluster().workerMachines().stream()
                .map(machine -> machine.at("/spec/failureDomain").asText())
                .toList()
                .equals(List.of(zone)));
  }

  private void checkCertificates(int week) throws InterruptedException {
    Instant limit = Instant.now().plus(RENEWED_BEFORE);
    await(
        "one control-plane Machine whose certificates outlast " + limit,
        () -> {
          List<ObjectNode> machines = cluster().controlPlaneMachines();
          JsonNode end = machines.getFirst().at("/status/certificatesExpiryDate");
          return machines.size() == 1 && end.isTextual() && instant(end).isAfter(limit);
        });
    cluster().awaitReady(1, 1);
    checkWarning(cluster().controlPlaneMachines().getFirst());
    boolean replaced = controlPlaneMachines.add(name(cluster().controlPlaneMachines().getFirst()));
    boolean renewed = kubeconfigs.add(cluster().kubeconfig());
    if (replaced || renewed || week % 13 == 0) {
      try (KubernetesClient client = WorkloadCluster.client(cluster())) {
        assertThat(client.nodes().list().getItems()).as("Nodes in week " + week).hasSize(2);
      }
    }
  }

  private void checkWarning(JsonNode machine) throws InterruptedException {
    Instant expiry = instant(machine.at("/status/certificatesExpiryDate"));
    boolean near = Instant.now().plus(WARNED_BEFORE).isAfter(expiry);
    await(
        near ? "a warning" : "no warning",
        () ->
            near
                == stack
                    .api()
                    .get(CONTROL_PLANE, "KubeadmControlPlane", NAMESPACE, NAME + "-control-plane")
                    .orElseThrow()
                    .findValuesAsText("reason")
                    .contains("CertificatesExpireSoon"));
    if (near && warnedMachines.add(name(machine))) {
      assertThat(describe()).contains("CertificatesExpireSoon");
    }
  }

  private String describe() {
    return Commands.clusterctlAnyCode(stack.local().kubeconfig(), "describe cluster " + NAME);
  }

  /** No process restarts. The first jump skips the cluster's renewal, so the cluster expires. */
  private void outliveTheFirstCa() throws Exception {
    Path copy = stack.local().kubeconfig().resolveSibling("copy.kubeconfig");
    awaitRenewalOfThePlane();
    for (int year = 4; year <= 12; year++) {
      Files.copy(stack.local().kubeconfig(), copy, StandardCopyOption.REPLACE_EXISTING);
      Simulation.current().scheduler().jump(Duration.ofDays(363));
      awaitRenewalOfThePlane();
      assertThat(ApiClient.of(copy).names("v1", "Namespace", "")).contains(NAMESPACE);
      if (year == 4) {
        await(
            "the diagnosis", () -> describe().contains("Certificates of the cluster have expired"));
      }
    }
    assertThat(stack.http().get("/q/metrics").text().lines())
        .filteredOn(line -> line.startsWith("capi_plane_certificate_end_timestamp_seconds"))
        .hasSize(3)
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
        .allMatch(end -> end > Instant.now().plus(Duration.ofDays(364)).getEpochSecond());
  }

  /** Only reads the files. Unlike kubectl, the JDK would accept a CA that has expired. */
  private void awaitRenewalOfThePlane() {
    Instant limit = Instant.now().plus(Duration.ofDays(364));
    Pattern embedded = Pattern.compile("certificate(?:-authority)?-data: (\\S+)");
    Awaitility.await("a kubeconfig that outlasts " + limit)
        .atMost(Settings.patience())
        .untilAsserted(() ->
            assertThat(embedded.matcher(Files.readString(stack.local().kubeconfig())).results())
                .map(found -> Base64.getDecoder().decode(found.group(1)))
                .map(pem -> Pem.certificate(new String(pem, StandardCharsets.UTF_8)))
                .hasSize(2)
                .allMatch(found -> found.getNotAfter().toInstant().isAfter(limit)));
    stack.reconnect();
  }

  /** The rows of each table, and the objects in the memory of each service. */
  private Map<String, Long> measure() throws Exception {
    // The journal is pruned every five minutes, and the history every few more.
    for (int i = 0; i < 3; i++) {
      Simulation.current().scheduler().jump(Duration.ofMinutes(20));
      LockSupport.parkNanos(Duration.ofSeconds(15).toNanos());
    }
    Map<String, Long> measured = StoredRows.of(stack.local(), TABLES);
    for (Component component : stack.local().options().components()) {
      if (component.role() == Component.Role.SERVICE) {
        measured.put("objects of " + component, (long) stack.plane().countObjects(component));
      }
    }
    try (Stream<Path> files = Files.walk(stack.local().options().state().snapshots())) {
      measured.put("files", files.filter(Files::isRegularFile).count());
    }
    measured.values().removeIf(size -> size == 0);
    System.out.println(Instant.now() + " " + measured);
    return measured;
  }

  private void judge() {
    assertThat(controlPlaneMachines).as("one renewal each year").hasSize(4);
    assertThat(warnedMachines).hasSize(3);
    assertThat(kubeconfigs.size()).as("one renewal each half year").isBetween(6, 8);
    Invariants.oneInstancePerMachine(stack.ledger().history(NAME));
    Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history(NAME));
    assertThat(sizes.get(2)).containsEntry("files", 2L * WEEKS_KEPT);
    sizes.get(2).forEach(this::assertDidNotGrow);
  }

  /** The margin is for pooled connections, which come and go. */
  private void assertDidNotGrow(String what, long size) {
    long before =
        Math.max(sizes.get(0).getOrDefault(what, 0L), sizes.get(1).getOrDefault(what, 0L));
    assertThat(size).as("%s in the third year", what).isLessThanOrEqualTo(5 + before * 105 / 100);
  }

  /** A new one each time, since the certificates of the management API change. */
  private TestCluster cluster() {
    return new TestCluster(stack, NAMESPACE, NAME);
  }

  /** Asks without a watch, whose connection each jump would end. */
  private void await(String wanted, TestCluster.Condition condition) throws InterruptedException {
    for (int i = 0; i < 10 && !condition.holds(); i++) {
      LockSupport.parkNanos(Duration.ofMillis(100L << i / 2).toNanos());
    }
    cluster().await(wanted, condition);
  }

  private void patch(String apiVersion, String kind, String name, ObjectNode patch) {
    assertThat(stack.api().patch(apiVersion, kind, NAMESPACE, name, patch)).isPresent();
  }

  private static ObjectNode object(String path, String field, Object value) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.withObject(path).putPOJO(field, value);
    return object;
  }

  private static boolean isReady(JsonNode object) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(condition ->
            condition.path("type").asText().equals("Ready")
                && condition.path("status").asText().equals("True"));
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  private static Instant instant(JsonNode text) {
    return Instant.parse(text.asText());
  }
}
