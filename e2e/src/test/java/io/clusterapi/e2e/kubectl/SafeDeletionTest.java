package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.ManifestTopic;
import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.operations.Protection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Slips with kubectl destroy nothing, and wanted deletions leave nothing in the cloud. */
@Tag("long")
@OnTheStack
class SafeDeletionTest {
  private static final String AWS_IDENTITY =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: NAME, namespace: capa-system}
      stringData: {AccessKeyID: simulated, SecretAccessKey: simulated}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterStaticIdentity
      metadata: {name: NAME}
      spec: {secretRef: NAME, allowedNamespaces: {}}
      """;

  private final Stack stack;
  private Kubectl kubectl;

  SafeDeletionTest(Stack stack) {
    this.stack = stack;
  }

  @BeforeEach
  void findKubectl(@TempDir Path folder) {
    kubectl = Kubectl.orSkip(folder, stack.local().kubeconfig());
  }

  @Test
  void aProtectedClusterSurvivesEverySlip() throws Exception {
    TestCluster cluster = create("aws", "guarded").awaitReady(1, 1);
    List<String> machines = listMachines(cluster);
    assertThat(refused("annotate -n guarded md/guarded-md-0 " + Protection.ANNOTATION + "=true"))
        .contains("set the annotation on the Cluster");
    ok("annotate -n guarded cluster/guarded " + Protection.ANNOTATION + "=true");
    for (String kind : List.of("md", "kcp", "awscluster")) {
      Awaitility.await()
          .atMost(Settings.patience())
          .untilAsserted(() -> refused("delete -n guarded --dry-run=server --all " + kind));
    }

    assertThat(
            refused("delete -f guarded.yaml --cascade=foreground --wait=false")
                .lines()
                .filter(line -> line.contains("(Forbidden)")))
        .hasSize(4);
    for (String target :
        List.of(
            "namespace/guarded",
            "secret/guarded-etcd",
            "awsmachines --all",
            "--raw=/api/v1/namespaces/guarded/secrets",
            "kcp --all --force")) {
      assertThat(refused("delete -n guarded " + target))
          .contains("the protected Cluster guarded needs it");
    }
    assertThat(
            new ManifestTopic(stack)
                .submit("guarded", "delete", cluster.cluster().orElseThrow().toString(), 1)
                .getFirst()
                .getCode())
        .isEqualTo(403);
    assertThat(clusterctl(stack, 1, "guarded", "--dry-run")).contains(Protection.ANNOTATION);
    assertThat(listMachines(cluster)).isEqualTo(machines);

    ok("annotate -n guarded cluster/guarded " + Protection.ANNOTATION + "-");
    ok("delete -n guarded cluster/guarded --wait=false");
    awaitEmptyCloud(cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "azure", "vsphere"})
  void aWholeManifestWithItsCredentialsLeavesAnEmptyCloud(String cloud) throws Exception {
    String name = "whole-" + cloud;
    TestCluster cluster = create(cloud, name).awaitReady(1, 1);
    assertThat(clusterctl(stack, 0, name, "--dry-run"))
        .contains("Machines (2)", "In the cloud", "Keys (4)", "no verified etcd snapshot");

    assertThat(
            ok(
                "delete --ignore-not-found --timeout="
                    + Settings.patience().toSeconds()
                    + "s -f "
                    + name
                    + ".yaml"))
        .contains("Cluster " + name + "/" + name, "is used by");

    awaitEmptyCloud(cluster);
  }

  @Test
  void aRequestAndHeldCredentialsSurviveARestartAndAMove() throws Exception {
    TestCluster cluster = create("aws", "late").awaitReady(1, 1);
    clusterctl(stack, 1, "late", "--after soon");
    clusterctl(stack, 0, "late", "--after 1h");
    assertThat(clusterctl(stack, 1, "late", "--after 2h")).contains("already been requested");
    ok("delete --wait=false -n capa-system secret/late awsclusterstaticidentity/late");
    ok("wait -n late deletionrequests --all --for=condition=Reconciling");
    String deadline = readRequest(stack).at("/status/deleteAt").asText();

    Component provider = Component.provider("aws");
    stack.local().kill(provider);
    try {
      ok(
          "create secret generic other --from-literal=AccessKeyID=a --from-literal=SecretAccessKey=b");
      ok(
          "delete secret other --timeout="
              + Settings.limit(Duration.ofSeconds(5)).toSeconds()
              + "s");
      ok("delete -n late cluster/late --dry-run=server");
    } finally {
      stack.local().startService(provider);
    }

    try (Stack target = stack.secondPlane()) {
      Commands.clusterctl(
          stack.local().kubeconfig(),
          0,
          "move -n late --to-kubeconfig " + target.local().kubeconfig());
      TestCluster moved = new TestCluster(target, "late", "late");
      cluster.await("the source's credentials gone", () -> countCredentials(stack) == 0);
      assertThat(countCredentials(target)).isEqualTo(2);
      assertThat(readRequest(target).at("/status/deleteAt").asText()).isEqualTo(deadline);
      assertThat(clusterctl(target, 0, "late", "--cancel")).contains("is canceled");
      assertThat(stack.ledger().history("late"))
          .noneMatch(entry -> entry.isDelete() && entry.isInstance());

      clusterctl(target, 0, "late", "--after 2s");
      awaitEmptyCloud(moved);
      moved.await("the target's credentials gone", () -> countCredentials(target) == 0);
      assertThat(readRequest(target).path("status").findValuesAsText("reason"))
          .contains("ClusterDeleted");
    }
  }

  /** Applies the built-in template as NAME.yaml, in the namespace NAME. */
  private TestCluster create(String cloud, String name) throws Exception {
    StringJoiner manifest = new StringJoiner("\n---\n", "---\n", "\n");
    if (cloud.equals("aws")) {
      manifest.add(AWS_IDENTITY.replace("NAME", name));
    }
    for (ObjectNode object :
        new Recipe(cloud, name, name, Recipe.KUBERNETES, 1, 1).bundle(List.of()).objects()) {
      if (object.path("kind").asText().equals("AWSCluster")) {
        object
            .withObject("/spec/identityRef")
            .put("kind", "AWSClusterStaticIdentity")
            .put("name", name);
      }
      manifest.add(object.toString());
    }
    kubectl.file(name + ".yaml", manifest.toString());
    ok("apply -f " + name + ".yaml");
    return new TestCluster(stack, name, name);
  }

  private void awaitEmptyCloud(TestCluster cluster) throws InterruptedException {
    cluster.awaitGone();
    assertThat(stack.ledger().history(cluster.name())).isNotEmpty();
    assertThat(stack.ledger().live(cluster.name())).isEmpty();
  }

  private static List<String> listMachines(TestCluster cluster) {
    return cluster.machines().stream()
        .map(machine ->
            machine.at("/metadata/name").asText()
                + machine.at("/metadata/deletionTimestamp").asText())
        .toList();
  }

  private static long countCredentials(Stack plane) {
    return Stream.of(
            plane.api().get("v1", "Secret", "capa-system", "late"),
            plane.api().get(TestCluster.AWS, "AWSClusterStaticIdentity", "", "late"))
        .filter(Optional::isPresent)
        .count();
  }

  private static ObjectNode readRequest(Stack plane) {
    return plane
        .api()
        .list("operations.clusterapi.io/v1alpha1", "DeletionRequest", "late")
        .items()
        .getFirst();
  }

  private static String clusterctl(Stack plane, int code, String name, String options) {
    return Commands.clusterctl(
        plane.local().kubeconfig(),
        code,
        "delete cluster %s -n %s %s".formatted(name, name, options));
  }

  private String ok(String line) throws Exception {
    return kubectl.ok(line.split(" "));
  }

  private String refused(String line) throws Exception {
    return kubectl.refused(line.split(" "));
  }
}
