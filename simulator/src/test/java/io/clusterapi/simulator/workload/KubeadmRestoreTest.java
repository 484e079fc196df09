package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.etcd.EtcdStorage.Contents;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.etcd.SnapshotStream;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine runs controlplane-svc's restore script on a snapshot of a simulated cluster. */
class KubeadmRestoreTest {
  private static final long BUMP = 170_000_000_000_000L;
  private static final String KEY = "07".repeat(32);
  private static final String ACCEPTS_DATA =
      """
        ignorePreflightErrors: [DirAvailable--var-lib-etcd]
      skipPhases: [addon/coredns, addon/kube-proxy]
      """;

  @TempDir Path folder;
  private final AtomicInteger refusals = new AtomicInteger();
  private TestCloud cloud;
  private KubernetesClient client;
  private HttpServer store;
  private Machine old;
  private Machine worker;
  private String hash;
  private volatile byte[] copy;

  @BeforeEach
  void start() throws IOException {
    cloud = new TestCloud(folder, PATIENCE);
    old = cloud.init();
    client = cloud.client();
    cloud.createToken(client, Instant.now().plusSeconds(900));
    worker = cloud.joinWorker(2);
    store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    store.createContext(
        "/copy",
        exchange -> {
          if (refusals.getAndDecrement() > 0) {
            exchange.sendResponseHeaders(503, -1);
          } else {
            exchange.sendResponseHeaders(200, copy.length);
            exchange.getResponseBody().write(copy);
          }
          exchange.close();
        });
    store.start();
  }

  @AfterEach
  void stop() {
    store.stop(0);
    client.close();
    cloud.close();
  }

  @Test
  void theClusterComesBackWithTheObjectsAndWorkersOfTheSnapshot() throws Exception {
    Machine off = cloud.joinWorker(3);
    Machine gone = cloud.joinWorker(4);
    HasMetadata kept = createConfigMap("kept");
    client.apps().deployments().inNamespace("kube-system").withName("coredns").delete();
    offer(takeSnapshot());
    createConfigMap("lost");
    cloud.joinWorker(5);
    cloud.destroy(old);
    cloud.destroy(gone);
    cloud.powerOff(off);
    cloud.restart();
    refusals.set(2);

    Machine first = cloud.controlPlaneMachine(6);
    String log = boot(first, script(), ACCEPTS_DATA);

    assertThat(log).contains("error: 503", "initialized successfully").doesNotContain(KEY);
    assertThat(client.resource(kept).get()).isEqualTo(kept);
    assertThat(client.configMaps().inNamespace("default").withName("lost").get()).isNull();
    assertThat(client.apps().deployments().inAnyNamespace().list().getItems()).isEmpty();
    assertThat(client.nodes().list().getItems()).hasSize(5);
    assertThat(List.of(old, worker, off, gone, first))
        .extracting(this::readiness)
        .containsExactly("Unknown", "True", "Unknown", "Unknown", "True");
    assertThat(listHeard()).containsExactlyInAnyOrder(worker.hostname(), first.hostname());
    assertThat(first.files().list("/var/lib/etcd/restore")).isEmpty();
    assertThat(first.files().exists(RestoringMachine.SCRIPT)).isFalse();

    cloud.restart();
    cloud.powerOn(off);
    await().ignoreExceptions().until(() -> listHeard().contains(off.hostname()));
    Machine second = cloud.joinControlPlane(7);
    assertThat(cloud.ledger.live())
        .extracting(LedgerEntry::name)
        .hasSize(2)
        .contains(first.hostname())
        .doesNotContain(old.hostname());
    assertThat(etcd().revision()).isGreaterThan(BUMP);
    assertThat(readiness(second)).isEqualTo("True");
  }

  @Test
  void theAuthoritiesAreThoseOfTheMachineAndAWorkerOfOthersStaysAway() throws Exception {
    offer(takeSnapshot());
    cloud.destroy(old);
    cloud.pki = TestPki.create();
    client.close();
    client = cloud.client();

    boot(cloud.controlPlaneMachine(3), script(), ACCEPTS_DATA);

    assertThat(readiness(worker)).isEqualTo("Unknown");
    assertThat(readiness(cloud.joinWorker(4))).isEqualTo("True");
    assertThat(
            client.configMaps().inNamespace("default").withName("kube-root-ca.crt").get().getData())
        .containsEntry("ca.crt", cloud.pki.cluster().certificate());
  }

