package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.TunnelProxy;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.etcd.EtcdStorage.Contents;
import io.clusterapi.simulator.workload.etcd.EtcdStorage.SnapshotFault;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdDatabase;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.etcd.SnapshotStream;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The services' own etcd client against the simulated etcd, through a port-forward. */
class EtcdStorageTest {
  private static final int MIB = 1 << 20;
  private static final Duration IDLE = Duration.ofSeconds(3);

  @TempDir Path folder;
  private TestCloud cloud;
  private WorkloadClients clients;
  private EtcdCluster simulated;
  private List<String> nodes;

  @BeforeEach
  void start() {
    cloud = new TestCloud(folder, PATIENCE);
    nodes = List.of(cloud.init().hostname());
    simulated = cloud.clusters.findEtcd(cloud.clusters.clusters().getFirst().name()).orElseThrow();
  }

  @AfterEach
  void stop() {
    clients.close();
    cloud.close();
  }

  @Test
  void aSoundFollowerSendsItsDatabaseAndItsHash() throws Exception {
    try (KubernetesClient client = cloud.client()) {
      cloud.createToken(client, Instant.now().plusSeconds(900));
    }
    Machine corrupt = cloud.joinControlPlane(2);
    Machine sound = cloud.joinControlPlane(3);
    simulated.alarm(simulated.members().get(1).id(), "CORRUPT", true);

    try (SnapshotStream snapshot =
        connect(PATIENCE)
            .snapshot(List.of(nodes.getFirst(), corrupt.hostname(), sound.hostname()))) {
      byte[] file = snapshot.readAllBytes();

      assertThat(snapshot.nodeName()).isEqualTo(sound.hostname());
      assertThat(snapshot.revision()).isEqualTo(simulated.revision());
      assertThat(Arrays.copyOfRange(file, 2 * MIB, file.length))
          .isEqualTo(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(file, 2 * MIB)));
    }
  }

  @Test
  void aProxyCarriesTheTunnelsToEtcdAndToAnApiServer() throws Exception {
    try (TunnelProxy proxy = new TunnelProxy()) {
      URI server = URI.create("https://" + cloud.endpoint());
      proxy.leadTo(server.getHost(), server.getPort());
      clients =
          WorkloadClients.create(settings(PATIENCE).withAllowedProxies(List.of(proxy.url("http"))));
      WorkloadConnection connection =
          clients.connect(
              "default/c1",
              cloud
                  .kubeconfig()
                  .replace(
                      "{server:", "{proxy-url: '" + proxy.urlWithLogin("http") + "', server:"));

      try (SnapshotStream snapshot = etcd(connection).snapshot(nodes)) {
        assertThat(snapshot.readAllBytes()).hasSizeGreaterThan(MIB);
      }
      assertThat(proxy.requested()).isNotEmpty();
      connection.survey(6443, PATIENCE).readUsage(nodes.getFirst());
      assertThat(proxy.requested()).as("no local end of a tunnel").containsOnly(cloud.endpoint());
    }
  }

  @Test
  void aDamagedSnapshotNeverEndsNormally() {
    Etcd etcd = connect(PATIENCE);
    assertFails(etcd, SnapshotFault.CUT, "read a snapshot of etcd on " + nodes.getFirst());
    assertFails(etcd, SnapshotFault.FLIPPED_BYTE, "does not match etcd's SHA-256");
  }

  @Tag("ci")
  @Test
  void aSilentMemberIsGivenUp() {
    assertFails(connect(IDLE), SnapshotFault.SILENCE, "no answer in 3 s");
  }

  @Tag("ci")
  @Test
  void aReaderThatPausesHoldsEtcdBackAndDoesNotTimeOut() throws IOException {
    long size = Long.getLong("capi.test.snapshot-mib", 64) * MIB;
    simulated.fill(new Contents(size, 0, 0, null));

    try (SnapshotStream snapshot = connect(IDLE).snapshot(nodes)) {
      snapshot.skipNBytes(16 * MIB);
      await()
          .during(IDLE.plusMillis(200))
          .until(simulated.storage()::sentBytes, sent -> sent < 19 * MIB);

      assertThat(snapshot.transferTo(OutputStream.nullOutputStream()))
          .isEqualTo(size - 16 * MIB + 32);
    }
  }

  @Test
  void aFullDatabaseNeedsCompactionAndDefragmentationBeforeItsAlarmEnds() {
    Etcd etcd = connect(PATIENCE);
    simulated.fill(new Contents(MIB, 2047L * MIB, 0, null));
    var alarm = etcd.view(nodes).alarms().getFirst();

    etcd.defragment(nodes.getFirst());
    etcd.compact(nodes.getFirst());
    etcd.disarmNoSpace(nodes, alarm.memberId());
    assertThat(etcd.databases(nodes)).containsValue(new EtcdDatabase(2048L * MIB, MIB));
    assertThat(etcd.view(nodes).alarms()).containsExactly(alarm);

    etcd.compact(nodes.getFirst());
    etcd.defragment(nodes.getFirst());
    etcd.disarmNoSpace(nodes, alarm.memberId());
    assertThat(etcd.view(nodes).alarms()).isEmpty();
  }

  private void assertFails(Etcd etcd, SnapshotFault fault, String message) {
    simulated.fill(new Contents(MIB, 0, 0, fault));
    try (SnapshotStream snapshot = etcd.snapshot(nodes)) {
      assertThatThrownBy(snapshot::readAllBytes)
          .isInstanceOf(WorkloadException.class)
          .hasMessageContaining(message);
      assertThatThrownBy(snapshot::read).hasMessageContaining(message);
    }
  }

  private Etcd connect(Duration callTimeout) {
    clients = WorkloadClients.create(settings(callTimeout));
    return etcd(clients.connect("default/c1", cloud.kubeconfig()));
  }

  private static WorkloadSettings settings(Duration callTimeout) {
    return new WorkloadSettings(PATIENCE, PATIENCE, PATIENCE, callTimeout, PATIENCE, List.of());
  }

  private Etcd etcd(WorkloadConnection connection) {
    TlsIdentity user = cloud.pki.etcd().authority().client("capi", null);
    return connection.etcd(
        new EtcdIdentity(cloud.pki.etcd().certificate(), user.certificate(), user.key()));
  }
}
