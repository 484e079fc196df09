package io.clusterapi.simulation.replacement;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.chart.HelmProcess;
import io.clusterapi.simulation.kernel.Replaces;
import io.clusterapi.simulation.wiring.Service;
import io.clusterapi.workload.api.NameServers;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Replaces Helm's child process, which cannot share the virtual clock. It knows only the
 * simulator's charts: it applies their DaemonSet, checks its ownership, deletes the DaemonSet of
 * the former chart, and stores revisions in Helm's format. The value {@code failingHook} fails a
 * revision.
 */
public record HelmStub(KubernetesClient client, String namespace, String release) {
  private static final String OWNER = "meta.helm.sh/release-name";

  @Replaces("io.clusterapi.cluster.chart.HelmProcess.run")
  public static Optional<String> run(
      HelmProcess real, Properties call, Map<String, byte[]> files, Duration timeout)
      throws IOException {
    Vertx vertx =
        NameServers.vertx(
            Service.current()
                .config()
                .getOptionalValues("capi.workload.dns-servers", String.class)
                .orElse(List.of()));
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory(vertx))
            .withConfig(readKubeconfig(files.get("kubeconfig")))
            .build()) {
      HelmStub helm = new HelmStub(client, call.getProperty("namespace"), call.getProperty("name"));
      if (call.getProperty("verb").equals("uninstall")) {
        helm.uninstall();
        return Optional.empty();
      }
      if (call.containsKey("createNamespace")) {
        helm.createNamespace();
      }
      return helm.deploy(
          files.get("chart.tgz"),
          call.getProperty("description"),
          new String(files.getOrDefault("values-0", new byte[0]), UTF_8).contains("failingHook"));
    } catch (KubernetesClientException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** This client ignores {@code tls-server-name}, but can resolve that name itself. */
  private static Config readKubeconfig(byte[] file) throws IOException {
    Config config = Config.fromKubeconfig(new String(file, UTF_8));
    String name =
        new ObjectMapper().readTree(file).at("/clusters/0/cluster/tls-server-name").asText("");
    if (!name.isEmpty()) {
      String address = URI.create(config.getMasterUrl()).getHost();
      config.setMasterUrl(config.getMasterUrl().replace(address, name));
    }
    return config;
  }

  private void createNamespace() {
    if (client.namespaces().withName(namespace).get() == null) {
      client
          .resource(
              new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
          .create();
    }
  }

  /** Installs or upgrades the release, and returns the error. */
  public Optional<String> deploy(byte[] archive, String description, boolean fails)
      throws IOException {
    String manifest = render(archive).replace("{{ .Release.Name }}", release);
    DaemonSet agent = client.getKubernetesSerialization().unmarshal(manifest, DaemonSet.class);
    agent.getMetadata().setNamespace(namespace);
    agent
        .getMetadata()
        .setAnnotations(Map.of(OWNER, release, "meta.helm.sh/release-namespace", namespace));
    DaemonSet existing = client.resource(agent).get();
    if (existing == null) {
      client.resource(agent).create();
    } else if (!owns(existing)) {
      return Optional.of(
          "invalid ownership metadata: key \"%s\" must equal \"%s\"".formatted(OWNER, release));
    }
    deleteAgentsExcept(agent.getMetadata().getName());
    ObjectNode revision = JsonNodeFactory.instance.objectNode().put("manifest", manifest);
    revision.putObject("config");
    revision
        .withObject("/chart/metadata")
        .put("name", agent.getSpec().getSelector().getMatchLabels().get("app"));
    revision.putObject("info").put("description", fails ? "a hook failed" : description);
    store(revision, fails ? "failed" : "deployed");
    return fails ? Optional.of("a hook failed") : Optional.empty();
  }

  private static String render(byte[] archive) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
      for (TarArchiveEntry file = tar.getNextEntry(); file != null; file = tar.getNextEntry()) {
        String text = new String(tar.readAllBytes(), UTF_8);
        if (text.contains("kind: DaemonSet")) {
          return text.split("\n---", 2)[0]
              .replaceAll("(?m)^\\{\\{.*", "")
              .replace("{{ .Chart.Name }}", file.getName().split("/", 2)[0])
              .replace("{{ $tag }}", "stub");
        }
      }
    }
    throw new IOException("the simulation installs only the simulator's charts");
  }

  private void store(ObjectNode revision, String status) throws IOException {
    int number = 1;
    for (Secret earlier : listRevisions()) {
      Map<String, String> labels = earlier.getMetadata().getLabels();
      number = Math.max(number, Integer.parseInt(labels.get("version")) + 1);
      if (status.equals("deployed") && labels.replace("status", "deployed", "superseded")) {
        client.resource(earlier).update();
      }
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(revision.toString().getBytes(UTF_8));
    }
    Base64.Encoder base64 = Base64.getEncoder();
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("sh.helm.release.v1." + release + ".v" + number)
                .withLabels(
                    Map.of(
                        "owner",
                        "helm",
                        "name",
                        release,
                        "status",
                        status,
                        "version",
                        Integer.toString(number)))
                .endMetadata()
                .addToData("release", base64.encodeToString(base64.encode(packed.toByteArray())))
                .build())
        .create();
  }

  private void uninstall() {
    deleteAgentsExcept("");
    listRevisions().forEach(revision -> client.resource(revision).delete());
  }

  private void deleteAgentsExcept(String kept) {
    client.apps().daemonSets().inNamespace(namespace).list().getItems().stream()
        .filter(agent -> owns(agent) && !agent.getMetadata().getName().equals(kept))
        .forEach(agent -> client.resource(agent).delete());
  }

  private boolean owns(DaemonSet agent) {
    return release.equals(agent.getMetadata().getAnnotations().get(OWNER));
  }

  private List<Secret> listRevisions() {
    return client.secrets().inNamespace(namespace).withLabel("name", release).list().getItems();
  }
}
