package io.clusterapi.controlplane.operation.addons;

import static io.clusterapi.controlplane.operation.PatientSettings.PATIENT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written to a workload cluster's CoreDNS, and in which order, over plain HTTP. */
class UpdateCoreDnsTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> written = new CopyOnWriteArrayList<>();
  private String image = "registry.k8s.io/coredns/coredns:v1.11.3";
  private String mounted = "Corefile";
  private String corefile = ".:53 {\\n    health\\n}\\n";
  private String container = "coredns";
  private boolean there = true;
  private String labels = "{\"k8s-app\":\"kube-dns\"}";
  private String dns = "{}";

  @AfterEach
  void stop() throws Exception {
    vertx
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void onlyTheImageChangesWhereTheConfigurationCanStay() throws Exception {
    update("");
    assertThat(written)
        .singleElement()
        .asString()
        .startsWith("deployments/coredns")
        .contains("registry.k8s.io/coredns/coredns:v1.12.1")
        .doesNotContain("volumes");
  }

  @Test
  void aTagThatFindsNoContainerIsNotIgnored() {
    container = "dns";

    assertThatThrownBy(() -> update("v1.12.0")).hasMessageContaining("no container named coredns");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{}", "{\"k8s-app\":\"kube-dns\",\"app.kubernetes.io/managed-by\":\"Helm\"}"})
  void theUsersOwnCoreDnsChangesOnlyForAnExplicitTag(String ownLabels) throws Exception {
    labels = ownLabels;
    dns = "{disabled: true}";

    update("");
    assertThat(written).isEmpty();

    update("v1.12.0");
    assertThat(written.get(0)).contains("coredns:v1.12.0");
    assertThat(written.get(1)).contains("disabled: true", "imageTag");
  }

  /** The old version must never read the new configuration, nor the new version the old one. */
  @Test
  void theOldVersionReadsTheOldConfigurationUntilItIsGone() throws Exception {
    image = "k8s.gcr.io/coredns:1.6.2";
    update("");
    assertThat(written).hasSize(4);
    assertThat(written.get(0)).startsWith("configmaps/coredns").contains("Corefile-backup");
    assertThat(written.get(1))
        .startsWith("deployments/coredns")
        .contains("Corefile-backup")
        .doesNotContain("image");
    assertThat(written.get(2)).startsWith("configmaps/coredns").contains("lameduck 5s");
    assertThat(written.get(3))
        .startsWith("deployments/coredns")
        .contains("registry.k8s.io/coredns/coredns:v1.12.1")
        .contains("\"key\":\"Corefile\"");
  }

  /** The service ended between the last two steps. */
  @Test
  void anUpgradeThatWasCutOffIsFinished() throws Exception {
    image = "k8s.gcr.io/coredns:1.6.2";
    mounted = "Corefile-backup";
    corefile = ".:53 {\\n    health {\\n        lameduck 5s\\n    }\\n}\\n";
    update("");
    assertThat(written)
        .singleElement()
        .asString()
        .contains("registry.k8s.io/coredns/coredns:v1.12.1")
        .contains("\"key\":\"Corefile\"");
  }

  @Test
  void aClusterWithAnotherDnsServerIsLeftWithoutIt() throws Exception {
    there = false;
    update("");
    assertThat(written).isEmpty();
  }

  @Test
  void aTagItCannotGoBackToIsToldToItsUser() {
    assertThatThrownBy(() -> update("v1.9.3"))
        .isInstanceOf(OperationFailure.class)
        .hasMessageContaining("clusterConfiguration.dns.imageTag is v1.9.3");
    assertThat(written).isEmpty();
  }

  private void update(String tag) throws Exception {
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", "default").put("cluster", "c1");
    request.put("version", "v1.34.0").put("dnsImageTag", tag);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection =
            clients.connect("default/c1", kubeconfig(server.actualPort()))) {
      UpdateCoreDns.update(new Visit(new Request(request), connection, ClusterCertificates.none()));
    }
  }

  private void answer(HttpServerRequest request) {
    request.bodyHandler(body -> {
      HttpServerResponse response =
          request.response().putHeader("Content-Type", "application/json");
      String path = request.path().replaceAll(".*/namespaces/kube-system/", "");
      if (body.length() > 0) {
        written.add(path + " " + body);
      }
      String found =
          switch (path) {
            case "deployments/coredns" -> there ? deployment() : "";
            case "configmaps/coredns" ->
                """
                {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"coredns",
                 "namespace":"kube-system","resourceVersion":"7"},"data":{"Corefile":"%s"}}
                """
                    .formatted(corefile);
            case "configmaps/kubeadm-config" ->
                """
                {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"kubeadm-config",
                 "namespace":"kube-system"},"data":{"ClusterConfiguration":"dns: %s"}}
                """
                    .formatted(dns);
            default -> "";
          };
      if (found.isEmpty()) {
        response.setStatusCode(404).end("{\"kind\":\"Status\",\"code\":404}");
      } else {
        response.end(found);
      }
    });
  }

  private String deployment() {
    return """
    {"apiVersion":"apps/v1","kind":"Deployment",
     "metadata":{"name":"coredns","namespace":"kube-system","labels":%s},
     "spec":{"template":{"spec":{"containers":[{"name":"%s","image":"%s"}],
      "volumes":[{"name":"config-volume","configMap":{"name":"coredns",
       "items":[{"key":"%s","path":"Corefile"}]}}]}}}}
    """
        .formatted(labels, container, image, mounted);
  }

  private static String kubeconfig(int port) {
    return """
    apiVersion: v1
    kind: Config
    current-context: c1
    contexts: [{name: c1, context: {cluster: c1, user: c1-admin}}]
    clusters: [{name: c1, cluster: {server: "http://127.0.0.1:%d"}}]
    users: [{name: c1-admin, user: {token: t}}]
    """
        .formatted(port);
  }
}
