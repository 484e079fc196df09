package io.clusterapi.controlplane.operation.restore;

import static io.clusterapi.controlplane.operation.PatientSettings.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.addons.UpdateKubeProxyTest;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a restore asks and deletes in the workload cluster, over plain HTTP. */
class RestoreVisitsTest {
  private final Vertx vertx = Vertx.vertx();
  private final ObjectNode nodes = object("v1", "NodeList");
  private final ObjectNode leases = object("coordination.k8s.io/v1", "LeaseList");
  private final ObjectNode request =
      Mapper.json().createObjectNode().put("kubeSystemUID", "system").put("revision", 100);
  private final List<String> deleted = new CopyOnWriteArrayList<>();
  private final HttpServer server =
      vertx
          .createHttpServer()
          .requestHandler(this::answer)
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join();
  private volatile int status = 200;

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void anOldApiServerCountsAsAliveWhateverItAnswers() {
    assertThatThrownBy(() -> visit(ConfirmControlPlaneGone::confirm))
        .hasMessageContaining("still answers");
    status = 500;
    assertThatThrownBy(() -> visit(ConfirmControlPlaneGone::confirm))
        .hasMessageContaining("shut down");
    status = 0;
    assertThat(visit(ConfirmControlPlaneGone::confirm)).isEqualTo(OperationResult.done());
  }

  @Test
  void onlySilentNodesWhoseHostsAreGoneAreDeleted() {
    request.putArray("machines").add("slow");
    addNode("cp-old", 99, true);
    addNode("slow", 99, true);
    addNode("scaled-away", 99, true);
    addNode("joined-by-hand", 99, false);
    addNode("just-joined", 101, true);
    assertThatThrownBy(() -> visit(DeleteOldNodes::delete))
        .hasMessageContaining("has not reported");
    assertThat(deleted).isEmpty();

    addNode("cp-new", 101, false);
    visit(DeleteOldNodes::delete);

    assertThat(deleted).containsExactly("cp-old", "scaled-away");
  }

  @Test
  void aClusterWithOtherDataIsNotTakenForRestored() {
    request.put("kubeSystemUID", "other");
    assertThatThrownBy(() -> visit(DeleteOldNodes::delete))
        .hasMessageContaining("is not running on the snapshot's data");
  }

  @Test
  void aNewApiServerThatDoesNotAnswerYetIsDescribedInPlainWords() {
    status = 0;
    assertThatThrownBy(() -> visit(DeleteOldNodes::delete))
        .hasMessage("the Machine's API server does not answer yet");
  }

  private void addNode(String name, int leaseRevision, boolean ofMachine) {
    leases
        .withArrayProperty("items")
        .addObject()
        .putObject("metadata")
        .put("name", name)
        .put("resourceVersion", Integer.toString(leaseRevision));
    ObjectNode metadata =
        nodes
            .withArrayProperty("items")
            .addObject()
            .putObject("metadata")
            .put("name", name)
            .put("uid", name);
    if (name.startsWith("cp-")) {
      metadata.putObject("labels").put("node-role.kubernetes.io/control-plane", "");
    }
    if (ofMachine) {
      metadata.putObject("annotations").put("cluster.x-k8s.io/machine", name);
    }
  }

  private OperationResult visit(Function<Visit, OperationResult> action) {
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection =
            clients.connect("default/c1", UpdateKubeProxyTest.kubeconfig(server.actualPort()))) {
      return action.apply(new Visit(new Request(request), connection, ClusterCertificates.none()));
    }
  }

  private void answer(HttpServerRequest call) {
    String name = call.path().substring(call.path().lastIndexOf('/') + 1);
    if (status == 0) {
      // As a load balancer without servers does.
      call.connection().close();
      return;
    }
    if (call.method().name().equals("DELETE")) {
      deleted.add(name);
    }
    ObjectNode body =
        switch (name) {
          case "nodes" -> nodes;
          case "leases" -> leases;
          case "pods" -> object("v1", "PodList");
          default ->
              object("v1", name.equals("kube-system") ? "Namespace" : "Node")
                  .set("metadata", Mapper.valueToTree(Map.of("name", name, "uid", "system")));
        };
    call.response()
        .setStatusCode(status)
        .putHeader("Content-Type", "application/json")
        .end(body.toString());
  }

  private static ObjectNode object(String apiVersion, String kind) {
    return Mapper.json().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
  }
}
