package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The EKS cluster of the manual, through all services: it gets a worker, upgrades and goes. */
@Tag("ci")
@Simulated
class EksTest {
  private static final String NAME = "managed";
  private static final String WORKERS =
      """
      ---
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata: {name: demo-md-0}
      spec:
        clusterName: demo
        replicas: 1
        template:
          spec:
            clusterName: demo
            version: v1.34.0
            bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: NodeadmConfigTemplate, name: demo}}
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: demo}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
      kind: NodeadmConfigTemplate
      metadata: {name: demo}
      spec: {template: {}}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSMachineTemplate
      metadata: {name: demo}
      spec:
        template:
          spec: {instanceType: m5.large, iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io, cloudInit: {insecureSkipSecretsManager: true}}
      """;

  private final Stack stack;

  EksTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void aClusterUpgradesAndGoesAndItsTokenStaysInside() throws Exception {
    TestCluster cluster = new TestCluster(stack, NAME, NAME);
    String page = Files.readString(Path.of(System.getProperty("capi.root"), "docs/guide/eks.md"));
    for (ManifestObject object :
        Manifests.read(
            (page.split("```(yaml)?\n", -1)[1] + WORKERS).replace("demo", NAME), Limits.DEFAULT)) {
      ObjectNode tree = object.tree();
      tree.withObject("/metadata").put("namespace", NAME);
      stack.api().apply(tree);
    }
    cluster.awaitReady(0, 1);

    setVersion(TestCluster.CONTROL_PLANE, "AWSManagedControlPlane", NAME, "/spec");
    setVersion(TestCluster.CORE, "MachineDeployment", NAME + "-md-0", "/spec/template/spec");
    cluster.await(
        "one worker of v1.36",
        () ->
            cluster.machines().stream()
                .map(machine ->
                    machine.at("/status/nodeInfo/kubeletVersion").asText().startsWith("v1.36."))
                .toList()
                .equals(List.of(true)));
    cluster.awaitReady(0, 1);
    cluster.await(
        "at rest",
        () -> Conditions.isFalse(Conditions.read(cluster.cluster().orElseThrow()), "Reconciling"));
    assertThat(cluster.upgradeMilestones())
        .containsExactly(
            "UpgradeStarted v1.34.0 v1.36.0",
            "ControlPlaneUpgraded v1.34.0 v1.36.0",
            "UpgradeCompleted v1.34.0 v1.36.0");

    Leaks leaks =
        new Leaks(
            Map.of(
                "token",
                cluster.secret(NAME + "-kubeconfig", "token-file").orElseThrow().substring(0, 40)));
    assertThat(leaks.inRecords(stack.events().records())).as("in Kafka").isEmpty();
    assertThat(leaks.inFiles(stack.local().options().state().logs())).as("in logs").isEmpty();

    cluster.delete();
    cluster.awaitGone();
    assertThat(stack.api().list("v1", "Secret", NAME, "").items()).isEmpty();
    assertThat(stack.api().list(TestCluster.BOOTSTRAP, "NodeadmConfig", NAME, "").items())
        .isEmpty();
    assertThat(stack.ledger().history(NAME, "eks-cluster"))
        .extracting(CloudLedger.Entry::action)
        .containsExactly("create", "delete");
    assertThat(stack.ledger().live(NAME)).isEmpty();
  }

  private void setVersion(String apiVersion, String kind, String name, String pointer) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.withObject(pointer).put("version", "v1.36.0");
    stack.api().patch(apiVersion, kind, NAME, name, patch);
  }
}
