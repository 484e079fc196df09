package io.clusterapi.e2e;

import static io.clusterapi.e2e.stack.TestCluster.AWS;
import static io.clusterapi.e2e.stack.TestCluster.BOOTSTRAP;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Small clusters that people's files for EKS, pools and vSphere were reduced to, each with its
 * right outcome on the whole stack. They lie beside the project, in {@code capi.e2e.people}. Each
 * file begins with a Namespace, whose name its Cluster has too.
 */
@Tag("ci")
@Simulated
class ReportedProviderFilesTest {
  private static final Path INPUTS = Settings.reportedInputs("providers");
  private static final String REGION = "eu-central-1";
  private static final String PLANE = "AWSManagedControlPlane";

  private final Stack stack;
  private final SimulatedClouds clouds;
  private Bundle bundle;
  private TestCluster cluster;

  ReportedProviderFilesTest(Stack stack) {
    this.stack = stack;
    this.clouds = new SimulatedClouds(stack);
  }

  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(INPUTS)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @AfterEach
  void deletionLeavesNothing() throws InterruptedException {
    cluster.deleteAndAwaitGone(bundle);
    assertThat(stack.ledger().live(cluster.name())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachFileHasItsRightOutcome(String file) throws Exception {
    String text = Files.readString(INPUTS.resolve(file));
    bundle =
        new Bundle(
            Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList());
    String name = bundle.objects().getFirst().at("/metadata/name").asText();
    cluster = new TestCluster(stack, name, name);
    bundle.apply(stack.api(), _ -> {});
    switch (file) {
      case "aws-own-endpoint-port.yaml" -> checkEndpointPort();
      case "eks-access-entry-node-role.yaml" -> {
        awaitWorkers(1);
        patch(CONTROL_PLANE, PLANE, name, "{accessEntries: null}");
        cluster.scale(CORE, "MachineDeployment", "workers", 2);
        awaitWorkers(2);
      }
      case "eks-access-entry-standard.yaml" ->
          awaitCondition(CONTROL_PLANE, PLANE, "need an access entry of type ec2_linux");
      case "eks-config-reference.yaml" -> awaitCondition(CORE, "Machine", "NodeadmConfig");
      case "eks-older-form.yaml" -> awaitWorkers(1);
      case "eks-own-endpoint.yaml" -> {
        awaitWorkers(1);
        assertThat(cluster.cluster().orElseThrow().at("/spec/controlPlaneEndpoint"))
            .isEqualTo(list(CONTROL_PLANE, PLANE).getFirst().at("/spec/controlPlaneEndpoint"));
      }
      case "eks-workers-never-up-to-date.yaml" -> {
        awaitWorkers(3);
        cluster.await("the end of the rollout", () -> status("RollingOut").equals("False"));
      }
      case "managed-by-never-deleted.yaml" -> {
        cluster.await("its finalizer", () -> !status("InfrastructureReady").isEmpty());
        cluster.delete();
        cluster.awaitGone();
        assertThat(list(AWS, "AWSCluster")).isEmpty();
        assertThat(stack.ledger().history(name)).isEmpty();
      }
      case "pool-config-recreated.yaml" -> checkRecreatedConfig();
      case "pool-ignition-large.yaml" -> {
        awaitCondition(AWS, "AWSMachinePool", "to ClusterObjectStore");
        patch(AWS, "AWSMachinePool", "pool", "{ignition: {storageType: ClusterObjectStore}}");
        awaitWorkers(1);
      }
      case "pool-zones-ignored.yaml" -> {
        awaitWorkers(1);
        patch(CORE, "MachinePool", "group", "{failureDomains: [eu-central-1b]}");
        awaitCondition(
            AWS, "AWSManagedMachinePool", "cannot move a node group out of its original zones");
      }
      case "tags-removed-stay.yaml" -> checkTags();
      case "vsphere-endpoint-filled-later.yaml" ->
          assertThat(list(AWS, "VSphereCluster").getFirst().at("/spec/controlPlaneEndpoint"))
              .hasToString("{\"port\":6443}");
      case "vsphere-vip-address.yaml" -> cluster.awaitReady(1, 0);
      default -> throw new AssertionError("state the right outcome of " + file);
    }
  }

  private void checkEndpointPort() {
    await()
        .atMost(Settings.patience())
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(describeElb("DescribeListeners&ListenerArns.member.1=", "listener"))
              .contains("<Port>443</Port>");
          assertThat(describeElb("DescribeTargetHealth&TargetGroupArn=", "target-group"))
              .contains("<Port>6443</Port>");
        });
  }

