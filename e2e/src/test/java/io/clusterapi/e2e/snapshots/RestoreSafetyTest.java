package io.clusterapi.e2e.snapshots;

import static io.clusterapi.e2e.snapshots.Tenant.OPERATIONS;
import static io.clusterapi.e2e.stack.TestCluster.AWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.real.RestoreDrill;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Protection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore deletes nothing until it knows that a new Machine can start. */
@Tag("ci")
@Simulated
class RestoreSafetyTest {
  private static final String NAMESPACE = "default";
  private static final String TEMPLATE = "AWSMachineTemplate";
  private static Stack stack;

  @BeforeAll
  static void addStore(Stack started) {
    stack = started;
    Bundle.read(RestoreDrill.FOLDER_STORE, _ -> Optional.empty()).apply(stack.api(), _ -> {});
  }

  @Test
  void aHealthyControlPlaneStaysUntilNothingStandsInTheWayAndItsStateIsSaved() throws Exception {
    TestCluster cluster = createWithSnapshot("well");
    String machine = nameOf(cluster.controlPlaneMachines().getFirst());

    new RawApi(stack.local()).forceDelete(TEMPLATE, NAMESPACE, "well-control-plane");
    assertThat(restore(cluster, 1, ""))
        .contains("The referenced AWSMachineTemplate well-control-plane");
    putTemplate("well-control-plane", "ami: {id: ami-gone}");
    assertThat(restore(cluster, 1, "")).contains("MachineCannotStart", "ami-gone");
    new RawApi(stack.local()).forceDelete(TEMPLATE, NAMESPACE, "well-control-plane");
    putTemplate("well-control-plane", "");

    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      ObjectNode rule = clouds.rule("sts:GetCallerIdentity", "error");
      rule.put("status", 403).put("code", "InvalidClientTokenId");
      clouds.begin();
      assertThat(restore(cluster, 1, "")).contains("spec.identityRef", "Nothing was deleted");
      rule.put("status", 503).remove("code");
      clouds.begin();
      assertThat(restore(cluster, 1, "")).contains("CloudNotChecked", "--waive cloud");
      protect(cluster, "true");
      assertThat(restore(cluster, 1, " --waive cloud")).contains(Protection.ANNOTATION);
      protect(cluster, null);
      JsonNode kept = cluster.controlPlaneMachines().getFirst();
      assertThat(nameOf(kept)).isEqualTo(machine);
      assertThat(kept.path("metadata").has("deletionTimestamp")).isFalse();

      String output = restore(cluster, 0, " --waive cloud");

      String last = newestRestore(cluster).at("/status/lastSnapshot").asText();
      assertThat(output).contains("EtcdSnapshot " + last).doesNotContain("Exception");
      JsonNode taken = stack.api().get(OPERATIONS, "EtcdSnapshot", NAMESPACE, last).orElseThrow();
      assertThat(taken.at("/status/phase").asText()).isEqualTo("Ready");
    }
  }

  @Test
  void aLostControlPlaneSaysSoAndComesBackDespiteItsProtection(@TempDir Path folder)
      throws Exception {
    TestCluster cluster = createWithSnapshot("lost");
    ApiClient workload =
        ApiClient.of(Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig()));
    protect(cluster, "true");

    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      new SimulatedSite(stack, clouds, cluster, workload)
          .destroy(cluster.controlPlaneMachines().getFirst());
      cluster.await(
          "a Machine without its host",
          () -> cluster.controlPlaneMachines().toString().contains("InstanceTerminated"));
      await()
          .atMost(Duration.ofSeconds(3))
          .untilAsserted(() ->
              assertThat(availability(cluster))
                  .contains("The hosts of all control-plane Machines are gone"));
      // While the API server answers, another management plane may have replaced the hosts.
      cluster.await(
          "the next step",
          () -> availability(cluster).contains("clusterctl describe cluster lost -n default"));
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(5))
          .untilAsserted(() ->
              assertThat(
                      Commands.clusterctl(stack.local().kubeconfig(), 3, "describe cluster lost"))
                  .contains("clusterctl snapshot restore lost -n default"));
    }

    // The restore waits for so long that the pauses of the link to the cluster have grown.
    ObjectNode consent = Mapper.json().createObjectNode();
    consent.withObject("/metadata/annotations").put(Protection.ALLOW_DELETION, "true");
    stack.api().patch(AWS, TEMPLATE, NAMESPACE, "lost-control-plane", consent);
    new RawApi(stack.local()).forceDelete(TEMPLATE, NAMESPACE, "lost-control-plane");
    restore(cluster, 0, " --wait=false --waive cloud");
    await()
        .pollDelay(Duration.ofSeconds(90))
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(newestRestore(cluster).path("status").toString())
                .contains("Booting", "template lost-control-plane, because it does not exist"));
    putTemplate("other", "");
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/spec/machineTemplate/spec/infrastructureRef").put("name", "other");
    stack
        .api()
        .patch(
            TestCluster.CONTROL_PLANE,
            "KubeadmControlPlane",
            NAMESPACE,
            "lost-control-plane",
            patch);
    await()
        .until(() -> newestRestore(cluster).path("status").toString().contains("--declared-spec"));
    restore(cluster, 0, " --wait=false --declared-spec");

    await().atMost(Settings.patience()).ignoreExceptions().until(workload::ready);
    await()
        .atMost(Duration.ofSeconds(5))
        .until(() -> newestRestore(cluster).at("/status/phase").asText().equals("Completed"));
  }

  private static TestCluster createWithSnapshot(String name) throws InterruptedException {
    TestCluster cluster = new TestCluster(stack, NAMESPACE, name).apply(1, 0).awaitReady(1, 0);
    Commands.clusterctl(stack.local().kubeconfig(), 0, "snapshot take " + name);
    return cluster;
  }

  /** The command names a restore by the second, so two must not begin in the same one. */
  private static String restore(TestCluster cluster, int exitCode, String options) {
    await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
    return Commands.clusterctl(
        stack.local().kubeconfig(),
        exitCode,
        "snapshot restore " + cluster.name() + " --yes --timeout 300" + options);
  }

  private static JsonNode newestRestore(TestCluster cluster) {
    return stack.api().list(OPERATIONS, "EtcdRestore", NAMESPACE).items().stream()
        .filter(restore -> nameOf(restore).startsWith(cluster.name()))
        .reduce((_, later) -> later)
        .orElseThrow();
  }

  private static void putTemplate(String name, String fields) {
    Bundle.read(
            """
            apiVersion: %s
            kind: %s
            metadata: {name: %s, namespace: default}
            spec:
              template:
                spec:
                  instanceType: m5.large
                  iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
                  %s
            """
                .formatted(AWS, TEMPLATE, name, fields),
            _ -> Optional.empty())
        .apply(stack.api(), _ -> {});
  }

  private static void protect(TestCluster cluster, String value) {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/annotations").put(Protection.ANNOTATION, value);
    stack.api().patch(TestCluster.CORE, "Cluster", NAMESPACE, cluster.name(), patch);
  }

  private static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  private static String availability(TestCluster cluster) {
    return Conditions.message(Conditions.read(cluster.cluster().orElseThrow()), "Available");
  }
}
