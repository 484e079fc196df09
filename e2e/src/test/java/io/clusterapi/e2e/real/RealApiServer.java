package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.CertificateAuthority.Issued;
import io.clusterapi.certificates.CertificateAuthority.Use;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.Ports;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Kubernetes' own etcd, API server and controller manager on loopback ports, without nodes. */
final class RealApiServer implements AutoCloseable {
  /** The system property that names the programs' folder. Without it, they are on the PATH. */
  private static final String PROGRAMS = "capi.e2e.kubernetes";

  record Run(int code, String output) {}

  private final Path folder;
  private final int port = Ports.free();
  private final CertificateAuthority authority = CertificateAuthority.create("host", Instant.now());
  private final List<Process> processes = new ArrayList<>();

  /** Skips the test if a program is missing. */
  RealApiServer(Path folder) {
    this.folder = folder;
    for (String name : List.of("etcd", "kube-apiserver", "kube-controller-manager", "kubectl")) {
      assumeTrue(
          find(name).isPresent(),
          name
              + " is missing: run .ci/install-real, and put its folder on the PATH or in -D"
              + PROGRAMS);
    }
  }

  private static Optional<Path> find(String name) {
    return Stream.of(System.getProperty(PROGRAMS, System.getenv("PATH")).split(File.pathSeparator))
        .map(entry -> Path.of(entry, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  String url() {
    return "https://127.0.0.1:" + port;
  }

  Path authorityFile() {
    return folder.resolve("ca.crt");
  }

  /** Issues a certificate for 127.0.0.1. */
  private Issued issueServerCertificate(String name) {
    return authority.issue(
        "CN=" + name, Use.SERVER, List.of("127.0.0.1"), Duration.ofDays(1), Instant.now());
  }

  /** Starts etcd and the API server, and waits until that is ready. */
  void start() throws IOException {
    writeCredentials();
    String etcd = "http://127.0.0.1:" + Ports.free();
    launch(
        "etcd",
        "--data-dir=etcd",
        "--unsafe-no-fsync",
        "--listen-client-urls=" + etcd,
        "--advertise-client-urls=" + etcd,
        "--listen-peer-urls=http://127.0.0.1:" + Ports.free());
    launch(
        "kube-apiserver",
        "--etcd-servers=" + etcd,
        "--bind-address=127.0.0.1",
        "--secure-port=" + port,
        // It wants an address that is not a loopback address. This one is reserved for examples.
        "--advertise-address=192.0.2.1",
        "--endpoint-reconciler-type=none",
        "--service-cluster-ip-range=198.51.100.0/24",
        "--tls-cert-file=server.crt",
        "--tls-private-key-file=server.key",
        "--token-auth-file=tokens.csv",
        "--authorization-mode=RBAC",
        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
        "--service-account-issuer=" + url(),
        "--service-account-key-file=server.crt",
        "--service-account-signing-key-file=server.key",
        "--proxy-client-cert-file=proxy.crt",
        "--proxy-client-key-file=proxy.key",
        "--requestheader-client-ca-file=ca.crt",
        "--requestheader-allowed-names=front-proxy-client",
        "--requestheader-username-headers=X-Remote-User",
        "--requestheader-group-headers=X-Remote-Group",
        "--requestheader-extra-headers-prefix=X-Remote-Extra-");
    await("the API server; its log is in " + folder)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .failFast(() -> !processes.stream().allMatch(Process::isAlive))
        .until(() -> run("get", "--raw=/readyz").code() == 0);
  }

  private void writeCredentials() throws IOException {
    Files.writeString(authorityFile(), authority.certificatePem());
    write("server", issueServerCertificate("kube-apiserver"));
    write(
        "proxy",
        authority.issue(
            "CN=front-proxy-client", Use.CLIENT, List.of(), Duration.ofDays(1), Instant.now()));
    String token = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
    Files.writeString(
        folder.resolve("kubeconfig"),
        """
        current-context: host
        contexts: [{name: host, context: {cluster: host, user: admin}}]
        clusters: [{name: host, cluster: {server: "%s", certificate-authority: ca.crt}}]
        users: [{name: admin, user: {token: "%s"}}]
        """
            .formatted(url(), token));
  }

  private void write(String name, Issued issued) throws IOException {
    Files.writeString(folder.resolve(name + ".crt"), issued.certificate());
    Files.writeString(folder.resolve(name + ".key"), issued.key());
  }

  /** Starts the controllers. They see new API groups only every 30 s, so register those first. */
  void startControllers() throws IOException {
    launch(
        "kube-controller-manager",
        "--kubeconfig=kubeconfig",
        "--controllers=namespace,garbagecollector,resourcequota,clusterrole-aggregation",
        "--use-service-account-credentials",
        "--leader-elect=false",
        "--secure-port=0");
  }

  private void launch(String program, String... arguments) throws IOException {
    processes.add(
        command(program, arguments)
            .redirectOutput(folder.resolve(program + ".log").toFile())
            .start());
  }

  private ProcessBuilder command(String program, String... arguments) {
    List<String> words = new ArrayList<>(List.of(find(program).orElseThrow().toString()));
    words.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", folder.resolve("kubeconfig").toString());
    builder.environment().put("KUBECACHEDIR", folder.resolve("cache").toString());
    return builder;
  }

  /** Starts kubectl as the administrator, with its output in a file. */
  Process startKubectl(Path output, String... arguments) throws IOException {
    Process kubectl = command("kubectl", arguments).redirectOutput(output.toFile()).start();
    processes.add(kubectl);
    return kubectl;
  }

  /** Runs kubectl as the administrator. */
  Run run(String... arguments) throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "kubectl", ".out");
    Process kubectl = startKubectl(output, arguments);
    assertThat(kubectl.waitFor(Settings.patience().toSeconds(), TimeUnit.SECONDS))
        .as("kubectl %s ends", List.of(arguments))
        .isTrue();
    processes.remove(kubectl);
    return new Run(kubectl.exitValue(), Files.readString(output).strip());
  }

  /** Runs kubectl, which must succeed. */
  String ok(String... arguments) throws IOException, InterruptedException {
    Run run = run(arguments);
    assertThat(run.code()).as("kubectl %s: %s", List.of(arguments), run.output()).isZero();
    return run.output();
  }

  /** A client of the administrator. Its watches are plain requests, as those of Go's client. */
  KubernetesClient client() {
    Config config = Config.fromKubeconfig(folder.resolve("kubeconfig").toFile());
    config.setOnlyHttpWatches(true);
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Writes a manifest to a file, and returns the option that names the file. */
  String file(String manifest) throws IOException {
    return "--filename="
        + Files.writeString(Files.createTempFile(folder, "manifest", ".yaml"), manifest);
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
