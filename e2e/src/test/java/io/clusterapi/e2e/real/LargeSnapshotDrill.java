package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.e2e.snapshots.S3Server;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/** A snapshot that is larger than all the memory of controlplane-svc's Pod. */
final class LargeSnapshotDrill {
  private static final int VALUE_BYTES = 1_500_000;
  private static final int VALUES = 720;
  private static final String STORE = RealCluster.STORE + "-large";

  private final Path folder;

  LargeSnapshotDrill(Path folder) {
    this.folder = folder;
  }

  /** Call this before the plane starts. The image gives half of the Pod's limit to the heap. */
  static void limitHeap(RealCluster cluster) throws IOException {
    cluster.setVariable("CAPI_LOCAL_HEAP", String.valueOf(readPodLimit() / 2));
  }

  private static long readPodLimit() throws IOException {
    return number(
        Settings.root().resolve("deploy/kubernetes/services/pod/deployment.yaml"),
        "limits:.*memory: (\\d+)Mi");
  }

  /** Takes the snapshot, deletes the cluster, and reads the snapshot without it. */
  void run(RealCluster cluster) throws Exception {
    try (S3Server s3 = S3Server.start(folder.resolve("s3"), "127.0.0.1")) {
      fillEtcd(cluster);
      JsonNode status = takeWithin(readPodLimit(), cluster, s3);
      assertThat(status.path("sizeBytes").asLong()).isGreaterThan(1L << 30);
      cluster.deleteAndCheck();
      checkWithEtcdutl(status, s3);
    }
  }

  /**
   * Writes noise, which does not compress, outside the keys that the API server keeps in memory.
   */
  private void fillEtcd(RealCluster cluster) throws IOException {
    JsonNode secret =
        cluster.api().get("v1", "Secret", NAMESPACE, "demo-etcd").orElseThrow().path("data");
    String authority = new String(secret.path("tls.crt").binaryValue(), UTF_8);
    CertificateAuthority.Issued client =
        CertificateAuthority.read(
                authority, new String(secret.path("tls.key").binaryValue(), UTF_8))
            .issue(
                "CN=filler",
                CertificateAuthority.Use.CLIENT,
                List.of(),
                Duration.ofDays(1),
                Instant.now());
    String address =
        cluster
            .workload()
            .list("v1", "Pod", "kube-system", "component=etcd")
            .items()
            .getFirst()
            .at("/status/hostIP")
            .asText();
    byte[] noise = new byte[VALUE_BYTES];
    new Random(1).nextBytes(noise);
    ProcessBuilder etcdctl =
        new ProcessBuilder().redirectInput(Files.write(folder.resolve("noise"), noise).toFile());
    etcdctl.environment().clear();
    etcdctl
        .environment()
        .putAll(
            Map.of(
                "ETCDCTL_ENDPOINTS",
                "https://" + address + ":2379",
                "ETCDCTL_DIAL_TIMEOUT",
                "60s",
                "ETCDCTL_COMMAND_TIMEOUT",
                "60s",
                "ETCDCTL_CACERT",
                file("ca.crt", authority),
                "ETCDCTL_CERT",
                file("client.crt", client.certificate()),
                "ETCDCTL_KEY",
                file("client.key", client.key())));
    for (int i = 0; i < VALUES; i++) {
      Commands.run(etcdctl.command("etcdctl", "put", "/noise/" + i));
    }
  }

  private static JsonNode takeWithin(long limit, RealCluster cluster, S3Server s3)
      throws IOException {
    ProcessHandle service = cluster.controlPlaneService();
    Path process = Path.of("/proc/" + service.pid());
    assertThat(number(process.resolve("cmdline"), "-Xmx(\\d+)m")).isEqualTo(limit / 2);
    long before = number(process.resolve("status"), "VmRSS:\\s+(\\d+)") >> 10;

    RealCluster.apply(cluster.api(), s3.storeManifest(NAMESPACE, STORE));
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: operations.clusterapi.io/v1alpha1
        kind: EtcdSnapshot
        metadata: {name: large}
        spec: {clusterName: demo, storeName: %s}
        """
            .formatted(STORE));
    cluster.until(
        "the snapshot has ended",
        () -> !service.isAlive() || status(cluster).path("phase").asText().matches("Ready|Failed"));
    JsonNode status = status(cluster);
    assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Ready");
    long peak = number(process.resolve("status"), "VmHWM:\\s+(\\d+)") >> 10;
    System.out.printf(
        "%s bytes; memory: %d MiB before, %d MiB at most%n",
        status.path("sizeBytes"), before, peak);
    assertThat(peak).as("most resident MiB").isLessThan(limit);
    return status;
  }

  private void checkWithEtcdutl(JsonNode status, S3Server s3) throws IOException {
    Path sealed = folder.resolve("sealed");
    String plain = folder.resolve("etcd.db").toString();
    s3.download(status.path("path").asText(), sealed);
    Commands.clusterctl(
        folder.resolve("no-kubeconfig"),
        0,
        "snapshot decrypt %s --keys %s -o %s"
            .formatted(sealed, file("keys", s3.encryptionKey()), plain));
    Files.delete(sealed);

    assertThat(run("openssl", "dgst", "-sha256", plain)).contains(status.path("sha256").asText());
    JsonNode read =
        Mapper.json().readTree(run("etcdutl", "snapshot", "status", plain, "-w", "json"));
    assertThat(read.path("revision").asLong())
        .isGreaterThanOrEqualTo(status.path("revision").asLong());
    assertThat(read.path("totalKey").asInt()).isGreaterThan(VALUES);
    // Only a restore checks the digest that etcd appended.
    assertThat(
            run(
                "etcdutl",
                "snapshot",
                "restore",
                plain,
                "--data-dir",
                folder.resolve("data").toString()))
        .contains("restored snapshot");
  }

  private static JsonNode status(RealCluster cluster) {
    return cluster
        .api()
        .get("operations.clusterapi.io/v1alpha1", "EtcdSnapshot", NAMESPACE, "large")
        .orElseThrow()
        .path("status");
  }

  private static String run(String... command) {
    return Commands.run(new ProcessBuilder(command));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static long number(Path file, String pattern) throws IOException {
    return Long.parseLong(
        Pattern.compile(pattern)
            .matcher(Files.readString(file))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