  @Test
  void aMistakeInTheBootstrapDataStartsNoCluster() throws Exception {
    // The objects need more than this one page.
    etcd().fill(new Contents(0, 0, 0, null));
    byte[] snapshot = takeSnapshot();
    offer(snapshot);
    cloud.destroy(old);
    String notIntact = "error: restoring etcd: the snapshot did not arrive intact";

    assertFails(3, script().replace("/copy", "/other"), ACCEPTS_DATA, "error: 404", notIntact);
    assertFails(4, script().replace("http://", ""), ACCEPTS_DATA, "curl: ", notIntact);
    assertFails(5, script().replace(KEY, "08".repeat(32)), ACCEPTS_DATA, notIntact);
    assertFails(6, script().replace(hash, "0".repeat(64)), ACCEPTS_DATA, notIntact);
    assertFails(7, script().replace(" --mark-compacted", ""), ACCEPTS_DATA, "is required");
    assertFails(8, script().replace("mkdir", "install"), ACCEPTS_DATA, "this use of install");
    assertFails(9, script(), "", "[ERROR DirAvailable--var-lib-etcd]");
    snapshot[snapshot.length / 2] ^= 1;
    offer(snapshot);
    assertFails(10, script(), ACCEPTS_DATA, "expected sha256");
  }

  private void assertFails(int number, String script, String config, String... messages) {
    Machine machine = cloud.controlPlaneMachine(number);
    assertThat(boot(machine, script, config))
        .contains(messages)
        .contains("finished with errors")
        .doesNotContain("signature");
    assertThat(cloud.clusters.clusters()).isEmpty();
    assertThat(machine.files().list("/etc/kubernetes/manifests")).isEmpty();
    assertThat(machine.files().list("/var/lib/etcd/restore")).isEmpty();
  }

  private byte[] takeSnapshot() throws IOException {
    TlsIdentity user = cloud.pki.etcd().authority().client("capi", null);
    try (WorkloadClients clients =
            WorkloadClients.create(
                new WorkloadSettings(PATIENCE, PATIENCE, PATIENCE, PATIENCE, PATIENCE, List.of()));
        SnapshotStream snapshot =
            clients
                .connect("default/c1", cloud.kubeconfig())
                .etcd(
                    new EtcdIdentity(
                        cloud.pki.etcd().certificate(), user.certificate(), user.key()))
                .snapshot(List.of(old.hostname()))) {
      return snapshot.readAllBytes();
    }
  }

  private void offer(byte[] snapshot) throws Exception {
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(HexFormat.of().parseHex(KEY), "AES"),
        new IvParameterSpec(new byte[16]));
    copy = cipher.doFinal(snapshot);
    hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(snapshot));
  }

  private String script() throws IOException {
    return "set -eu\nurl='http://127.0.0.1:%d/copy?signature=a&b'\nkey=%s\nsha256=%s\ntoken=t\nbump=%d\n"
            .formatted(store.getAddress().getPort(), KEY, hash, BUMP)
        + RestoringMachine.readSteps();
  }

  private String boot(Machine machine, String script, String moreConfig) {
    cloud.register(machine);
    return new RestoringMachine(cloud.clusters, machine)
        .boot(folder, script, TestCloud.initConfig(cloud.endpoint()) + moreConfig);
  }

  private EtcdCluster etcd() {
    return cloud.clusters.findEtcd("green").orElseThrow();
  }

  private HasMetadata createConfigMap(String name) {
    return client
        .configMaps()
        .inNamespace("default")
        .resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
  }

  private String readiness(Machine machine) {
    return client.nodes().withName(machine.hostname()).get().getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .map(NodeCondition::getStatus)
        .findFirst()
        .orElseThrow();
  }

  /** The Nodes whose kubelet has reported since the restore. */
  private List<String> listHeard() {
    return client.leases().inNamespace("kube-node-lease").list().getItems().stream()
        .filter(lease -> Long.parseLong(lease.getMetadata().getResourceVersion()) > BUMP)
        .map(lease -> lease.getMetadata().getName())
        .toList();
  }
}
