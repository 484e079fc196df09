package io.clusterapi.e2e;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster with a class and one without it, each with a pool, wait for a policy and then for a
 * window.
 */
@Tag("ci")
@Simulated
class HeldRolloutTest extends HeldClustersCase {
  HeldRolloutTest(Stack stack) {
    super(stack);
  }

  @Test
  void heldClustersScaleRepairRestAndRollWhenTheWindowOpens() throws Exception {
    declare(OLD, 1);
    stack
        .api()
        .apply(
            object(
                OPERATIONS,
                "RolloutPolicy",
                "fleet",
                "{stages: [{name: all, clusterSelector: {}, approval: Manual}]}"));
    for (TestCluster cluster : both) {
      await(
          cluster,
          "three Machines and no change",
          () -> runs(cluster, 3, OLD) && ClusterRollout.IDLE.equals(state(cluster)));
    }

    declare(NEW, 1);
    Map<TestCluster, String> ids = new HashMap<>();
    for (TestCluster cluster : both) {
      await(
          cluster,
          "a hold by the policy",
          () -> isHeld(cluster, "RolloutPolicy") && state(cluster).change().machines() == 3);
      assertThat(state(cluster).change().version()).isEqualTo(NEW);
    }
    awaitRest();
    both.forEach(cluster -> ids.put(cluster, state(cluster).change().id()));
    scaleAndRepair();

    window(Instant.now().plus(Duration.ofHours(3)));
    stack.api().delete(OPERATIONS, "RolloutPolicy", NAMESPACE, "fleet");
    for (TestCluster cluster : both) {
      await(
          cluster,
          "a hold by the window",
          () -> isHeld(cluster, "MaintenanceWindow nights, until"));
      assertThat(state(cluster).change().id()).isEqualTo(ids.get(cluster));
    }
    awaitRest();

    List<JsonNode> generations = generations();
    Instant opening = Instant.now().plusSeconds(8).truncatedTo(ChronoUnit.SECONDS);
    window(opening);
    for (TestCluster cluster : both) {
      await(
          cluster,
          "the end of its change",
          () -> {
            PendingChange change = state(cluster).change();
            return change == null || !change.id().equals(ids.get(cluster));
          });
      assertThat(state(cluster)).isEqualTo(ClusterRollout.IDLE);
      assertThat(cluster.machines())
          .hasSize(5)
          .allSatisfy(machine -> {
            assertThat(machine.at("/spec/version").asText()).isEqualTo(NEW);
            assertThat(Instant.parse(machine.at("/metadata/creationTimestamp").asText()))
                .isAfterOrEqualTo(opening);
          });
      await(
          cluster,
          "its events",
          () ->
              events(cluster)
                  .containsAll(List.of("RolloutHeld", "RolloutStarted", "RolloutCompleted")));
    }
    assertThat(generations()).isEqualTo(generations);

    breakAndRevertAfterTheWindow();
    holdAnotherBootstrapConfigurationOfAPool();
    holdAnEditThatFollowsANewWindowAndPrunesItsTemplate();

    both.forEach(TestCluster::delete);
    for (TestCluster cluster : both) {
      cluster.awaitGone();
    }
    new Bundle(manifests(NEW, 2)).delete(stack.api(), Duration.ZERO, _ -> {});
    stack.api().delete(OPERATIONS, "MaintenanceWindow", NAMESPACE, "nights");
  }

  private void scaleAndRepair() throws IOException {
    List<String> sick = new ArrayList<>();
    for (TestCluster cluster : both) {
      for (ObjectNode machine : cluster.workerMachines()) {
        sick.add(name(machine));
        stack
            .api()
            .patch(
                TestCluster.CORE,
                "Machine",
                NAMESPACE,
                name(machine),
                yaml("metadata: {annotations: {cluster.x-k8s.io/remediate-machine: ''}}"));
      }
    }
    declare(NEW, 2);
    for (TestCluster cluster : both) {
      await(
          cluster,
          "five healthy Machines of the old version",
          () ->
              runs(cluster, 5, OLD)
                  && cluster.machines().stream()
                      .noneMatch(machine -> sick.contains(name(machine))));
      assertThat(new ClassCluster(stack, cluster).all("AWSMachinePool"))
          .map(pool -> pool.at("/status/launchTemplateVersion").asText())
          .containsExactly("1");
    }
  }

  private void breakAndRevertAfterTheWindow() throws IOException {
    ClassCluster topology = new ClassCluster(stack, shop);
    List<String> before = topology.machineNames();
    List<ObjectNode> broken = manifests(NEW, 2);
    for (ObjectNode object : broken) {
      if (object.at("/spec/topology/variables") instanceof ArrayNode variables) {
        variables.add(yaml("{name: machineType, value: nonesuch}"));
      }
    }
    new Bundle(broken).apply(stack.api(), _ -> {});
    await(shop, "two Machines that cannot start", () -> shop.machines().size() == 7);
    window(Instant.now().plus(Duration.ofHours(3)));
    await(shop, "a closed window", () -> state(shop).closed());

    declare(NEW, 2);
    await(
        shop,
        "its former Machines",
        () -> state(shop).change() == null && topology.machineNames().equals(before));
  }

