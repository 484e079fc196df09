package io.clusterapi.e2e.daytwo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.rollout.UninstallGuard;
import io.clusterapi.simulation.replacement.HelmStub;
import io.clusterapi.simulator.http.Charts;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which releases the management plane adopts, hands over and uninstalls. */
@Tag("ci")
@Simulated
class ReleaseOwnershipTest {
  private static final String ADDONS = "addons.cluster.x-k8s.io/v1alpha1";
  private static final String CHART = "HelmChartProxy";
  private static final String RELEASE = "HelmReleaseProxy";
  private static final String SYSTEM = "kube-system";
  private static final String GENERATED = "cilium-1-1798900000";
  private static final String ADOPT = "addons.clusterapi.io/adopt-generated-releases";
  private final Stack stack;
  private TestCluster cluster;
  private KubernetesClient inside;

  ReleaseOwnershipTest(Stack stack) {
    this.stack = stack;
  }

  @AfterEach
  void deleteTheCluster() throws InterruptedException {
    inside.close();
    cluster.delete();
    cluster.awaitGone();
  }

  @Test
  void aLabelHandsTheReleaseOverInPlace() throws Exception {
    create("chart-switched-by-label.yaml", "switched", "switch");
    awaitReleases("network-current Ready");
    String agent = findAgent().orElseThrow();
    editChart("network-next", "version: 1.20.9");
    label("next");
    awaitReleases("network-current HelmReleasePending", "network-current ChartUnavailable");
    editChart("network-next", "version: 1.20.0");
    awaitReleases("network-current Ready");

    String proxy = stack.api().names(ADDONS, RELEASE, cluster.namespace()).getFirst();
    stack.api().delete(ADDONS, RELEASE, cluster.namespace(), proxy);
    awaitReleases("network-current Ready");
    assertThat(findAgent()).hasValue(agent);

    label("none");
    awaitReleases();
    assertThat(findAgent()).isEmpty();
  }

  @Test
  void anotherChartDoesNotReplaceTheReleaseOfAProtectedCluster() throws Exception {
    create("chart-switched-by-label.yaml", "replaced", "replaced", "switch");
    awaitReleases("network-current Ready");
    String agent = findAgent().orElseThrow();
    annotate(TestCluster.CORE, "Cluster", "replaced", Protection.ANNOTATION + ": 'true'");
    try {
      editChart(
          "network-next",
          "releaseName: network-current, chartName: tigera-operator, version: v3.31.7");
      label("next");
      Thread.sleep(20_000);
      assertThat(findAgent()).hasValue(agent);
      awaitReleases("network-current UninstallHeld", "network-current UninstallHeld");

      // Without its HelmReleaseProxy, only Helm's record tells which chart the release has.
      stack.api().delete(ADDONS, RELEASE, cluster.namespace(), findFirstRelease());
      Thread.sleep(20_000);
      awaitReleases("network-current UninstallHeld");
      assertThat(stack.ledger().history("replaced", "helm-object")).isEmpty();

      annotate(ADDONS, RELEASE, findFirstRelease(), Protection.ALLOW_DELETION + ": 'true'");
      awaitReleases("network-current Ready");
      assertThat(stack.ledger().history("replaced", "helm-object"))
          .map(CloudLedger.Entry::id)
          .containsExactly(agent);
      editChart("network-next", "chartName: cilium, version: 1.20.0");
      awaitReleases("network-current UninstallHeld");
    } finally {
      annotate(TestCluster.CORE, "Cluster", "replaced", Protection.ANNOTATION + ": null");
    }
  }

  @Test
  void theHandoverOfTheManualUninstallsNothing() throws Exception {
    create("chart-generated-name.yaml", "manual", "manual", "heir");
    String page =
        Files.readString(Path.of(System.getProperty("capi.root"), "docs/guide/addons.md"));
    String section = page.substring(page.indexOf("### Hand a release over"));
    ObjectNode successor = ClassCluster.yaml(section.split("```(yaml)?", 3)[1].stripIndent());
    successor.withObject("/metadata").put("namespace", cluster.namespace());
    successor.withObject("/spec").put("repoURL", "https://helm.cilium.io");
    ObjectNode predecessor = successor.deepCopy();
    predecessor.withObject("/metadata").put("name", "orders").remove("annotations");
    predecessor.withObject("/spec").put("valuesTemplate", "replicas: 1");
    label("standard");
    stack.api().apply(predecessor);
    awaitReleases("orders Ready");

    stack.api().apply(successor);
    Thread.sleep(60_000);
    assertThat(section).contains("kubectl delete helmchartproxy orders\n");
    stack.api().delete(ADDONS, CHART, cluster.namespace(), "orders");
    Thread.sleep(20_000);
    assertThat(stack.ledger().history("manual", "helm-object")).isEmpty();
    awaitReleases("orders Ready");
    assertThat(findFirstRelease()).startsWith(successor.at("/metadata/name").asText());
  }

