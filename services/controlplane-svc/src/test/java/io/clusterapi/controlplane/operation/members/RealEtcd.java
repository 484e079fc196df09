package io.clusterapi.controlplane.operation.members;

import static io.clusterapi.embedded.test.Patience.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.embedded.Ports;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.etcd.EtcdTunnels;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Three members of etcd itself, on loopback ports with mutual TLS. */
final class RealEtcd implements AutoCloseable {
  static final List<String> NODES = List.of("cp1", "cp2", "cp3");
  static final long QUOTA = 8 << 20;

  private record Direct(int localPort) implements EtcdTunnels.Tunnel {
    @Override
    public Optional<Throwable> failure() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  private final Path folder;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Process> processes = new HashMap<>();
  private final ExecutorService executor = Executors.newCachedThreadPool();

  RealEtcd(Path folder) {
    this.folder = folder;
  }

  /** Starts the members and returns their client. Skips the test if etcd is missing. */
  Etcd start() throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "etcdutl"))),
        "etcd is missing: run .ci/install-real, and put its folder on the PATH");
    EtcdIdentity identity = writeCertificates();
    Map<String, String> peers = new HashMap<>();
    NODES.forEach(node -> peers.put(node, "http://127.0.0.1:" + Ports.free()));
    for (String node : NODES) {
      ports.put(node, Ports.free());
      processes.put(
          node,
          command(
                  List.of(
                      "etcd",
                      "--name=" + node,
                      "--unsafe-no-fsync",
                      "--quota-backend-bytes=" + QUOTA,
                      "--listen-client-urls=" + url(node),
                      "--advertise-client-urls=" + url(node),
                      "--listen-peer-urls=" + peers.get(node),
                      "--initial-advertise-peer-urls=" + peers.get(node),
                      "--initial-cluster="
                          + String.join(
                              ",", NODES.stream().map(one -> one + "=" + peers.get(one)).toList()),
                      "--client-cert-auth",
                      "--trusted-ca-file=ca.crt",
                      "--cert-file=tls.crt",
                      "--key-file=tls.key"))
              .redirectOutput(folder.resolve(node + ".log").toFile())
              .start());
    }
    Etcd etcd =
        new Etcd(
            "default/c1",
            node -> new Direct(ports.get(node)),
            identity,
            executor,
            WorkloadSettings.defaults());
    await().until(() -> etcd.answering(NODES).containsAll(NODES));
    return etcd;
  }

  private EtcdIdentity writeCertificates() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("etcd", Instant.now());
    var issued =
        authority.issue(
            "CN=etcd",
            CertificateAuthority.Use.BOTH,
            List.of("localhost", "127.0.0.1"),
            Duration.ofDays(1),
            Instant.now());
    Files.writeString(folder.resolve("ca.crt"), authority.certificatePem());
    Files.writeString(folder.resolve("tls.crt"), issued.certificate());
    Files.writeString(folder.resolve("tls.key"), issued.key());
    return new EtcdIdentity(authority.certificatePem(), issued.certificate(), issued.key());
  }

  private String url(String node) {
    return "https://127.0.0.1:" + ports.get(node);
  }

  /** Runs etcdctl on the first member. A put without a value writes 512 KiB. */
  String etcdctl(String... arguments) throws IOException {
    List<String> line =
        new ArrayList<>(
            List.of(
                "etcdctl",
                "--endpoints=" + url("cp1"),
                "--cacert=ca.crt",
                "--cert=tls.crt",
                "--key=tls.key"));
    line.addAll(List.of(arguments));
    Path value = Files.writeString(folder.resolve("value"), "x".repeat(512 << 10));
    return new String(
        command(line).redirectInput(value.toFile()).start().getInputStream().readAllBytes(),
        StandardCharsets.UTF_8);
  }

  ProcessBuilder command(List<String> line) {
    return new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
  }

  void kill(String node) {
    processes.get(node).destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    processes.keySet().forEach(this::kill);
    executor.shutdownNow();
  }
}
