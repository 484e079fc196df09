package io.clusterapi.controlplane.operation.addons;

import static io.clusterapi.controlplane.operation.PatientSettings.PATIENT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.ClusterCertificates;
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

/** What is written to a workload cluster's kube-proxy, over plain HTTP. */
public class UpdateKubeProxyTest {
  private static final String DAEMON_SET =
      """
      {"apiVersion":"apps/v1","kind":"DaemonSet",
       "metadata":{"name":"kube-proxy","namespace":"kube-system"},
       "spec":{"template":{"spec":{"containers":[
        {"name":"exporter","image":"example.com/exporter:v1"},
        {"name":"kube-proxy","image":"registry.k8s.io/kube-proxy:v1.35.3"}]}}}}
      """;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> written = new CopyOnWriteArrayList<>();
  private boolean there = true;

  @AfterEach
  void stop() throws Exception {
    vertx
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void onlyItsImageIsChanged() throws Exception {
    update("v1.35.4", "");
    update("v1.35.4", "example.com/k8s");
    assertThat(written).hasSize(2).noneMatch(patch -> patch.contains("exporter"));
    assertThat(written.get(0)).contains("\"registry.k8s.io/kube-proxy:v1.35.4\"");
    assertThat(written.get(1)).contains("\"example.com/k8s/kube-proxy:v1.35.4\"");
  }

  @Test
  void oneOfTheWantedVersionIsLeftAlone() throws Exception {
    update("v1.35.3", "");
    assertThat(written).isEmpty();
  }

  /** Cilium and others take its place. */
  @Test
  void aClusterWithoutItIsLeftWithoutIt() throws Exception {
    there = false;
    update("v1.35.4", "");
    assertThat(written).isEmpty();
  }

  private void update(String version, String imageRepository) throws Exception {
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
    request.put("version", version).put("imageRepository", imageRepository);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection =
            clients.connect("default/c1", kubeconfig(server.actualPort()))) {
      UpdateKubeProxy.update(
          new Visit(new Request(request), connection, ClusterCertificates.none()));
    }
  }

  private void answer(HttpServerRequest request) {
    request.bodyHandler(body -> {
      HttpServerResponse response =
          request.response().putHeader("Content-Type", "application/json");
      if (body.length() > 0) {
        written.add(body.toString());
      }
      if (there && request.path().endsWith("/namespaces/kube-system/daemonsets/kube-proxy")) {
        response.end(DAEMON_SET);
      } else {
        response.setStatusCode(404).end("{\"kind\":\"Status\",\"code\":404}");
      }
    });
  }

  public static String kubeconfig(int port) {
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
