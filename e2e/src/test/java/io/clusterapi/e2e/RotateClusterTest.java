package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.e2e.manual.Page;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.manual.Step;
import io.clusterapi.e2e.real.RestoreDrill;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.e2e.stack.LostKeys;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's steps take a simulated cluster with a pool through a rotation, and part of the way
 * back. Then a restore meets the retired authority.
 */
@Tag("ci")
@Simulated(settings = "capi.access.max-lifetime=12H")
class RotateClusterTest {
  private final Stack stack;
  private final TestCluster cluster;
  private Reader reader;

  RotateClusterTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "rotated", "rotated");
  }

  @BeforeEach
  void openAShell(@TempDir Path clone) throws Exception {
    reader =
        Reader.of(stack, clone)
            .with("cluster demo", "cluster rotated -n rotated")
            .with("kubeconfig demo", "kubeconfig rotated -n rotated");
  }

  @AfterEach
  void closeTheShell() throws IOException {
    reader.close();
  }

  @Test
  void eachPhaseReplacesAllMachinesAndTheLastEndsTheOldKubeconfig(@TempDir Path home)
      throws Exception {
    cluster.apply(1, 1);
    for (ManifestObject object :
        Manifests.read(MachinePoolTest.example("aws", cluster.name()), Limits.DEFAULT)) {
      object.tree().withObject("/metadata").put("namespace", cluster.namespace());
      stack.api().apply(object.tree());
    }
    cluster.awaitReady(1, 3);
    String leaked = cluster.kubeconfig();
    Map<String, String> keys = cluster.keys();
    Bundle.read(RestoreDrill.FOLDER_STORE.replace("default", "rotated"), _ -> Optional.empty())
        .apply(stack.api(), _ -> {});
    snapshot(0, "take rotated");

    assertThat(rotate(1, "--to undo")).contains("no rotation to undo");
    assertThat(rotate(1, "--targets ClusterKey")).contains("spec.targets", "ClusterCA");

    List<Step> steps = Page.read("rotation.md").steps("Rotate the keys");
    assertThat(replaceAll(steps.subList(0, 3)))
        .contains("trusts both", "clusterctl rotate cluster rotated -n rotated --to switch");
    String personal = credential(home);
    assertThat(credential(home)).as("from the cache").isEqualTo(personal);
    assertThat(rotate(1, "--targets EtcdCA"))
        .contains("cannot change which credentials it rotates");
    assertThat(ask(leaked)).isEqualTo(200);
    String oldKeyWithBothAuthorities = cluster.kubeconfig();
    assertThat(replaceAll(steps.subList(3, 6)))
        .contains("still trusts the old", "--to retire")
        .doesNotContain("spec.advanceTo");
    assertThat(ask(oldKeyWithBothAuthorities)).isEqualTo(200);
    assertThat(replaceAll(steps.subList(6, steps.size()))).contains("rejects the old credentials");

    assertThat(ask(oldKeyWithBothAuthorities)).isEqualTo(401);
    String renewed = credential(home);
    assertThat(renewed.equals(personal)).as("serves the retired certificate").isFalse();
    assertThat(credential(home)).as("from the cache").isEqualTo(renewed);
    assertThat(warningFor(leaked, home))
        .contains("clusterctl get access rotated -n rotated --role view");
    assertThat(warningFor(cluster.kubeconfig(), home)).isEmpty();
    assertThat(ask(cluster.kubeconfig())).isEqualTo(200);
    assertThat(cluster.keys().values()).doesNotContainAnyElementsOf(keys.values());
    cluster.keys().forEach((name, part) -> keys.put("new " + name, part));
    assertThat(new Leaks(keys).inStack(stack)).isEmpty();

    List<String> workers = hosts(cluster.workerMachines());
    Optional<String> etcd = cluster.secret("rotated-etcd", "tls.crt");
    rotate(0, "--targets EtcdCA --to trust");
    assertThat(reader.follow("rotation.md", "Roll back a rotation"))
        .contains("only its old credentials");
    assertThat(cluster.secret("rotated-etcd", "tls.crt")).isEqualTo(etcd);
    assertThat(hosts(cluster.workerMachines())).containsExactlyInAnyOrderElementsOf(workers);

    LostKeys.delete(stack.api(), "rotated", "rotated-ca");
    assertThat(snapshot(1, "restore rotated --yes")).contains("RetiredKey", "--allow-retired-keys");
    assertThat(cluster.secret("rotated-ca", "tls.crt")).isEmpty();
    // The command names each restore after its second.
    long second = Instant.now().getEpochSecond();
    cluster.await("the next second", () -> Instant.now().getEpochSecond() > second);
    assertThat(snapshot(0, "restore rotated --yes --allow-retired-keys"))
        .contains("Restored", "does not contain the Nodes of these Machines");
    assertThat(ask(cluster.kubeconfig())).isEqualTo(200);

    cluster.deleteAndAwaitGone(cluster.builtIn(1, 1));
    assertThat(stack.ledger().live(cluster.name())).isEmpty();
  }

  private String replaceAll(List<Step> phase) throws Exception {
    List<String> before = hosts(cluster.machines());
    String output = reader.follow(phase);
    cluster.await(
        "four new hosts",
        () ->
            cluster.machines().size() == 4
                && Collections.disjoint(before, hosts(cluster.machines())));
    return output;
  }

  private String rotate(int exitCode, String options) {
    return Commands.clusterctl(
        stack.local().kubeconfig(),
        exitCode,
        "rotate cluster rotated -n rotated --timeout %d %s"
            .formatted(Settings.patience().toSeconds(), options));
  }

  private String snapshot(int exitCode, String command) {
    return Commands.clusterctl(
        stack.local().kubeconfig(), exitCode, "snapshot " + command + " -n rotated");
  }

  /** The certificate that kubectl gets from the plug-in. */
  private String credential(Path home) throws IOException {
    StringWriter text = new StringWriter();
    runPlugIn(home, "{}", text, text);
    return Mapper.json().readTree(text.toString()).at("/status/clientCertificateData").asText();
  }

  /** The plug-in's warning to a kubectl that trusts the authorities of this kubeconfig. */
  private String warningFor(String kubeconfig, Path home) {
    ObjectNode call = Mapper.json().createObjectNode();
    call.withObject("/spec/cluster")
        .put("certificate-authority-data", Config.fromKubeconfig(kubeconfig).getCaCertData());
    StringWriter warning = new StringWriter();
    runPlugIn(home, call.toString(), new StringWriter(), warning);
    return warning.toString();
  }

  private void runPlugIn(Path home, String call, StringWriter out, StringWriter err) {
    Map<String, String> environment =
        Map.of(
            "KUBECONFIG",
            stack.local().kubeconfig().toString(),
            "HOME",
            home.toString(),
            "KUBERNETES_EXEC_INFO",
            call);
    Terminal terminal =
        new Terminal(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            InputStream.nullInputStream(),
            false,
            environment,
            home,
            Clock.systemUTC());
    assertThat(Clusterctl.run(terminal, "credential", "rotated", "-n", "rotated", "--duration=12h"))
        .isZero();
  }

  private static List<String> hosts(List<ObjectNode> machines) {
    return machines.stream().map(machine -> machine.at("/spec/providerID").asText()).toList();
  }

  /** The status with which the cluster answers a kubeconfig. */
  private static int ask(String kubeconfig) {
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory())
            .withConfig(Config.fromKubeconfig(kubeconfig))
            .build()) {
      client.nodes().list();
      return 200;
    } catch (KubernetesClientException refused) {
      return refused.getCode();
    }
  }
}
