package io.clusterapi.e2e.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.Caller;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EventTap;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.model.operations.CredentialRotationSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One cluster of real nodes, with Pods that call it, undoes a rotation, completes another, and is
 * restored from an earlier snapshot. Each step starts where the one before has ended.
 */
@Tag("long")
@Tag("real")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 45, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealRotationTest {
  private static final int CONTROL_PLANE = Integer.getInteger("capi.e2e.control-plane", 3);

  /** Those of three authorities, of the service accounts and of the kubeconfig. */
  private static final int KEYS_OF_A_GENERATION = 5;

  private static final String ROTATION = "CredentialRotation";
  private static final String FULL = "full";
  private static final Pattern REFUSAL = Pattern.compile("certificate|alert|error: 40[13]");

  // Like a client library, the Pod reads the authority once and its token each time. It borrows
  // the node's curl, since busybox checks no certificate.
  private static final String SHOP =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: default}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 5
            volumes: [{name: host, hostPath: {path: /}}]
            containers:
            - name: shop
              image: busybox:1.35.0
              volumeMounts: [{name: host, mountPath: /host}]
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
              command:
              - sh
              - -c
              - |
                account=/var/run/secrets/kubernetes.io/serviceaccount
                cp $account/ca.crt /host/root/$HOSTNAME.crt
                echo open >/tmp/index.html; httpd -p 8080 -h /tmp
                api() { chroot /host curl -fsS -m 5 -o /root/answer --cacert /root/$HOSTNAME.crt -H "Authorization: Bearer `cat $account/token`" https://$KUBERNETES_SERVICE_HOST/api; }
                shop() { chroot /host curl -fsS -m 5 -o /root/answer http://$SHOP_SERVICE_HOST:8080; }
                until api && shop; do sleep 1; done
                while sleep 1; do
                  for call in api shop; do if $call; then echo $call ok; elif sleep 1 && $call; then echo $call retried; else echo $call failed; fi; done
                done
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop, namespace: default}
      spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
      """;

  private static final String SERVICE =
      "{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: default}, spec: {selector: {app: shop}, ports: [{port: 8080}]}}";

  @TempDir static Path folder;
  private final Map<String, String> podLogs = new TreeMap<>();
  private final Map<String, String> keys = new TreeMap<>();
  private EventTap events;
  private RealCluster cluster;
  private Shell shell;
  private Path original;

  @BeforeAll
  void createCluster() throws Exception {
    shell = Shell.in(folder);
    cluster = new RealCluster("real-rotation-");
    cluster.quickstart();
    events = cluster.tapEvents();
    cluster.awaitReady(1, 1);
    cluster.addFolderStore(Files.createDirectory(folder.resolve("store")));
    original = cluster.fetchKubeconfig();
    RealCluster.apply(cluster.workload(), SERVICE);
    RealCluster.apply(cluster.workload(), SHOP);
    Files.writeString(
        folder.resolve("etcd.pem"),
        cluster.readSecret("demo-etcd", "tls.crt") + cluster.readSecret("demo-etcd", "tls.key"));
    shell.run(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=old -CA etcd.pem -CAkey etcd.pem -keyout old.key -out old.crt;"
            + " kubectl --kubeconfig '%s' create token default --duration 8h >old.token"
                .formatted(original));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(events).ifPresent(EventTap::close);
    if (cluster != null) {
      cluster.close();
      cluster.removeContainers();
    }
  }

  @Test
  @Order(1)
  void aRotationIsUndoneInItsSecondPhase() throws IOException, SQLException {
    assertOldCredentials(true);
    String authority = cluster.readSecret("demo-ca", "tls.crt");
    create("undone", "Switch");
    awaitStep("undone", "Trust", "Workers");
    awaitStep("undone", "Switch", "Workers");

    steer("undone", "Undo");
    awaitStep("undone", "DropNew", "ControlPlane");
    awaitStep("undone", "Undone", "");

    assertThat(cluster.readSecret("demo-ca", "tls.crt")).isEqualTo(authority);
    cluster.fetchKubeconfig();
    cluster.awaitReady(1, 1);
    assertOldCredentials(true);
    assertNoKeyLeaks(2);
  }

  @Test
  @Order(2)
  void trustGoesOnAfterAKillAndNoCallIsRefused() throws IOException, SQLException {
    scaleControlPlane(CONTROL_PLANE);
    cluster.awaitReady(CONTROL_PLANE, 1);
    Commands.clusterctl(cluster.adminKubeconfig(), 0, "snapshot take demo");

    passUnderCalls("Trust");

    assertNoKeyLeaks(2);
  }

  @Test
  @Order(3)
  void switchGoesOnAfterAKillAndNoCallIsRefused() throws IOException, SQLException {
    passUnderCalls("Switch");

    assertNoKeyLeaks(3);
  }

  @Test
  @Order(4)
  void retireGoesOnAfterAKillAndOnlyOldCredentialsAreRefused() throws IOException, SQLException {
    passUnderCalls("Retire");

    assertOldCredentials(false);
    scaleWorkers(2);
    cluster.awaitReady(CONTROL_PLANE, 2);
    assertNoKeyLeaks(3);
  }

  @Test
  @Order(5)
  void aSnapshotFromBeforeTheRotationIsRestoredWithTheNewKeys() throws IOException, SQLException {
    scaleControlPlane(1);
    scaleWorkers(1);
    cluster.awaitReady(1, 1);
    RealCluster.apply(
        cluster.workload(),
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: late, namespace: default}}");
    Commands.clusterctl(cluster.adminKubeconfig(), 0, "snapshot restore demo --yes");

    assertThat(cluster.workload().names("v1", "ConfigMap", RealCluster.NAMESPACE))
        .doesNotContain("late");
    assertThat(cluster.workload().names("v1", "Service", RealCluster.NAMESPACE)).contains("shop");
    assertOldCredentials(false);
    assertThat(
            cluster
                .workload()
                .get("v1", "ConfigMap", "kube-system", "extension-apiserver-authentication")
                .orElseThrow()
                .at("/data/client-ca-file")
                .asText())
        .isEqualTo(cluster.readSecret("demo-ca", "tls.crt"));

    // The snapshot's cluster-info names the old authority, and its Nodes are gone.
    for (ObjectNode worker : cluster.workers()) {
      cluster
          .api()
          .delete(RealCluster.CORE, "Machine", RealCluster.NAMESPACE, RealCluster.name(worker));
    }
    cluster.awaitReady(1, 1);
    assertNoKeyLeaks(3);
  }

  private void scaleControlPlane(int replicas) {
    cluster.patch(
        RealCluster.CONTROL_PLANE,
        "KubeadmControlPlane",
        "demo-control-plane",
        "spec: {replicas: " + replicas + "}");
  }

  private void scaleWorkers(int replicas) {
    cluster.patch(
        RealCluster.CORE, "MachineDeployment", "demo-md-0", "spec: {replicas: " + replicas + "}");
  }

  /** Takes the cluster through the next phase, with a kill of controlplane-svc in it. */
  private void pass(String phase) {
    if (phase.equals("Trust")) {
      create(FULL, phase);
    } else {
      steer(FULL, phase);
    }
    awaitStep(FULL, phase, "ControlPlane");
    cluster.restartControlPlaneService(Map.of());
    awaitStep(FULL, phase, "Workers");
    boolean last = phase.equals("Retire");
    awaitStep(FULL, last ? "Completed" : phase, last ? "" : "Done");
    cluster.fetchKubeconfig();
  }

  /** The same, while the control plane must refuse no call of a client or a Pod. */
  private void passUnderCalls(String phase) throws IOException {
    cluster.awaitReady(CONTROL_PLANE, 1);
    cluster.until(
        "the Pods get answers",
        () -> {
          podLogs.clear();
          keepPodLogs();
          return podLogs.values().stream().filter(log -> log.contains("shop ok")).count() == 2;
        });
    Map<String, Long> before = countPodCalls();

    try (Caller client = Caller.start(Files.readString(cluster.fetchKubeconfig()))) {
      pass(phase);
      System.out.printf(
          "%s: %d calls of the client, failed: [%s]%n", phase, client.calls(), client.failures());
      assertThat(client.calls()).isGreaterThan(100);
      assertThat(client.mostFailuresInARow()).isLessThan(2);
    }

    Map<String, Long> calls = countPodCalls();
    before.forEach((outcome, count) -> calls.merge(outcome, -count, Long::sum));
    calls.values().removeIf(count -> count == 0);
    System.out.println("calls of the Pods: " + calls);
    assertThat(calls).containsKeys("api ok", "shop ok").doesNotContainKey("shop failed");
    // The Service "kubernetes" keeps a removed API server for some seconds, so a retry may hit it
    // too.
    assertThat(calls.getOrDefault("api failed", 0L).doubleValue())
        .as("calls that failed twice, of %s", calls)
        .isLessThan(calls.get("api ok") / 200.0);
    assertThat(podLogs.values().stream().flatMap(String::lines))
        .filteredOn(line -> line.startsWith("curl: "))
        .noneMatch(REFUSAL.asPredicate());
  }

  /** No key of any phase so far is in a record, a log or the history. */
  private void assertNoKeyLeaks(int generations) throws IOException, SQLException {
    assertThat(Set.copyOf(keys.values()))
        .as("keys")
        .hasSizeGreaterThanOrEqualTo(generations * KEYS_OF_A_GENERATION);
    Leaks leaks = new Leaks(keys);
    String history =
        cluster
            .api()
            .read(
                "/apis/" + RealCluster.CORE + "/namespaces/default/clusterhistories/demo?limit=500",
                "read")
            .toString();

    assertThat(history).contains(ROTATION);
    assertThat(leaks.finds(history.getBytes(UTF_8))).isEmpty();
    assertThat(leaks.inStack(cluster.state(), events)).isEmpty();
  }

  private Map<String, Long> countPodCalls() {
    return podLogs.values().stream()
        .flatMap(String::lines)
        .filter(line -> line.matches("\\w+ (ok|retried|failed)"))
        .collect(Collectors.groupingBy(line -> line, TreeMap::new, Collectors.counting()));
  }

  private void assertOldCredentials(boolean accepted) {
    String expect = accepted ? "" : "! ";
    String kubectl =
        "kubectl --kubeconfig '%s' --insecure-skip-tls-verify get --raw /api".formatted(original);
    String etcd =
        cluster.nodes().stream()
            .filter(
                node -> node.at("/metadata/labels").has("node-role.kubernetes.io/control-plane"))
            .findFirst()
            .orElseThrow()
            .at("/status/addresses/0/address")
            .asText();
    String[] refusals = {"Unauthorized", "provide credentials"};
    assertThat(shell.run(expect + kubectl))
        .containsAnyOf(accepted ? new String[] {"APIVersions"} : refusals);
    assertThat(
            shell.run(
                expect
                    + "kubectl --server %s --insecure-skip-tls-verify --token $(cat old.token) get --raw /api"
                        .formatted(cluster.workload().server())))
        .containsAnyOf(accepted ? new String[] {"APIVersions"} : refusals);
    // TLS 1.3 refuses a certificate after the handshake, and curl may then miss the alert.
    assertThat(
            shell.run(
                expect
                    + "curl -sSk --tls-max 1.2 --noproxy '*' --cert old.crt --key old.key https://%s:2379/version"
                        .formatted(etcd)))
        .contains(accepted ? "etcdserver" : "alert");
  }

  private void create(String name, String goal) {
    RealCluster.apply(
        cluster.api(),
        "{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: default}, spec: {clusterName: demo, advanceTo: %s, targets: %s}}"
            .formatted(
                RestoreDrill.OPERATIONS, ROTATION, name, goal, CredentialRotationSpec.TARGETS));
  }

  private void steer(String name, String goal) {
    cluster.patch(RestoreDrill.OPERATIONS, ROTATION, name, "spec: {advanceTo: " + goal + "}");
  }

  /** Follows the rotation's messages until it has reached a step, and keeps that phase's keys. */
  private void awaitStep(String name, String phase, String step) {
    Predicate<JsonNode> reached =
        rotation ->
            rotation.at("/status/phase").asText().equals(phase)
                && rotation.at("/status/step").asText().equals(step);
    AtomicReference<JsonNode> seen = new AtomicReference<>(readRotation(name));
    while (!reached.test(seen.get())) {
      String waiting = describe(seen.get());
      cluster.until(
          Instant.now() + " " + waiting + "; went on",
          () -> {
            keepPodLogs();
            seen.set(readRotation(name));
            return reached.test(seen.get()) || !describe(seen.get()).equals(waiting);
          });
    }
    Leaks.keysOfCluster((suffix, entry) -> cluster.readSecret("demo-" + suffix, entry))
        .forEach((key, part) -> keys.put(String.join(" ", name, phase, key), part));
  }

  private JsonNode readRotation(String name) {
    return cluster
        .api()
        .get(RestoreDrill.OPERATIONS, ROTATION, RealCluster.NAMESPACE, name)
        .orElseThrow();
  }

  private static String describe(JsonNode rotation) {
    return rotation.at("/status/phase").asText()
        + ": "
        + RealCluster.condition(rotation, "Ready").path("message").asText();
  }

  /** Each phase replaces the Pods, and their logs go with them. */
  private void keepPodLogs() {
    try {
      for (ObjectNode pod :
          cluster.workload().list("v1", "Pod", RealCluster.NAMESPACE, "app=shop").items()) {
        // The kubelet answers a short notice for a container that is gone.
        podLogs.merge(
            RealCluster.name(pod),
            cluster.readLog(RealCluster.NAMESPACE, RealCluster.name(pod)),
            BinaryOperator.maxBy(Comparator.comparingInt(String::length)));
      }
    } catch (RuntimeException _) {
      // A Pod has no log until it starts, and the first kubeconfig fails during Switch.
    }
  }
}