  private void holdAnotherBootstrapConfigurationOfAPool() {
    ClassCluster objects = new ClassCluster(stack, plain);
    String pool = name(objects.all("MachinePool").getFirst());
    JsonNode launchTemplate =
        objects.all("AWSMachinePool").getFirst().at("/status/launchTemplateVersion");
    ObjectNode next =
        objects.all("KubeadmConfig").stream()
            .filter(config -> name(config).equals(pool))
            .findFirst()
            .orElseThrow();
    next.withArray("/spec/preKubeadmCommands").add("echo next");
    stack
        .api()
        .apply(
            object(
                next.path("apiVersion").asText(),
                "KubeadmConfig",
                "next",
                next.get("spec").toString()));
    List<String> before = objects.machineNames();
    stack
        .api()
        .patch(
            TestCluster.CORE,
            "MachinePool",
            NAMESPACE,
            pool,
            yaml("spec: {replicas: 3, template: {spec: {bootstrap: {configRef: {name: next}}}}}"));
    await(plain, "another instance", () -> isHeld(plain, "nights") && runs(plain, 6, NEW));
    awaitRest();
    List<String> held = objects.machineNames();
    assertThat(held).containsAll(before);
    assertThat(objects.all("AWSMachinePool").getFirst().at("/status/launchTemplateVersion"))
        .isEqualTo(launchTemplate);

    window(Instant.now());
    await(
        plain, "the end of its change", () -> state(plain).change() == null && runs(plain, 6, NEW));
    assertThat(objects.machineNames()).filteredOn(held::contains).hasSize(3);
  }

  private void holdAnEditThatFollowsANewWindowAndPrunesItsTemplate() throws IOException {
    stack.api().delete(OPERATIONS, "MaintenanceWindow", NAMESPACE, "nights");
    await(plain, "the end of its holds", () -> state(plain) == null);
    ObjectNode workers = new ClassCluster(stack, plain).all("MachineDeployment").getFirst();
    String template = workers.at("/spec/template/spec/infrastructureRef/name").asText();

    String clusters = Topics.CLUSTER_DESIRED.name();
    int told = stack.events().records(clusters).size();
    window(Instant.now().plus(Duration.ofHours(3)));
    assertThat(state(plain)).isNotNull();
    // Without a class, an edit can overtake the hold on its way through Kafka (rollouts.md).
    await(
        plain,
        "a hold that machine-svc has read",
        () ->
            stack.events().records(clusters).size() > told
                && stack.plane().log().unread("machine-svc", List.of(clusters), false).isEmpty());
    stack
        .api()
        .patch(
            TestCluster.CORE,
            "MachineDeployment",
            NAMESPACE,
            name(workers),
            yaml("spec: {template: {spec: {infrastructureRef: {name: aws-worker}}}}"));
    await(plain, "a hold", () -> isHeld(plain, "nights"));
    stack.api().delete(TestCluster.AWS, "AWSMachineTemplate", NAMESPACE, template);
    plain.scaleWorkers(3);

    await(plain, "another worker", () -> runs(plain, 7, NEW));
  }

  private void window(Instant opening) {
    LocalTime start = LocalTime.ofInstant(opening, ZoneOffset.ofHoursMinutes(5, 45)).withNano(0);
    stack
        .api()
        .apply(
            object(
                OPERATIONS,
                "MaintenanceWindow",
                "nights",
                "{clusterSelector: {}, timeZone: Asia/Kathmandu, windows: [{start: '%s', duration: 1h}]}"
                    .formatted(start)));
  }

  private void awaitRest() {
    AtomicReference<List<String>> last = new AtomicReference<>();
    Awaitility.await("no reconciliation")
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .during(Duration.ofSeconds(10))
        .until(
            this::readReconciliations,
            counts -> !counts.isEmpty() && counts.equals(last.getAndSet(counts)));
  }

  private List<String> readReconciliations() throws IOException {
    List<String> counts = new ArrayList<>();
    for (Component service :
        List.of(
            Component.CLUSTER,
            Component.MACHINE,
            Component.CONTROL_PLANE,
            Component.provider("aws"))) {
      try (InputStream metrics =
          stack.local().address(service).resolve("/q/metrics").toURL().openStream()) {
        new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("capi_reconcile_total"))
            .forEach(counts::add);
      }
    }
    return counts;
  }

  private List<String> events(TestCluster cluster) {
    return stack.api().list("v1", "Event", NAMESPACE, "").items().stream()
        .filter(event -> event.at("/involvedObject/name").asText().equals(cluster.name()))
        .map(event -> event.path("reason").asText())
        .toList();
  }

  private List<JsonNode> generations() {
    return both.stream()
        .map(cluster -> cluster.cluster().orElseThrow().at("/metadata/generation"))
        .toList();
  }
}
