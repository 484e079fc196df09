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

/** What an upgrade writes to a workload cluster, over plain HTTP. */
class UpdateKubeadmConfigTest {
  private static final String CONFIG_MAP =
      """
      {"apiVersion":"v1","kind":"ConfigMap",
       "metadata":{"name":"kubeadm-config","namespace":"kube-system","resourceVersion":"1"},
       "data":{"ClusterConfiguration":"kubernetesVersion: v1.35.4"}}
      """;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> written = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() throws Exception {
    vertx
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /**
   * {@code kubeadm join} does not grant them. Without the second one the API server of a machine
   * that joins with v1.35.5 may not speak to any kubelet, and etcd is reached through these.
   */
  @Test
  void machinesOfANewVersionFindWhatTheirKubeadmExpectsToBeGranted() throws Exception {
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", "default").put("cluster", "c1").put("version", "v1.35.5");
    request.put("endpoint", "api.example.com:6443").putObject("clusterConfiguration");
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection =
            clients.connect("default/c1", kubeconfig(server.actualPort()))) {
      UpdateKubeadmConfig.update(
          new Visit(new Request(request), connection, ClusterCertificates.none()));
    }
    assertThat(written).hasSize(3);
    assertThat(written.get(0)).contains("\"kubeadm:cluster-admins\"", "\"cluster-admin\"");
    assertThat(written.get(1))
        .contains("\"kube-apiserver-kubelet-client\"", "\"system:kubelet-api-admin\"");
    assertThat(written.get(2)).as("the version, last").contains("v1.35.5");
  }

  /** Of the permissions the first is there already. */
  private void answer(HttpServerRequest request) {
    request.bodyHandler(body -> {
      HttpServerResponse response =
          request.response().putHeader("Content-Type", "application/json");
      if (body.length() > 0) {
        written.add(body.toString());
      }
      if (!request.path().endsWith("/clusterrolebindings")) {
        response.end(CONFIG_MAP);
      } else if (written.size() == 1) {
        response.setStatusCode(409).end("{\"kind\":\"Status\",\"code\":409}");
      } else {
        response.setStatusCode(201).end(body);
      }
    });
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
