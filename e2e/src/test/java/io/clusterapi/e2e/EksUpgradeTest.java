package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.ClusterProgress;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** clusterctl upgrades, describes and moves EKS clusters with a class and with pools. */
@Tag("ci")
@Simulated
class EksUpgradeTest {
  private static final String NAMESPACE = "eks-upgrade";
  private static final String CLASSY = "eks-classy";
  private static final String POOLED = "eks-pooled";

  private final Stack stack;

  @TempDir private Path folder;

  EksUpgradeTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void theyAreUpgradedThenMovedAndThenScaledAndDeletedByTheirNewPlane() throws Exception {
    apply();
    awaitWorkers(stack, CLASSY, 1);
    awaitWorkers(stack, POOLED, 2);

    for (String name : List.of(CLASSY, POOLED)) {
      assertThat(
              clusterctl(
                  "upgrade",
                  "cluster",
                  name,
                  "--to=v1.35.3",
                  "--timeout=" + Settings.patience().toSeconds()))
          .contains("the cloud upgrades it", name + " runs v1.35.3.");
      assertThat(new TestCluster(stack, NAMESPACE, name).machines())
          .allMatch(machine ->
              machine.at("/status/nodeInfo/kubeletVersion").asText().startsWith("v1.35."));
    }
    awaitWorkers(stack, POOLED, 2);
    assertThat(clusterctl("describe", "cluster", POOLED))
        .contains(
            "AWSManagedControlPlane", "/own, v1.35.3", "/managed, v1.35.3", "AWSFargateProfile");

    List<CloudLedger.Entry> before = listLive();
    assertThat(before)
        .extracting(CloudLedger.Entry::type)
        .contains("eks-node-group", "eks-fargate-profile", "egress-only-internet-gateway");
    moveThroughAnArchive();

    try (Stack second = stack.secondPlane()) {
      clusterctl("move", "--to-kubeconfig=" + second.local().kubeconfig());
      awaitWorkers(second, CLASSY, 1);
      awaitWorkers(second, POOLED, 2);
      assertThat(stack.api().list(TestCluster.CORE, "Cluster", NAMESPACE).items()).isEmpty();
      assertThat(listLive()).as("the resources in the cloud").isNotEmpty().isEqualTo(before);

      ClassCluster classy = new ClassCluster(second, new TestCluster(second, NAMESPACE, CLASSY));
      TestCluster pooled = new TestCluster(second, NAMESPACE, POOLED);
      classy.edit(topology -> ClassCluster.workers(topology).put("replicas", 2));
      pooled.scale(TestCluster.CORE, "MachinePool", "managed", 2);
      awaitWorkers(second, CLASSY, 2);
      awaitWorkers(second, POOLED, 3);
      classy.cluster().delete();
      pooled.delete();
      classy.awaitNothingLeft();
      new ClassCluster(second, pooled).awaitNothingLeft();
      assertThat(listLive()).isEmpty();
      assertThat(second.api().names("v1", "Secret", NAMESPACE)).isEmpty();
      assertThat(second.api().names(TestCluster.BOOTSTRAP, "NodeadmConfig", NAMESPACE)).isEmpty();
      assertThat(second.api().names(TestCluster.AWS, "AWSFargateProfile", NAMESPACE)).isEmpty();
    }
    for (String name : List.of(CLASSY, POOLED)) {
      assertThat(stack.ledger().history(name, "eks-cluster"))
          .extracting(CloudLedger.Entry::action)
          .containsExactly("create", "delete");
    }
  }

  private void moveThroughAnArchive() throws InterruptedException {
    Path archive = folder.resolve("archive");
    clusterctl("move", "--to-directory=" + archive, "--remove-from-source");
    assertThat(stack.api().names(TestCluster.AWS, "AWSFargateProfile", NAMESPACE)).isEmpty();
    clusterctl("move", "--from-directory=" + archive);
    awaitWorkers(stack, CLASSY, 1);
    awaitWorkers(stack, POOLED, 2);
  }

  private void apply() throws IOException {
    stack
        .api()
        .apply(
            ClassCluster.yaml(
                "{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(NAMESPACE)));
    String manifest =
        Files.readString(Settings.root().resolve("e2e/src/test/resources/eks-upgrade.yaml"));
    for (ManifestObject object : Manifests.read(manifest, Limits.DEFAULT)) {
      ObjectNode tree = object.tree();
      tree.withObjectProperty("metadata").put("namespace", NAMESPACE);
      stack.api().apply(tree);
    }
  }

  private List<CloudLedger.Entry> listLive() {
    return Stream.of(CLASSY, POOLED).flatMap(name -> stack.ledger().live(name).stream()).toList();
  }

  private static void awaitWorkers(Stack plane, String name, int workers)
      throws InterruptedException {
    TestCluster cluster = new TestCluster(plane, NAMESPACE, name);
    cluster.await(
        workers + " ready workers",
        () ->
            cluster
                    .cluster()
                    .map(ClusterProgress::of)
                    .filter(progress -> progress.available() && progress.workers() == workers)
                    .isPresent()
                && cluster.machines().size() == workers);
  }

  private String clusterctl(String... arguments) {
    ClassCluster.Printed printed =
        new ClassCluster(stack, new TestCluster(stack, NAMESPACE, CLASSY))
            .clusterctl(
                Map.of("CLUSTERCTL_PASSPHRASE", "a passphrase for the test"),
                "",
                Stream.concat(Stream.of(arguments), Stream.of("-n", NAMESPACE))
                    .toArray(String[]::new));
    System.out.printf("$ clusterctl %s%n%s", String.join(" ", arguments), printed.out());
    assertThat(printed.code()).as(printed.out() + printed.err()).isZero();
    return printed.out();
  }
}