  private String describeElb(String action, String type) throws IOException, InterruptedException {
    String arn = stack.ledger().live(cluster.name(), type).getFirst().id();
    return clouds.callAws(
        REGION, "elasticloadbalancing", "Version=2015-12-01&Action=" + action + arn);
  }

  /** A third worker joins afterwards, and the ledger shows that no instance was replaced. */
  private void checkRecreatedConfig() throws InterruptedException {
    awaitWorkers(2);
    String name = cluster.name();
    stack.api().delete(BOOTSTRAP, "KubeadmConfig", name, "pool");
    cluster.await(
        "no config", () -> stack.api().get(BOOTSTRAP, "KubeadmConfig", name, "pool").isEmpty());
    bundle.apply(stack.api(), _ -> {});
    cluster.await(
        "the new bootstrap data",
        () ->
            stack.api().get(BOOTSTRAP, "KubeadmConfig", name, "pool").stream()
                .map(config -> config.at("/status/dataSecretName"))
                .anyMatch(JsonNode::isTextual));
    cluster.scale(CORE, "MachinePool", "pool", 3);
    awaitWorkers(3);

    assertThat(stack.ledger().history(name, "instance")).hasSize(4);
  }

  private void checkTags() throws IOException, InterruptedException {
    awaitWorkers(2);
    String tags = "{additionalTags: {stage: two, k8s.io/cluster-autoscaler/enabled: null}}";
    patch(AWS, "AWSMachinePool", "pool", tags);
    patch(AWS, "AWSManagedMachinePool", "group", tags);

    await()
        .atMost(Settings.patience())
        .untilAsserted(() -> {
          String groups =
              clouds.callAws(
                  REGION, "autoscaling", "Version=2011-01-01&Action=DescribeAutoScalingGroups");
          String templates =
              clouds.callAws(REGION, "ec2", "Version=2016-11-15&Action=DescribeLaunchTemplates");
          assertThat(groups).containsSubsequence(">two<", ">two<");
          assertThat(templates).contains(">two<");
          assertThat(groups + templates).doesNotContain(">one<", "autoscaler/enabled");
        });
  }

  private void awaitWorkers(int count) throws InterruptedException {
    cluster.await(
        count + " available workers that are up to date",
        () ->
            status("Available").equals("True")
                && cluster.cluster().stream()
                    .map(found -> found.at("/status/workers"))
                    .anyMatch(workers ->
                        Stream.of("replicas", "availableReplicas", "upToDateReplicas")
                            .allMatch(field -> workers.path(field).asInt() == count)));
  }

  private void awaitCondition(String apiVersion, String kind, String words) {
    await()
        .atMost(Settings.patience())
        .untilAsserted(() ->
            assertThat(list(apiVersion, kind))
                .extracting(object -> object.at("/status/conditions").toString())
                .anyMatch(conditions -> conditions.contains(words)));
  }

  /** The status of a condition of the Cluster; empty while it has none. */
  private String status(String type) {
    return cluster.cluster().stream()
        .flatMap(found -> found.at("/status/conditions").valueStream())
        .filter(condition -> condition.path("type").asText().equals(type))
        .map(condition -> condition.path("status").asText())
        .findFirst()
        .orElse("");
  }

  private List<ObjectNode> list(String apiVersion, String kind) {
    return stack.api().list(apiVersion, kind, cluster.namespace()).items();
  }

  private void patch(String apiVersion, String kind, String name, String spec) throws IOException {
    ObjectNode patch = (ObjectNode) new YAMLMapper().readTree("spec: " + spec);
    assertThat(stack.api().patch(apiVersion, kind, cluster.namespace(), name, patch)).isPresent();
  }
}
