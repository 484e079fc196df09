package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.apply.FieldSet;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.Protection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The requests of Flux's kustomize-controller remove no safeguard, and force no harmful deletion.
 */
class GitOpsWritesTest extends OnApiServer {
  private static final String FLUX = "?force=true&fieldManager=kustomize-controller";
  private static final String DRY_RUN = FLUX + "&dryRun=All";
  private static final String CLUSTER =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters/demo";
  private static final String INFRASTRUCTURE =
      "/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/default/";
  private static final String PROTECTED =
      "\"annotations\":{\"" + Protection.ANNOTATION + "\":\"true\"}";

  @Test
  void aTakeoverOfKubectlsFieldsLeavesTheSafeguards() {
    apply(CLUSTER + FLUX, cluster(""));
    merge(CLUSTER + "?fieldManager=kubectl-annotate", "{\"metadata\":{" + PROTECTED + "}}");
    merge(
        CLUSTER + "?fieldManager=kubectl-patch",
        """
        {"metadata":{"labels":{"ring":"canary"},"annotations":{"note":"x"}},"spec":{"paused":true}}\
        """);

    assertThat(takeOver()).isTrue();
    JsonNode after = apply(CLUSTER + FLUX, cluster("")).body();

    assertThat(after.at("/metadata/annotations").fieldNames())
        .toIterable()
        .containsExactly(Protection.ANNOTATION);
    assertThat(after.at("/metadata/labels/ring").asText()).isEqualTo("canary");
    assertThat(after.at("/spec/paused").asBoolean()).isTrue();
    assertThat(takeOver()).as("drift at the next reconciliation").isFalse();
    assertThat(removals()).isEmpty();

    merge(
        CLUSTER + "?fieldManager=kubectl-annotate",
        "{\"metadata\":{" + PROTECTED.replace("\"true\"", "null") + "}}");
    assertThat(removals())
        .singleElement()
        .asString()
        .contains(Protection.ANNOTATION, "kubectl-annotate");
  }

  @Test
  void gitRemovesASafeguardThatItHasDeclared() {
    send("POST", CLUSTER.replace("/demo", "?fieldManager=kubectl-create"), cluster(PROTECTED));
    takeOver();
    apply(CLUSTER + FLUX, cluster(PROTECTED));

    assertThat(Protection.isOn(apply(CLUSTER + FLUX, cluster("")).body())).isFalse();
    assertThat(removals()).singleElement().asString().contains("kustomize-controller");
  }

  @Test
  void aReplacementFromAFileKeepsTheProtectionOfTheCommand() {
    apply(CLUSTER + FLUX, cluster(""));
    String version =
        merge(CLUSTER + "?fieldManager=kubectl-annotate", "{\"metadata\":{" + PROTECTED + "}}")
            .text("metadata", "resourceVersion");

    Reply reply = send("PUT", CLUSTER, cluster("\"resourceVersion\":\"" + version + "\""));
    JsonNode replaced = reply.body();
    assertThat(reply.response().headers().allValues("Warning"))
        .anyMatch(warning -> warning.contains(Protection.ANNOTATION));
    assertThat(Protection.isOn(replaced)).isTrue();

    replaced.withObject("/metadata").remove("annotations");
    assertThat(send("PUT", CLUSTER, replaced.toString()).code()).isEqualTo(200);
    assertThat(removals()).hasSize(1);
  }

  @Test
  void forceDeletesNoControlPlaneForAnInvalidEdit() {
    String path =
        "/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/default/kubeadmcontrolplanes/cp";
    String manifest =
        """
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta2","kind":"KubeadmControlPlane",
         "spec":{"replicas":1,"version":"v1.35.0","machineTemplate":{"spec":{"infrastructureRef":
           {"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachineTemplate","name":"t"}}}}}\
        """;
    assertThat(apply(path + FLUX, manifest).code()).isEqualTo(201);
    String even = manifest.replace(":1,", ":2,");

    assertNotForced(apply(path + DRY_RUN, even), "spec.replicas");
    assertThat(apply(path + "?force=true&dryRun=All&fieldManager=kubectl", even).code())
        .isEqualTo(422);
  }

  @Test
  void forceDeletesNoNetworkForAnImmutableField() {
    String path = INFRASTRUCTURE + "awsclusters/demo";
    String manifest =
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSCluster",
         "spec":{"region":"eu-west-1","controlPlaneEndpoint":{"host":"one.example","port":6443}}}\
        """;
    apply(path + FLUX, manifest);

    assertNotForced(
        apply(path + DRY_RUN, manifest.replace("one.", "two.")), "spec.controlPlaneEndpoint");
  }

  @Test
  void forceReplacesATemplateOnlyIfItCanBeCreatedAgain() {
    String path = INFRASTRUCTURE + "awsmachinetemplates/t";
    String manifest =
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSMachineTemplate",
         "spec":{"template":{"spec":{"instanceType":"t3.large"}}}}\
        """;
    apply(path + FLUX, manifest);

    assertThat(apply(path + DRY_RUN, manifest.replace("t3.", "m5.")).code()).isEqualTo(422);
    assertNotForced(apply(path + DRY_RUN, manifest.replace("t3.large", "x")), "instanceType");
  }

  /** Flux deletes the object after 409, 422, or one of these phrases. */
  private static void assertNotForced(Reply reply, String field) {
    assertThat(reply.code()).as(reply.text("message")).isEqualTo(400);
    assertThat(reply.text("message"))
        .contains(field)
        .doesNotContain("is immutable", "immutable field");
  }

  /** Merges the entries of kubectl into that of Flux by a JSON patch; false if there are none. */
  private boolean takeOver() {
    ArrayNode entries = Mapper.json().createArrayNode();
    FieldSet fields = new FieldSet();
    ObjectNode taken = null;
    for (JsonNode entry : send("GET", CLUSTER, null).body().at("/metadata/managedFields")) {
      String manager = entry.path("manager").asText();
      if (manager.matches("kubectl.*|kustomize-controller")) {
        fields = fields.union(FieldSet.fromJson(entry.path("fieldsV1")));
        taken = manager.startsWith("kubectl") ? (ObjectNode) entry : taken;
      } else {
        entries.add(entry);
      }
    }
    if (taken == null) {
      return false;
    }
    taken
        .put("manager", "kustomize-controller")
        .put("operation", "Apply")
        .set("fieldsV1", fields.toJson());
    String patch =
        "[{\"op\":\"replace\",\"path\":\"/metadata/managedFields\",\"value\":"
            + entries.add(taken)
            + "}]";
    Reply reply =
        send(
            "PATCH",
            CLUSTER + "?fieldManager=kustomize-controller",
            patch,
            "Content-Type",
            WriteHandler.JSON_PATCH);
    assertThat(reply.code()).as(reply.text("message")).isEqualTo(200);
    return true;
  }

  private List<String> removals() {
    return server.store().events(Set.of()).await().indefinitely().stream()
        .filter(event -> event.reason().equals("SafeguardRemoved"))
        .map(event -> event.message())
        .toList();
  }

  private static String cluster(String metadata) {
    return """
    {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"demo"%s},
     "spec":{"infrastructureRef":
       {"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"demo"}}}\
    """
        .formatted(metadata.isEmpty() ? "" : "," + metadata);
  }
}
