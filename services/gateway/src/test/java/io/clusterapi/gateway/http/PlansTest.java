package io.clusterapi.gateway.http;

import static io.clusterapi.gateway.http.GatewayClient.ADMIN;
import static io.clusterapi.gateway.http.GatewayClient.EDITOR;
import static io.clusterapi.gateway.http.GatewayClient.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.planning.MachineChange;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans through a gateway. The owners' forecasts echo the replicas that they are asked about. */
class PlansTest {
  private static final String PLANS =
      "/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/default/plans";
  private static final String CORE = "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/";

  @TempDir static Path folder;
  private static GatewayServer gateway;
  private static GatewayClient client;
  private static ObjectNode shop;
  private static volatile boolean ownerIsDown;

  @BeforeAll
  static void start() throws IOException {
    gateway =
        new GatewayServer(
            folder,
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE, Owner.provider("aws")));
    gateway.serve((_, request) -> forecast(request));
    client = new GatewayClient(gateway);
    String example = Files.readString(Path.of("../../examples/aws-topology.yaml"));
    for (var manifest : Manifests.read(example, Limits.DEFAULT)) {
      if (manifest.tree().path("kind").asText().equals("Cluster")) {
        shop = manifest.tree();
      } else {
        store(manifest.tree().toString());
      }
    }
    String machineSpec =
        """
        {"clusterName":"demo","version":"v1.34.6","bootstrap":{"dataSecretName":"data"},
         "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"%s","name":"aws-worker"}}
        """;
    store(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"demo"},
         "spec":{"paused":true,"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"demo"}}}
        """);
    store(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment",
         "metadata":{"name":"md","labels":{"cluster.x-k8s.io/cluster-name":"demo"}},
         "spec":{"clusterName":"demo","replicas":1,"selector":{},"template":{"spec":%s}}}
        """
            .formatted(machineSpec.formatted("AWSMachineTemplate")));
    store(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Machine","metadata":{"name":"m",
          "labels":{"cluster.x-k8s.io/cluster-name":"demo","cluster.x-k8s.io/deployment-name":"md"},
          "ownerReferences":[{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineSet","name":"set","uid":"1","controller":true}]},
         "spec":%s}
        """
            .formatted(machineSpec.formatted("AWSMachine")));
  }

  private static Future<ObjectNode> forecast(ObjectNode request) {
    if (ownerIsDown) {
      return Future.failedFuture(ApiFailure.unavailable(1, "machine-svc does not answer"));
    }
    ObjectNode answer = Mapper.json().createObjectNode();
    for (JsonNode object : request.path("objects")) {
      answer
          .putArray(object.path("kind").asText() + "/" + object.at("/metadata/name").asText())
          .add(Mapper.valueToTree(MachineChange.creation(object.at("/spec/replicas").asInt(), "")));
    }
    return Future.succeededFuture(answer);
  }

  @AfterAll
  static void stop() {
    client.close();
    gateway.close();
  }

  @Test
  void aNewClusterShowsTheObjectsAndMachinesOfItsClassAndIsNotStored() {
    JsonNode plan = plan(EDITOR, "shop", create(shop)).body();

    assertThat(plan.path("allowed").asBoolean()).as(plan.toString()).isTrue();
    assertThat(summarize(plan, "objects", "kind"))
        .contains(
            "Create Cluster",
            "Create AWSCluster",
            "Create KubeadmControlPlane",
            "Create MachineDeployment");
    assertThat(summarize(plan, "machines", "ownerKind"))
        .containsExactlyInAnyOrder("Create KubeadmControlPlane", "Create MachineDeployment");
    assertThat(client.get(CORE + "clusters/shop").code()).isEqualTo(404);
  }

  @Test
  void aPatchShowsItsFieldsAndAsksTheOwnerAboutTheChangedObject() {
    JsonNode plan = plan(ADMIN, "demo", patch("MachineDeployment", "md", "'replicas':4")).body();

    assertThat(plan.at("/objects/0/fields"))
        .hasToString("[{\"path\":\"spec.replicas\",\"before\":1,\"after\":4}]");
    assertThat(plan.at("/machines/0/count").asInt()).isEqualTo(4);
    assertThat(plan.path("notes").toString()).contains("While the Cluster is paused");
    assertThat(client.get(CORE + "machinedeployments/md").body().at("/spec/replicas").asInt())
        .isEqualTo(1);
  }

  @Test
  void aChangedConfigOfAPoolWarnsOfItsRollout() throws IOException {
    store(
        """
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","kind":"KubeadmConfig","metadata":{"name":"mp",
          "ownerReferences":[{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachinePool","name":"mp","uid":"2","controller":true}]},
         "spec":{"preKubeadmCommands":["a"]}}
        """);
    String change =
        patch("KubeadmConfig", "mp", "'preKubeadmCommands':['b']")
            .replace("cluster.x-k8s.io", "bootstrap.cluster.x-k8s.io");

    JsonNode plan = plan(ADMIN, "demo", change).body();

    assertThat(plan.path("notes").toString())
        .contains("The change of KubeadmConfig mp may replace all Machines of MachinePool mp.");
    assertThat(plan.path("complete").asBoolean()).isFalse();
  }

  @Test
  void aResumedClusterShowsTheWorkThatWaited() {
    JsonNode plan = plan(EDITOR, "demo", patch("Cluster", "demo", "'paused':false")).body();

    assertThat(summarize(plan, "machines", "ownerName")).containsExactly("Create md");
  }

  @Test
  void aDeletedMachineIsReplacedUnlessItsOwnerGoesToo() {
    JsonNode ofCluster = plan(EDITOR, "demo", delete("Cluster", "demo")).body();

    assertThat(summarize(ofCluster, "objects", "name")).containsExactly("Delete demo", "Delete md");
    assertThat(summarize(ofCluster, "machines", "name")).containsExactly("Delete m");
    assertThat(summarize(plan(EDITOR, "demo", delete("Machine", "m")).body(), "machines", "name"))
        .containsExactly("Replace m");
    JsonNode ofBoth =
        plan(EDITOR, "demo", delete("Machine", "m") + "," + delete("MachineDeployment", "md"))
            .body();
    assertThat(summarize(ofBoth, "machines", "name")).containsExactly("Delete m");
    assertThat(client.get(CORE + "clusters/demo").body().at("/metadata/deletionTimestamp").asText())
        .isEmpty();
    assertThat(client.get(CORE + "machines/m").code()).isEqualTo(200);
  }

  @Test
  void refusalsNameTheirFieldOrTheMissingRightAndShowNoEffects() {
    String negative = patch("MachineDeployment", "md", "'template':{'spec':{'version':'new'}}");
    JsonNode invalid = plan(ADMIN, "demo", negative).body();
    JsonNode forbidden = plan(VIEWER, "demo", delete("Cluster", "demo")).body();

    assertThat(invalid.at("/refusals/0/field").asText()).isEqualTo("spec.template.spec.version");
    assertThat(forbidden.at("/refusals/0/code").asInt()).isEqualTo(403);
    assertThat(forbidden.path("allowed").asBoolean()).isFalse();
    assertThat(forbidden.path("machines")).isEmpty();
    assertThat(plan(ADMIN, "other", delete("Machine", "m")).body().toString())
        .contains("the object belongs to Cluster demo");
  }

  @Test
  void aClassThatTheUserMayNotReadStaysHidden() {
    ObjectNode foreign = shop.deepCopy();
    foreign.withObject("/spec/topology/classRef").put("namespace", "platform");

    JsonNode plan = plan(EDITOR, "shop", create(foreign)).body();

    assertThat(plan.path("complete").asBoolean()).isFalse();
    assertThat(plan.path("notes").toString()).contains("no permission to read", "platform");
    assertThat(summarize(plan, "objects", "kind")).containsExactly("Create Cluster");
  }

  @Test
  void aTopologyThatNamesASecretIsRefusedIfAWriterOfItMayNotReadSecrets() {
    String addFile =
        """
        {"action":"patch","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","kind":"KubeadmConfigTemplate","name":"aws-worker",
         "patch":{"spec":{"template":{"spec":{"files":[{"path":"/key","contentFrom":{"secret":{"name":"key","key":"a"}}}]}}}}}
        """;
    ObjectNode marked = shop.deepCopy();
    marked.withObject("/metadata/annotations").put(UsedSecrets.RESTRICTED_BY, "edith");

    assertThat(plan(ADMIN, "shop", create(shop) + "," + addFile).body().path("refusals")).isEmpty();
    assertThat(
            plan(ADMIN, "shop", create(marked) + "," + addFile)
                .body()
                .at("/refusals/0/message")
                .asText())
        .contains("Secret default/key", "edith");
  }

  @Test
  void anOutageGivesNoPartOfAPlan() {
    ownerIsDown = true;
    Reply reply = plan(ADMIN, "demo", patch("MachineDeployment", "md", "'replicas':0"));
    ownerIsDown = false;

    assertThat(reply.code()).isEqualTo(503);
  }

  @Test
  void malformedPlansAreRefusedByTheirField() {
    String one = delete("Machine", "m");

    assertThat(plan(ADMIN, "demo", "").message()).startsWith("changes: expected");
    assertThat(plan(ADMIN, "demo", String.join(",", Collections.nCopies(51, one))).message())
        .startsWith("changes: expected");
    assertThat(plan(ADMIN, "demo", one + "," + one).message()).startsWith("changes[1]: an earlier");
    assertThat(plan(ADMIN, "demo", delete("Machine", "")).message()).startsWith("changes[0].name");
    assertThat(plan(ADMIN, "a,b", one).message()).startsWith("cluster: expected");
    assertThat(
            plan(ADMIN, "demo", delete("Secret", "s").replace("cluster.x-k8s.io/v1beta2", "v1"))
                .message())
        .startsWith("changes[0]: expected the apiVersion and kind");
    assertThat(client.get(PLANS).code()).isEqualTo(405);
  }

  @Test
  void aProtectedClusterRefusesItsDeletionAndARequestShowsWhatItDestroys() throws IOException {
    String cluster =
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"kept",
         "annotations":{"operations.clusterapi.io/deletion-protection":"%s"}},
         "spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"kept"}}}
        """;
    assertThat(client.post(CORE + "clusters", cluster.formatted("yes")).message())
        .contains("must be true or false");
    String uid =
        client
            .post(CORE + "clusters?fieldManager=kustomize-controller", cluster.formatted("true"))
            .body()
            .at("/metadata/uid")
            .asText();
    storeSnapshot("old", uid, 1, "Ready");
    storeSnapshot("newest", uid, 2, "Ready");
    storeSnapshot("failed", uid, 3, "Stalled");
    storeSnapshot("of-a-namesake", "other", 4, "Ready");
    String request =
        """
        {"action":"create","object":{"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"DeletionRequest",
         "metadata":{"name":"r"},"spec":{"clusterName":"kept","clusterUID":"%s","gracePeriod":"1h"}}}
        """;

    JsonNode refused = plan(ADMIN, "kept", delete("Cluster", "kept")).body();
    JsonNode requested = plan(ADMIN, "kept", request.formatted(uid)).body();

    assertThat(refused.at("/refusals/0/message").asText()).contains("it is protected");
    assertThat(refused.has("destroys")).isFalse();
    assertThat(summarize(requested, "objects", "name")).containsExactly("Create r", "Delete kept");
    assertThat(requested.at("/destroys/newestSnapshot/name").asText()).isEqualTo("newest");
    assertThat(requested.path("notes").toString())
        .contains("Remove the Cluster's manifest from Git", "The deletion waits");
    assertThat(plan(ADMIN, "kept", request.formatted("other")).body().has("destroys")).isFalse();
  }

  private static void storeSnapshot(String name, String uid, int day, String state)
      throws IOException {
    String json =
        """
        {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"EtcdSnapshot","metadata":{"namespace":"default","name":"%s"},
         "status":{"clusterUID":"%s","takenAt":"2027-01-0%dT00:00:00Z","conditions":[{"type":"%s","status":"True"}]}}
        """
            .formatted(name, uid, day, state);
    gateway
        .service(Owner.CONTROLPLANE)
        .store()
        .create(Kinds.of(EtcdSnapshot.class), (ObjectNode) Mapper.json().readTree(json), List.of())
        .await()
        .indefinitely();
  }

  @Test
  void aShortRequestCannotLoadManyLargeObjects() throws IOException {
    String labels =
        IntStream.range(0, 15_000)
            .mapToObj("\"a%d\":\"\""::formatted)
            .collect(Collectors.joining(","));
    List<String> changes = new ArrayList<>();
    for (String name : List.of("large-a", "large-b", "large-c", "large-d")) {
      store(
          """
          {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","kind":"KubeadmConfigTemplate",
           "metadata":{"name":"%s","labels":{%s}},"spec":{"template":{"spec":{"format":"cloud-config"}}}}
          """
              .formatted(name, labels));
      changes.add(
          patch("KubeadmConfigTemplate", name, "")
              .replace("cluster.x-k8s.io", "bootstrap.cluster.x-k8s.io"));
    }

    Reply reply = plan(EDITOR, "demo", String.join(",", changes));

    assertThat(reply.code()).as(reply.message()).isEqualTo(413);
  }

  private static Reply plan(String user, String cluster, String changes) {
    return client.send(
        "POST", PLANS, user, "{\"cluster\":\"%s\",\"changes\":[%s]}".formatted(cluster, changes));
  }

  private static String create(JsonNode object) {
    return "{\"action\":\"create\",\"object\":" + object + "}";
  }

  private static String patch(String kind, String name, String spec) {
    return "{'action':'patch','apiVersion':'cluster.x-k8s.io/v1beta2','kind':'%s','name':'%s','patch':{'spec':{%s}}}"
        .formatted(kind, name, spec)
        .replace('\'', '"');
  }

  private static String delete(String kind, String name) {
    return "{'action':'delete','apiVersion':'cluster.x-k8s.io/v1beta2','kind':'%s','name':'%s'}"
        .formatted(kind, name)
        .replace('\'', '"');
  }

  private static List<String> summarize(JsonNode plan, String list, String field) {
    return plan.path(list)
        .valueStream()
        .map(entry -> entry.path("action").asText() + " " + entry.path(field).asText())
        .toList();
  }

  private static void store(String json) throws IOException {
    JsonNode object = Mapper.json().readTree(json);
    String path =
        ApiPaths.format(
            ApiPaths.of(
                Kinds.findByApiVersion(
                        object.path("apiVersion").asText(), object.path("kind").asText())
                    .orElseThrow(),
                "default",
                ""));
    Reply reply = client.post(path, json);
    assertThat(reply.code()).as(reply.message()).isEqualTo(201);
  }
}
