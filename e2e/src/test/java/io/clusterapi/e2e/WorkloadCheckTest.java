package io.clusterapi.e2e;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.e2e.stack.CheckedWorkload;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.rollout.ClusterRollout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A WorkloadCheck paces the control plane, deployment and pool of a cluster with a class and of one
 * without it.
 */
@Tag("ci")
@Simulated
class WorkloadCheckTest extends HeldClustersCase {
  private static final Duration STABLE_FOR = Duration.ofSeconds(10);

  /** Longer than a clearance lasts. */
  private static final Duration LONG = Duration.ofMinutes(3);

  @TempDir Path folder;

  WorkloadCheckTest(Stack stack) {
    super(stack);
  }

  @Test
  void anUnreadyDeploymentHoldsPlannedReplacementsAndNothingElse() throws Exception {
    declare(OLD, 1);
    for (TestCluster cluster : both) {
      await(cluster, "three Machines", () -> runs(cluster, 3, OLD));
    }
    applyTheCheck();
    holdAnUpgradeButScaleAndRepair();
    stopBetweenTwoMachines();
    revertAFailedChange();
    correctAFailedChangeInAStage();

    both.forEach(TestCluster::delete);
    for (TestCluster cluster : both) {
      cluster.awaitGone();
    }
    new Bundle(manifests(NEW, 2)).delete(stack.api(), Duration.ZERO, _ -> {});
  }

  private void applyTheCheck() throws IOException {
    ObjectNode check = CheckedWorkload.check(NAMESPACE);
    check.withObject("/spec").put("stableFor", STABLE_FOR.toSeconds() + "s");
    check.withObject("/spec").put("correctionsAfter", "5m");
    ObjectNode wrong = check.deepCopy();
    wrong.withObject("/spec/rules/0").put("expression", "self.status.ready");
    assertThatThrownBy(() -> stack.api().apply(wrong))
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> assertThat(failure.text()).contains("spec.rules[0].expression", "self"));

