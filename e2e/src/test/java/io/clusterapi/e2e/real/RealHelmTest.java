package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.chart.AllowedSources;
import io.clusterapi.cluster.chart.ChartInputs;
import io.clusterapi.cluster.chart.HelmFolders;
import io.clusterapi.cluster.chart.HelmProcess;
import io.clusterapi.cluster.chart.ReleaseChange;
import io.clusterapi.cluster.chart.Repositories;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.test.ChartServer;
import io.clusterapi.embedded.test.TunnelProxy;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.release.HelmRecords;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The embedded Helm changes releases in a real API server. */
@Tag("real")
@Tag("ci")
class RealHelmTest {
  private static final String SETTINGS =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: demo}
      data: {word: {{ .Values.word | default "none" }} }
      """;

  /** No Job ends here, since the cluster has no nodes. */
  private static final String JOB =
      """
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: %s, annotations: {%s}}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
      """;

  private static final Place DEMO = new Place("add-ons", "demo");

  private static final String WANTED = "labels: {demo: wanted}";
  private static final String PROTECTED = "annotations: {" + Protection.ANNOTATION + ": 'true'}";
  private static final String ALLOWED = "annotations: {" + Protection.ALLOW_DELETION + ": 'true'}";

  @TempDir Path folder;
  @TempDir Path temporary;
  private final Vertx vertx = Vertx.vertx();
  private Repositories repositories;
  private WorkloadConnection workload;
  private String kubeconfig;
  private HelmProcess helm;
  private String clusterMetadata = "";
  private String releaseMetadata = "";
  private Place owned;
  private HelmWork.Verdict verdict = new HelmWork.Verdict(null, true);

  @Test
  void aReleaseSurvivesACrashAndBadChartsMeetTheirLimits() throws Exception {
    try (RealApiServer server = new RealApiServer(folder);
        ChartServer charts = new ChartServer(Optional.empty());
        TunnelProxy proxy = new TunnelProxy();
        WorkloadClients clients =
            WorkloadClients.create(
                WorkloadSettings.defaults().withAllowedProxies(List.of(proxy.url("http"))))) {
      server.start();
      proxy.leadTo("127.0.0.1", URI.create(server.url()).getPort());
      JsonNode config =
          Mapper.json().readTree(server.ok("config", "view", "--flatten", "-o", "json"));
      config.withObject("/clusters/0/cluster").put("proxy-url", proxy.urlWithLogin("http"));
      workload = clients.connect("c1", config.toString());
      kubeconfig = workload.writeKubeconfig(config.toString());
      repositories =
          new Repositories(
              vertx,
              new AllowedSources(
                  List.of(), List.of("https://charts.example=" + charts.url("http"))),
              HttpClients.DIRECT);
      helm = new HelmProcess(new HelmFolders(temporary), 384, Duration.ofSeconds(60));
      charts.publish("1.0.0", SETTINGS + JOB.formatted("hook", "helm.sh/hook: post-install"));
      charts.publish("2.0.0", SETTINGS + JOB.formatted("work", ""));
      HelmRecords records = workload.helmRecords("add-ons", "demo");

      crashDuringInstall(records);
      int tunnels = proxy.requested().size();
      assertThat(deploy("1.0.0", "word: first")).isEqualTo(2);
      assertThat(proxy.requested()).hasSizeGreaterThan(tunnels);
      assertThat(deploy("1.0.0", "word: first")).isEqualTo(2);
      assertThat(server.ok("get", "configmap", "demo", "-nadd-ons", "-oyaml"))
          .contains("word: first");
      assertThat(deploy("2.0.0", "")).isEqualTo(3);
      assertThat(server.ok("get", "configmap", "demo", "-nadd-ons", "-oyaml"))
          .contains("word: none");
      assertThat(server.ok("get", "secrets", "-nadd-ons", "-oname")).hasLineCount(2);
      assertThat(records.findUnready(false)).isEmpty();
      assertThat(records.findUnready(true)).contains("Job add-ons/work");

      uninstall(DEMO, null);
      assertThat(records.findLast()).as("a release that another object deployed").isPresent();
      askAgainBeforeAnUninstall(records);
      guardAgainstAnotherChart(server, charts, records);
      keepTheObjectsOfAnInterruptedUninstall(server, charts, records);
      uninstall(DEMO, DEMO);
      removeAFailedInstall(charts, records);
      assertThat(server.ok("get", "configmaps,secrets", "-nadd-ons", "-oname")).isEmpty();

      adoptAGeneratedName();
      refuseBadCharts(charts);
      helm.folders().close();
      assertThat(temporary).isEmptyDirectory();
    } finally {
      vertx.close();
    }
  }

  private void crashDuringInstall(HelmRecords records) throws InterruptedException {
    Thread install = new Thread(new FutureTask<>(() -> deploy("1.0.0", "word: first")));
    install.start();
    try {
      Awaitility.await()
          .atMost(Settings.patience())
          .until(() -> records.findLast().isPresent() || !install.isAlive());
    } finally {
      install.interrupt();
      install.join();
    }
    assertThat(records.findLast().map(HelmRecords.Revision::status)).contains("pending-install");
  }

  private void askAgainBeforeAnUninstall(HelmRecords records) {
    String storedByRelease07 =
        """
        {"chart": "demo", "restores": 0, "obsolete": [%1$s], "place": %1$s, "deployed": %1$s}
        """
            .formatted(StoredJson.text(DEMO));
    assertThatThrownBy(
            () -> run(inputs(""), StoredJson.read(storedByRelease07, HelmWork.Change.class)))
        .hasMessageContaining("the management plane was upgraded");
    for (String changedMeanwhile : List.of(PROTECTED, WANTED)) {
      clusterMetadata = changedMeanwhile;
      assertThatThrownBy(() -> uninstall(DEMO, DEMO)).hasMessageContaining("planned again");
    }
    assertThat(records.findLast().orElseThrow().isDeployed()).isTrue();
  }

  /** Version 9 is published as demo, but its Chart.yaml has another name. */
  private void guardAgainstAnotherChart(
      RealApiServer server, ChartServer charts, HelmRecords records) throws Exception {
    charts.publish("other", "9.0.0", SETTINGS.replace("demo", "other"));
    clusterMetadata = WANTED;
    assertThatThrownBy(() -> deploy("9.0.0", ""))
        .hasMessageContaining("replace chart demo with chart other")
        .hasMessageContaining("no HelmChartProxy manages it");
    owned = DEMO;
    verdict = new HelmWork.Verdict(null, false);
    assertThatThrownBy(() -> deploy("9.0.0", "")).hasMessageContaining("planned again");
    verdict = new HelmWork.Verdict(null, true);
    clusterMetadata = WANTED + ", " + PROTECTED;
    assertThatThrownBy(() -> deploy("9.0.0", "")).hasMessageContaining("has deletion protection");
    assertThat(records.findLast().orElseThrow().number()).isEqualTo(3);

    // A failed attempt with another chart leaves the deployed chart as the one at stake.
    releaseMetadata = ALLOWED;
    charts.publish("other", "9.1.0", SETTINGS.replace("demo", "a, namespace: missing"));
    assertThatThrownBy(() -> deploy("9.1.0", "")).hasMessageContaining("missing");
    assertThat(records.readChartName(records.findLast().orElseThrow())).isEqualTo("other");
    releaseMetadata = "";
    assertThatThrownBy(() -> deploy("9.0.0", "")).hasMessageContaining("has deletion protection");

    releaseMetadata = ALLOWED;
    deploy("9.0.0", "");
    assertThat(server.ok("get", "configmaps", "-nadd-ons", "-oname").strip())
        .isEqualTo("configmap/other");
    releaseMetadata = "";
    clusterMetadata = WANTED;
  }

  private void keepTheObjectsOfAnInterruptedUninstall(
      RealApiServer server, ChartServer charts, HelmRecords records) throws Exception {
    String hook =
        SETTINGS.replace("demo", "a, namespace: missing, annotations: {helm.sh/hook: pre-delete}");
    charts.publish("2.2.0", SETTINGS + "---\n" + hook);
    deploy("2.2.0", "");
    String[] readUid = {"get", "configmap", "demo", "-nadd-ons", "-ojsonpath={.metadata.uid}"};
    String uid = server.ok(readUid);
    clusterMetadata = "";
    assertThatThrownBy(() -> uninstall(DEMO, DEMO)).hasMessageContaining("cannot uninstall");
    assertThat(records.findLast().orElseThrow().status()).isEqualTo("uninstalling");

    clusterMetadata = WANTED + ", " + PROTECTED;
    deploy("2.0.0", "");
    assertThat(server.ok(readUid)).isEqualTo(uid);
    clusterMetadata = "";
    owned = null;
  }

  private void removeAFailedInstall(ChartServer charts, HelmRecords records) throws Exception {
    charts.publish("2.1.0", SETTINGS + "---\n" + SETTINGS.replace("demo", "a, namespace: missing"));
    assertThatThrownBy(() -> deploy("2.1.0", "")).hasMessageContaining("missing");
    assertThat(records.findLast()).isPresent();
    uninstall(DEMO, null);
  }

  private void adoptAGeneratedName() {
    Place generated = new Place("add-ons", "demo-1798900000");
    deploy("2.0.0", "", generated, null);
    HelmRecords records = workload.helmRecords(generated.namespace(), generated.name());
    HelmWork.Search contested = new HelmWork.Search(List.of(), true, true, null);
    assertThat(deploy("2.0.0", "", DEMO, contested))
        .as("by its own mark")
        .isEqualTo(generated.name());
    records.markWriter(records.findLast().orElseThrow(), "another");
    assertThatThrownBy(() -> deploy("2.0.0", "", DEMO, contested))
        .hasMessageContaining("set spec.releaseName");
    assertThat(deploy("2.0.0", "", DEMO, new HelmWork.Search(List.of(), false, true, null)))
        .isEqualTo(generated.name());
    assertThat(deploy("2.0.0", "", DEMO, new HelmWork.Search(List.of(), true, false, "another")))
        .as("by the mark of its named predecessor")
        .isEqualTo(generated.name());
    assertThatThrownBy(
            () -> deploy("2.0.0", "", DEMO, new HelmWork.Search(List.of(), false, false, null)))
        .hasMessageContaining("To adopt release " + generated.name())
        .isInstanceOfSatisfying(
            OperationFailure.class,
            failure -> assertThat(failure.reason()).isEqualTo(HelmWork.COLLISION));
  }

  private void refuseBadCharts(ChartServer charts) throws Exception {
    charts.publish("3.0.0", "{{ fail (print \"no use for \" .Values.word) }}");
    charts.publish("4.0.0", "{{ range until 600 }}{{ repeat 1000000 \"x\" }}{{ end }}");
    charts.publish("5.0.0", "{{ range until 99999 }}{{ range until 99999 }}{{ end }}{{ end }}");
    assertThatThrownBy(() -> deploy("3.0.0", "word: sesame"))
        .hasMessageContaining("all.yaml")
        .hasMessageContaining("no use for [hidden]");
    assertThatThrownBy(() -> deploy("4.0.0", "")).hasMessageContaining("384 MiB");
    helm = new HelmProcess(helm.folders(), 384, Duration.ofSeconds(3));
    assertThatThrownBy(() -> deploy("5.0.0", "")).hasMessageContaining("3 s of CPU time");
  }

  private ChartInputs inputs(String values) {
    String chart =
        """
        metadata: {name: demo}
        spec: {repoURL: "https://charts.example", chartName: demo, namespace: add-ons, valuesTemplate: "%s",
          clusterSelector: {matchLabels: {demo: wanted}}, options: {timeout: 5m, upgrade: {maxHistory: 2}}}
        """
            .formatted(values);
    return new ChartInputs(
        (kind, name) ->
            Optional.of(
                (ObjectNode)
                    Manifests.value(
                        switch (kind.kind()) {
                          case "Cluster" -> "metadata: {name: c1, " + clusterMetadata + "}";
                          case "HelmReleaseProxy" ->
                              "metadata: {name: " + name + ", " + releaseMetadata + "}";
                          default -> chart;
                        },
                        Limits.DEFAULT)),
        "demo");
  }

  private void uninstall(Place place, Place deployed) {
    run(
        inputs(""),
        new HelmWork.Change("demo", List.of(place), null, null, 0, place, deployed, null, verdict));
  }

  private Object deploy(String version, String values) {
    return deploy(version, values, DEMO, null);
  }

  private Object deploy(String version, String values, Place place, HelmWork.Search search) {
    ChartInputs inputs = inputs(values);
    HelmWork.Render render = new HelmWork.Render("demo", version, "", "", "salt");
    return run(
        inputs,
        new HelmWork.Change(
            "demo",
            List.of(),
            render,
            inputs.render("c1", render).digest(),
            0,
            place,
            owned,
            search,
            verdict));
  }

  private Object run(ChartInputs inputs, HelmWork.Change change) {
    return new ReleaseChange(inputs, repositories, helm, workload, kubeconfig, () -> {})
        .run("c1", change);
  }
}
