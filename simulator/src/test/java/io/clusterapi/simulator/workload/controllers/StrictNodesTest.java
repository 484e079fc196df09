package io.clusterapi.simulator.workload.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictNodesTest {
  private static final String UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";
  private static final String NOT_READY = "node.kubernetes.io/not-ready";
  private static final String EARLY = "hostNetwork: true, tolerations: [{operator: Exists}], ";
  private static final String PLUGIN =
      EARLY
          + "volumes: [{name: v, hostPath: {path: /etc/cni/net.d}}], containers: [{name: c}], "
          + "initContainers: [{name: i, volumeMounts: [{name: v, readOnly: false}]}]";

  @TempDir Path folder;
  private final Map<String, NodeHost> hosts = new TreeMap<>();
  private Writer writer;
  private Controllers controllers;

  @BeforeEach
  void twoNewNodes() {
    writer = new Writer(ObjectStore.open(folder.resolve("objects.jsonl")), Clock.systemUTC());
    controllers = new Controllers(writer, true, true, "pem", Images.NONE, () -> "", _ -> {});
    writer.create("", "namespaces", "", Json.template("metadata: {name: kube-system}"));
    writer.create("", "namespaces", "", Json.template("metadata: {name: kube-node-lease}"));
    join("a");
    join("b");
  }

  @Test
  void withoutAPluginOnlyPodsOfTheHostsNetworkRun() {
    install("DaemonSet", "proxy", EARLY + "containers: [{name: c}]");
    install("DaemonSet", "logs", EARLY.replace("true", "false") + "containers: [{name: c}]");

    assertThat(node("a").path("status").toString())
        .contains("KubeletNotReady", "NetworkPluginNotReady");
    assertThat(taints("a")).containsExactly(UNINITIALIZED, NOT_READY);
    assertThat(countReady("proxy")).isEqualTo(2);
    assertThat(countReady("logs")).isZero();

    install("DaemonSet", "any", PLUGIN);
    assertThat(taints("a")).containsExactly(UNINITIALIZED);
    assertThat(countReady("logs")).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "net.d, net.d/, ab",
    "/etc/cni/net.d, /etc/cni, ab",
    "/etc/cni/net.d, /var/log, ''",
    "readOnly: false, readOnly: true, ''",
    "hostNetwork: true, hostNetwork: false, ''",
    "operator: Exists, key: other, ''",
    "volumes:, 'nodeSelector: {name: b}, volumes:', b"
  })
  void aPluginMustRunOnTheNodeAndWriteItsFile(String from, String to, String ready) {
    install("DaemonSet", "calico-node", PLUGIN.replace(from, to));
    assertThat(readyNodes()).isEqualTo(ready);
  }

  @Test
  void aRemovedPluginIsMissedOnlyByNewNodes() {
    install("DaemonSet", "any", PLUGIN);
    writer.store().remove(ObjectKey.of("apps", "daemonsets", "kube-system", "any"));
    join("c");
    assertThat(readyNodes()).isEqualTo("ab");
  }

  @Test
  void aRestartedNodeGetsItsNetworkBack() {
    power("a", false);
    install("DaemonSet", "any", PLUGIN);
    power("b", false);
    assertThat(readyNodes()).isEmpty();
    power("a", true);
    power("b", true);
    assertThat(readyNodes()).isEqualTo("ab");
    assertThat(taints("a")).containsExactly(UNINITIALIZED);
  }

  @Test
  void calicosOperatorNeedsAnInstallation() {
    install("Deployment", "any", EARLY + "containers: [{name: c, image: tigera/operator}]");
    assertThat(readyNodes()).isEmpty();
    writer
        .store()
        .put(
            ObjectKey.of("operator.tigera.io", "installations", "", "default"),
            Json.template("metadata: {name: default}"));
    controllers.reconcile(hosts);
    assertThat(readyNodes()).isEqualTo("ab");
  }

  @ParameterizedTest
  @CsvSource({
    "any, provider-aws/cloud-controller-manager, --cloud-provider=aws, false",
    "any, cloud-provider-vsphere, --cloud-provider=vsphere, false",
    "any, cloud-provider-vsphere/csi/driver, --v=2, true",
    "any, cluster-autoscaler, --cloud-provider=aws, true",
    "cloud-controller-manager, pause, --v=2, true"
  })
  void aCloudControllerCountsByItsProgram(
      String name, String image, String argument, boolean tainted) {
    install(
        "Deployment",
        name,
        EARLY + "containers: [{name: c, image: %s, args: ['%s']}]".formatted(image, argument));
    assertThat(taints("b").contains(UNINITIALIZED)).isEqualTo(tainted);
    assertThat(readyNodes()).isEmpty();
  }

  @Test
  void theExampleForAzureInitializesNodesBeforeTheyHaveANetwork() throws IOException {
    for (JsonNode object :
        Json.documents(Files.readString(Path.of("../examples/azure-cloud-provider.yaml")))) {
      if (object.path("apiVersion").asText().equals("apps/v1")) {
        install((ObjectNode) object);
      }
    }
    assertThat(taints("b")).containsExactly(NOT_READY);
  }

  @Test
  void aLabelMakesOneClusterStrict() {
    controllers = new Controllers(writer, true, false, "pem", Images.NONE, () -> "", _ -> {});
    writer.update(
        ObjectKey.core("nodes", "", "a"),
        node -> node.withObject("/metadata/labels").put("simulator.clusterapi.io/strict", "true"));

    join("c");

    assertThat(readyNodes()).isEmpty();
  }

  private void join(String name) {
    String node =
        """
        metadata: {name: %1$s, labels: {name: %1$s, kubernetes.io/os: linux}}
        spec: {taints: [{key: %2$s, value: "true", effect: NoSchedule}]}
        """
            .formatted(name, UNINITIALIZED);
    writer.create("", "nodes", "", Json.template(node));
    hosts.put(
        name,
        new NodeHost(name, name, name, name, "", "", "", "", "", "", false, true, true, false));
    controllers.reconcile(hosts);
  }

  private void power(String node, boolean on) {
    hosts.put(node, hosts.get(node).withPower(true, on));
    controllers.hostChanged(node);
    controllers.reconcile(hosts);
  }

  private void install(String kind, String name, String podSpec) {
    install(
        Json.template(
            """
            apiVersion: apps/v1
            kind: %1$s
            metadata: {name: %2$s}
            spec:
              selector: {matchLabels: {app: %2$s}}
              template: {metadata: {labels: {app: %2$s}}, spec: {%3$s}}
            """
                .formatted(kind, name, podSpec)));
  }

  private void install(ObjectNode workload) {
    String plural = workload.path("kind").asText().toLowerCase(Locale.ROOT) + "s";
    writer.create("apps", plural, "kube-system", workload);
    controllers.reconcile(hosts);
  }

  private int countReady(String daemonSet) {
    return writer
        .get(ObjectKey.of("apps", "daemonsets", "kube-system", daemonSet))
        .orElseThrow()
        .at("/status/numberReady")
        .asInt();
  }

  private String readyNodes() {
    return String.join(
        "", hosts.keySet().stream().filter(name -> Placement.ready(node(name))).toList());
  }

  private List<String> taints(String node) {
    return node(node).at("/spec/taints").findValuesAsText("key");
  }

  private ObjectNode node(String name) {
    return writer.get(ObjectKey.core("nodes", "", name)).orElseThrow();
  }
}