    stack.api().apply(check);
    for (TestCluster cluster : both) {
      await(cluster, "a result", () -> result(cluster).matches("False.*there is no Deployment.*"));
      setReady(cluster, true);
    }
  }

  private void holdAnUpgradeButScaleAndRepair() throws IOException {
    for (TestCluster cluster : both) {
      setReady(cluster, false);
    }
    declare(NEW, 1);
    for (TestCluster cluster : both) {
      await(cluster, "a hold", () -> isHeld(cluster, CheckedWorkload.TITLE));
      assertThat(describe(cluster)).contains("by a WorkloadCheck", "default/ingress");
      repairWorkers(cluster, 3);
    }
    declare(NEW, 2);
    LockSupport.parkNanos(LONG.toNanos());
    for (TestCluster cluster : both) {
      await(cluster, "five Machines of the old version", () -> runs(cluster, 5, OLD));
    }
  }

  private void stopBetweenTwoMachines() throws IOException {
    for (TestCluster cluster : both) {
      setReady(cluster, true);
      await(cluster, "a new worker", () -> countNewWorkers(cluster) > 0);
      setReady(cluster, false);
      await(cluster, "a hold", () -> isHeld(cluster, CheckedWorkload.TITLE));
      List<String> held = names(cluster);

      setPaused(cluster, true);
      stack.local().kill(Component.CLUSTER);
      stack.local().startService(Component.CLUSTER);
      setPaused(cluster, false);
      LockSupport.parkNanos(LONG.toNanos());
      assertThat(names(cluster)).hasSize(5).isEqualTo(held);
      assertThat(countNewWorkers(cluster)).isOne();

      setReady(cluster, true);
      await(
          cluster,
          "the end of its change",
          () -> {
            assertThat(cluster.machines()).as("one at a time").hasSizeLessThanOrEqualTo(6);
            return runs(cluster, 5, NEW) && ClusterRollout.IDLE.equals(state(cluster));
          });
      List<Instant> created = cluster.machines().stream().map(this::createdAt).sorted().toList();
      for (int i = 1; i < created.size(); i++) {
        assertThat(Duration.between(created.get(i - 1), created.get(i)))
            .isGreaterThanOrEqualTo(STABLE_FOR);
      }
    }
  }

  private void revertAFailedChange() throws IOException {
    String first = template();
    copyTemplate("second");
    String suspect = breakWith("second");

    setTemplate(first);
    await(
        plain,
        "the end of the revert",
        () -> !names(plain).contains(suspect) && ClusterRollout.IDLE.equals(state(plain)));
    assertThat(result(plain)).startsWith("False");
    setReady(plain, true);
  }

  private void correctAFailedChangeInAStage() throws IOException {
    stack
        .api()
        .apply(
            object(
                OPERATIONS,
                "RolloutPolicy",
                "fleet",
                "{stages: [{name: all, clusterSelector: {}}]}"));
    await(plain, "a stage", () -> stagePhase().equals("Complete"));
    copyTemplate("third");
    List<String> before = names(plain);
    String suspect = breakWith("second");
    Instant failed = Instant.now();

    setTemplate("third");
    LockSupport.parkNanos(LONG.toNanos());
    assertThat(names(plain)).as("before correctionsAfter").contains(suspect);
    await(plain, "a correction", () -> !names(plain).contains(suspect) && runs(plain, 5, NEW));
    LockSupport.parkNanos(LONG.toNanos());
    assertThat(plain.machines()).filteredOn(one -> createdAt(one).isAfter(failed)).hasSize(1);
    assertThat(names(plain)).filteredOn(before::contains).hasSize(4);
    assertThat(stagePhase()).isNotEqualTo("Complete");

    setReady(plain, true);
    await(plain, "a passed stage", () -> stagePhase().equals("Complete") && runs(plain, 5, NEW));
    assertThat(names(plain)).filteredOn(before::contains).hasSize(3);
  }

  /** Returns the Machine after which the workload has failed. */
  private String breakWith(String template) throws IOException {
    List<String> before = names(plain);
    setTemplate(template);
    await(plain, "a new worker", () -> !before.containsAll(names(plain)));
    setReady(plain, false);
    await(plain, "a hold", () -> isHeld(plain, CheckedWorkload.TITLE) && runs(plain, 5, NEW));
    return names(plain).stream().filter(name -> !before.contains(name)).findFirst().orElseThrow();
  }

  private void repairWorkers(TestCluster cluster, int machines) {
    List<String> sick = cluster.workerMachines().stream().map(HeldClustersCase::name).toList();
    for (String name : sick) {
      patch("Machine", name, "metadata: {annotations: {cluster.x-k8s.io/remediate-machine: ''}}");
    }
    await(
        cluster,
        "repaired workers",
        () -> runs(cluster, machines, OLD) && names(cluster).stream().noneMatch(sick::contains));
  }

  private void setReady(TestCluster cluster, boolean ready) throws IOException {
    CheckedWorkload.apply(
        ApiClient.of(Files.writeString(folder.resolve(cluster.name()), cluster.kubeconfig())),
        ready);
    await(
        cluster,
        "the result " + ready,
        () -> result(cluster).matches(ready ? "True.*" : "False.*" + CheckedWorkload.TITLE));
  }

  private void setPaused(TestCluster cluster, boolean paused) {
    patch("Cluster", cluster.name(), "spec: {paused: %s}".formatted(paused));
  }

  private String template() {
    return stack
        .api()
        .get(TestCluster.CORE, "MachineDeployment", NAMESPACE, "plain-md-0")
        .orElseThrow()
        .at("/spec/template/spec/infrastructureRef/name")
        .asText();
  }

  private void copyTemplate(String name) {
    ObjectNode used =
        stack.api().get(TestCluster.AWS, "AWSMachineTemplate", NAMESPACE, template()).orElseThrow();
    String spec = used.get("spec").toString();
    stack.api().apply(object(TestCluster.AWS, "AWSMachineTemplate", name, spec));
  }

  private void setTemplate(String name) {
    patch(
        "MachineDeployment",
        "plain-md-0",
        "spec: {template: {spec: {infrastructureRef: {name: %s}}}}".formatted(name));
  }

  private void patch(String kind, String name, String patch) {
    stack.api().patch(TestCluster.CORE, kind, NAMESPACE, name, yaml(patch));
  }

  private String stagePhase() {
    return stack
        .api()
        .get(OPERATIONS, "RolloutPolicy", NAMESPACE, "fleet")
        .orElseThrow()
        .at("/status/stages/0/phase")
        .asText();
  }

  private String describe(TestCluster cluster) {
    return Commands.clusterctl(
        stack.local().kubeconfig(), 0, "describe cluster " + cluster.name() + " -n " + NAMESPACE);
  }

  private Instant createdAt(ObjectNode machine) {
    return Instant.parse(machine.at("/metadata/creationTimestamp").asText());
  }

  private static long countNewWorkers(TestCluster cluster) {
    return cluster.workerMachines().stream()
        .filter(machine -> machine.at("/spec/version").asText().equals(NEW))
        .count();
  }

  private static List<String> names(TestCluster cluster) {
    return cluster.machines().stream().map(HeldClustersCase::name).sorted().toList();
  }

  private static String result(TestCluster cluster) {
    return CheckedWorkload.result(cluster.cluster().orElseThrow());
  }
}
