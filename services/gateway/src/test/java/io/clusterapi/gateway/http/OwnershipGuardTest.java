package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.model.Owner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests of a host's garbage collector, for a dependant and an owner in two services. */
class OwnershipGuardTest {
  private static final String CLUSTERS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters";
  private static final String TEMPLATES =
      "/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/default/kubeadmconfigtemplates";
  private static final String AGENT =
      "kube-controller-manager/v1.34.3 (linux/amd64) kubernetes/df11db1/generic-garbage-collector";
  private static final String NO_OWNERS = "{\"metadata\": {\"ownerReferences\": null}}";

  @TempDir static Path folder;
  private static GatewayServer gateway;
  private static GatewayClient client;

  @BeforeAll
  static void start() {
    gateway = new GatewayServer(folder, List.of(Owner.CLUSTER, Owner.CONTROLPLANE));
    client = new GatewayClient(gateway);
  }

  @AfterAll
  static void stop() {
    client.close();
    gateway.close();
  }

  /** Returns the Cluster's UID. */
  private static String createCluster(String name, String finalizer) {
    GatewayClient.Reply created =
        client.post(
            CLUSTERS,
            """
            {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster",
             "metadata": {"name": "%s", "finalizers": ["%s"]},
             "spec": {"infrastructureRef": {"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSCluster", "name": "a"}}}
            """
                .formatted(name, finalizer));
    assertThat(created.code()).as(created.message()).isEqualTo(201);
    return created.body().at("/metadata/uid").asText();
  }

  /** Returns the path of a template that has one owner, of the same name. */
  private static String createDependant(String name, String apiVersion, String kind, String uid) {
    GatewayClient.Reply created =
        client.post(
            TEMPLATES,
            """
            {"apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "kind": "KubeadmConfigTemplate",
             "metadata": {"name": "%s", "ownerReferences": [{"name": "%1$s", "apiVersion": "%s", "kind": "%s", "uid": "%s"}]},
             "spec": {"template": {"spec": {"preKubeadmCommands": ["date"]}}}}
            """
                .formatted(name, apiVersion, kind, uid));
    assertThat(created.code()).as(created.message()).isEqualTo(201);
    return TEMPLATES + "/" + name;
  }

  private static String createDependant(String name, String uid) {
    return createDependant(name, "cluster.x-k8s.io/v1beta2", "Cluster", uid);
  }

  private static GatewayClient.Reply collect(String method, String path, String patch) {
    return client.send(
        method,
        path,
        GatewayClient.ADMIN,
        patch,
        "User-Agent",
        AGENT,
        "Content-Type",
        ApiCall.MERGE_PATCH);
  }

  private static GatewayClient.Reply delete(String path) {
    return client.send("DELETE", path, GatewayClient.ADMIN, null);
  }

  @Test
  void theCollectorNeitherDeletesNorOrphansAnObjectWhoseOwnerExists() {
    String dependant = createDependant("back", createCluster("back", "example.com/keep"));

    assertThat(collect("DELETE", dependant, null).message())
        .contains("its owner, Cluster back, still exists");
    assertThat(collect("PATCH", dependant, NO_OWNERS).code()).isEqualTo(403);
    // The owner's finalizers remove its dependants in their order.
    delete(CLUSTERS + "/back");
    assertThat(collect("DELETE", dependant, null).code()).isEqualTo(403);

    assertThat(collect("PATCH", dependant, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}").code())
        .isEqualTo(200);
    assertThat(delete(dependant).code()).as("a user's deletion").isEqualTo(200);
  }

  @Test
  void itDeletesObjectsWhoseOwnerIsGoneOrForeign() {
    createCluster("successor", "example.com/keep");

    for (String dependant :
        List.of(
            createDependant("gone", "1"),
            createDependant("successor", "2"),
            createDependant("foreign", "v1", "ConfigMap", "3"))) {
      assertThat(collect("DELETE", dependant, null).code()).as(dependant).isEqualTo(200);
    }
  }

  @Test
  void itDoesWhatTheOwnersDeletionAsksFor() {
    String first = createDependant("first", createCluster("first", "foregroundDeletion"));
    GatewayClient.Reply owner =
        client.post(
            TEMPLATES,
            """
            {"apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "kind": "KubeadmConfigTemplate",
             "metadata": {"name": "parent", "finalizers": ["orphan"]},
             "spec": {"template": {"spec": {"preKubeadmCommands": ["date"]}}}}
            """);
    String freed = createDependant("freed", "1");
    String owners =
        """
        {"metadata": {"ownerReferences": [{"name": "parent", "kind": "KubeadmConfigTemplate",
          "apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "uid": "%s"}]}}
        """
            .formatted(owner.body().at("/metadata/uid").asText());
    assertThat(collect("PATCH", freed, owners).code()).isEqualTo(200);
    delete(CLUSTERS + "/first");
    delete(TEMPLATES + "/parent");

    assertThat(collect("DELETE", first, null).code()).isEqualTo(200);
    assertThat(collect("DELETE", freed, null).code()).isEqualTo(403);
    assertThat(collect("PATCH", freed, NO_OWNERS).code()).isEqualTo(200);
  }

  @Test
  void itCannotOrphanTheDependantsOfAKindThatNeedsThem() {
    String kept = createDependant("kept", createCluster("kept", "orphan"));
    delete(CLUSTERS + "/kept?propagationPolicy=Background");

    assertThat(collect("PATCH", kept, NO_OWNERS).code()).isEqualTo(403);
  }

  @Test
  void duringAMoveItDoesNotLearnThatAnOwnerIsMissing() {
    String dependant = createDependant("late", "4");
    gateway.service(Owner.CLUSTER).store().setMoving(true);
    try {
      assertThat(collect("GET", CLUSTERS + "/late", null).code()).isEqualTo(503);
      assertThat(collect("DELETE", dependant, null).code()).isEqualTo(503);
      assertThat(client.get(CLUSTERS + "/late").code()).as("a user's request").isEqualTo(404);
    } finally {
      gateway.service(Owner.CLUSTER).store().setMoving(false);
    }
    assertThat(collect("GET", CLUSTERS + "/late", null).code()).isEqualTo(404);
  }
}