  @Test
  void aRecreatedReleaseProxyDoesNotTakeTheHeldReleaseOfAnotherInstance() throws Exception {
    create("chart-switched-by-label.yaml", "instances", "switch");
    String instance = "chartName: example-app, version: 1.0.0";
    editChart("network-current", instance);
    editChart("network-next", instance + ", clusterSelector: {matchLabels: {network: current}}");
    awaitReleases("network-current Ready", "network-next Ready");
    annotate(ADDONS, CHART, "network-next", UninstallGuard.KEEP_RELEASES + ": ''");
    editChart("network-next", "clusterSelector: {matchLabels: {network: none}}");
    awaitReleases("network-current Ready", "network-next UninstallHeld");

    stack.api().delete(ADDONS, RELEASE, cluster.namespace(), findFirstRelease());
    Thread.sleep(20_000);
    awaitReleases("network-current Ready", "network-next UninstallHeld");
  }

  @Test
  void aGeneratedNameIsAdoptedOnlyOnRequest() throws Exception {
    create("chart-generated-name.yaml", "generated", "heir");
    installByHand(GENERATED, "cilium-1.20.0");
    installByHand("vsphere-csi-1798900000", "vsphere-csi-3.8.1");
    String agent = findAgent().orElseThrow();
    label("inherited");
    awaitReleases("inherited HelmInstallOrUpgradeFailed");
    assertThat(stack.api().list(ADDONS, RELEASE, cluster.namespace()).items().toString())
        .contains(GENERATED, ADOPT);
    annotate(TestCluster.CORE, "Cluster", "heir", ADOPT + ": 'true'");
    awaitReleases(GENERATED + " Ready");

    annotate(TestCluster.CORE, "Cluster", "heir", ADOPT + ": null");
    stack.api().delete(ADDONS, RELEASE, cluster.namespace(), findFirstRelease());
    awaitReleases(GENERATED + " Ready");
    assertThat(findAgent()).hasValue(agent);
  }

  @Test
  void onlyItsOwnReleaseIsUninstalled() throws Exception {
    create("chart-generated-name.yaml", "foreign", "heir");
    editChart("inherited", "valuesTemplate: 'failingHook: true'");
    failAndDeselect("inherited HelmInstallOrUpgradeFailed");
    assertThat(findAgent()).as("after its own failed install").isEmpty();

    installByHand("db", "cilium-1.20.0");
    String agent = findAgent().orElseThrow();
    // A release with a chosen name may be another instance of the chart.
    failAndDeselect("inherited HelmInstallOrUpgradeFailed");
    editChart("inherited", "releaseName: db, repoURL: 'https://charts.invalid'");
    failAndDeselect("db RepositoryNotAllowed");
    assertThat(findAgent()).as("after a rejected chart").hasValue(agent);
    editChart("inherited", "repoURL: 'https://helm.cilium.io'");
    failAndDeselect("db HelmInstallOrUpgradeFailed");
    assertThat(findAgent()).as("after a failed adoption").hasValue(agent);
  }

  private void failAndDeselect(String failure) {
    label("inherited");
    awaitReleases(failure);
    label("none");
    awaitReleases();
  }

  private String findFirstRelease() {
    return stack.api().names(ADDONS, RELEASE, cluster.namespace()).getFirst();
  }

  private void annotate(String version, String kind, String name, String annotation) {
    stack
        .api()
        .patch(
            version,
            kind,
            cluster.namespace(),
            name,
            ClassCluster.yaml("metadata: {annotations: {" + annotation + "}}"));
  }

  private void create(String file, String namespace, String name) throws Exception {
    create(file, namespace, name, name);
  }

  /**
   * The ledger knows a cluster only by its name, so a test that reads it needs a name of its own.
   */
  private void create(String file, String namespace, String name, String nameInFile)
      throws Exception {
    String text = Files.readString(Settings.reportedInputs("managed").resolve(file));
    for (ManifestObject object :
        Manifests.read(text.replace("name: " + nameInFile, "name: " + name), Limits.DEFAULT)) {
      object.tree().withObject("/metadata").put("namespace", namespace);
      stack.api().apply(object.tree());
    }
    cluster = new TestCluster(stack, namespace, name).awaitReady(1, 0);
    inside = WorkloadCluster.client(cluster);
  }

  private void installByHand(String release, String chart) throws IOException {
    byte[] archive = Charts.find("/charts/" + chart + ".tgz").orElseThrow();
    assertThat(new HelmStub(inside, SYSTEM, release).deploy(archive, "Install complete", false))
        .isEmpty();
  }

  private void label(String network) {
    stack
        .api()
        .patch(
            TestCluster.CORE,
            "Cluster",
            cluster.namespace(),
            cluster.name(),
            ClassCluster.yaml("metadata: {labels: {network: " + network + "}}"));
  }

  private void editChart(String name, String spec) {
    stack
        .api()
        .patch(ADDONS, CHART, cluster.namespace(), name, ClassCluster.yaml("spec: {" + spec + "}"));
  }

  private Optional<String> findAgent() {
    return Optional.ofNullable(
            inside.apps().daemonSets().inNamespace(SYSTEM).withName("simulated-cilium").get())
        .map(agent -> agent.getMetadata().getUid());
  }

  private void awaitReleases(String... states) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          List<ObjectNode> releases =
              stack.api().list(ADDONS, RELEASE, cluster.namespace()).items();
          assertThat(releases)
              .as(
                  "%s",
                  releases.stream()
                      .map(release -> release.at("/status/conditions/0/message"))
                      .toList())
              .map(release ->
                  release.at("/spec/releaseName").asText()
                      + " "
                      + Conditions.reason(Conditions.read(release), "Ready"))
              .containsExactly(states);
        });
  }
}
