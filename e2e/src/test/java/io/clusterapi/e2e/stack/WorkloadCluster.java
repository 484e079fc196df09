package io.clusterapi.e2e.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.certificates.Pem;
import io.clusterapi.workload.api.NameServers;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A workload cluster as those who get its kubeconfig see it. */
public final class WorkloadCluster {
  private WorkloadCluster() {}

  /** A client with the kubeconfig of the cluster's Secret. */
  public static KubernetesClient client(TestCluster cluster) {
    return client(cluster, new VertxHttpClientFactory());
  }

  /** The same for an API server whose name only the simulator's DNS knows. */
  public static KubernetesClient resolvingClient(TestCluster cluster) {
    return client(
        cluster, new VertxHttpClientFactory(NameServers.vertx(List.of(cluster.nameServer()))));
  }

  private static KubernetesClient client(TestCluster cluster, VertxHttpClientFactory http) {
    Config config = Config.fromKubeconfig(cluster.kubeconfig());
    if (config.getClientKeyData() != null) {
      // The client takes every key in PKCS #8 for an RSA key.
      String key = new String(Base64.getDecoder().decode(config.getClientKeyData()), UTF_8);
      config.setClientKeyAlgo(Pem.privateKey(key).getAlgorithm().replace("ECDSA", "EC"));
    }
    return new KubernetesClientBuilder().withHttpClientFactory(http).withConfig(config).build();
  }

  /** The {@code kubectl} of the machine, where there is one. */
  public static Optional<Path> kubectl() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
        .map(folder -> Path.of(folder, "kubectl"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Upstream's templates for Azure leave the cloud's controllers to their users. */
  public static void installAzureControllers(TestCluster cluster) throws IOException {
    try (KubernetesClient client = resolvingClient(cluster);
        InputStream manifest =
            Files.newInputStream(Settings.root().resolve("examples/azure-cloud-provider.yaml"))) {
      client.load(manifest).serverSideApply();
    }
  }

  /** What {@code kubectl} prints; fails when it does not end with 0 within a minute. */
  public static String kubectl(Path kubectl, Path kubeconfig, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(kubectl.toString()));
    command.add("--kubeconfig=" + kubeconfig);
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile("kubectl", ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (!process.waitFor(Settings.patience().toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError("kubectl did not end: " + command);
      }
      String text = Files.readString(output);
      if (process.exitValue() != 0) {
        throw new AssertionError(
            "%s ended with %d: %s".formatted(command, process.exitValue(), text));
      }
      return text;
    } finally {
      Files.deleteIfExists(output);
    }
  }
}
