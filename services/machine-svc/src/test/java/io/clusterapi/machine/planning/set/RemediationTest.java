package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.core.MachineHealthCheck;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** MachineHealthChecks, and the MachineSets that replace what they mark. */
public class RemediationTest {
  private static final String NOT_READY =
      """
      "checks":{"unhealthyNodeConditions":[{"type":"Ready","status":"False","timeoutSeconds":300}]}\
      """;

  private static final String REBOOT =
      """
      ,"remediation":{"templateRef":{"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1",
       "kind":"RebootTemplate","name":"reboot"}}\
      """;

  private final World world = new World();

  @BeforeEach
  void connected() {
    link(true);
  }

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aMachineWhoseNodeIsSickForTooLongIsReplaced() {
    workers(3, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    assertThat(status("mhc").currentHealthy).isEqualTo(3);
    String sick = name(0);
    world.nodeReady(sick, false);
    world.settle();
    world.cluster.advance(Duration.ofSeconds(299));
    world.settle();
    assertThat(world.machines()).extracting(RemediationTest::name).contains(sick);
    world.cluster.advance(Duration.ofSeconds(1));
    look();
    assertThat(reason(sick, "HealthCheckSucceeded")).isEqualTo("UnhealthyNode");
    assertThat(reason(sick, "OwnerRemediated")).isEqualTo("MachineDeleting");
    assertThat(Objects.isDeleting(world.machine(sick))).isTrue();
    assertThat(Conditions.isTrue(world.deployment().getStatus().conditions, "Remediating"))
        .isTrue();
    world.settle();
    assertThat(world.machines()).hasSize(3).extracting(RemediationTest::name).doesNotContain(sick);
    assertThat(status("mhc").currentHealthy).isEqualTo(3);
  }

  @Test
  void withOnDeleteAnOutdatedMachineIsReplacedFromTheNewTemplate() {
    String sick = failOutdatedMachine(false);

    assertThat(names()).hasSize(3).doesNotContain(sick);
    assertThat(world.machines())
        .extracting(machine -> machine.getSpec().version)
        .containsExactlyInAnyOrder("v1.34.0", "v1.34.0", "v1.35.3");
  }

  @Test
  void withOnDeleteARepairWaitsForTheEndOfAPause() {
    String sick = failOutdatedMachine(true);
    assertThat(names()).contains(sick);

    MachineDeployment resumed = world.deployment();
    resumed.getSpec().paused = false;
    world.apply(resumed);
    world.reactUntilQuiet();

    assertThat(names()).hasSize(3).doesNotContain(sick);
  }

  /** The old version could no longer join: only the successor's counts. */
  private String failOutdatedMachine(boolean paused) {
    world.cluster.put(World.deployment(3, "{\"strategy\":{\"type\":\"OnDelete\"}}"));
    world.cluster.put(check(NOT_READY));
    world.settle();
    world.publish(
        ControlPlaneDesired.newBuilder()
            .setMeta(World.meta("KubeadmControlPlane", "kcp", "uid-kcp", null))
            .setReplicas(0)
            .setVersion("v1.35.3")
            .build());
    MachineDeployment next = world.deployment();
    next.getSpec().template.spec.version = "v1.35.3";
    world.cluster.put(next);
    world.settle();
    next = world.deployment();
    next.getSpec().paused = paused;
    world.cluster.put(next);
    String sick = name(0);
    world.nodeReady(sick, false);
    world.settle();
    world.cluster.advance(Duration.ofSeconds(300));
    look();
    world.settle();
    return sick;
  }

  @Test
  void aMilderCheckDoesNotUndoTheMarkOfAnother() {
    workers(2, null);
    MachineHealthCheck mild = check("\"checks\":{}");
    mild.getMetadata().setName("mild");
    world.cluster.put(mild);
    world.cluster.put(check(NOT_READY + REBOOT));
    world.settle();

    world.nodeReady(name(0), false);
    world.settle();
    world.cluster.advance(Duration.ofSeconds(300));
    look();
    assertThat(reason(name(0), "HealthCheckSucceeded")).isEqualTo("UnhealthyNode");

    world.nodeReady(name(0), true);
    world.settle();
    assertThat(reason(name(0), "HealthCheckSucceeded")).isEqualTo("HealthCheckSucceeded");
  }

  @Test
  void twoFailingChecksAgreeOnOneMessageUntilTheFirstIsDeleted() {
    workers(2, null);
    String never = ",\"remediation\":{\"triggerIf\":{\"unhealthyLessThanOrEqualTo\":0}}";
    MachineHealthCheck quick = check(NOT_READY.replace("300", "60") + never);
    quick.getMetadata().setName("quick");
    world.cluster.put(quick);
    world.cluster.put(check(NOT_READY + never));
    world.nodeReady(name(0), false);
    world.settle();
    world.cluster.advance(Duration.ofSeconds(300));
    look();
    assertThat(MachineConditions.conditions(world.machine(name(0))).toString()).contains("5m0s");

    world.cluster.delete(world.cluster.get(MachineHealthCheck.class, "mhc"));
    world.settle();
    assertThat(MachineConditions.conditions(world.machine(name(0))).toString()).contains("1m0s");
  }

  @Test
  void whenTooManyAreSickNoneIsReplacedAndTheCheckSaysWhy() {
    workers(5, null);
    world.cluster.put(
        check(
            NOT_READY
                + ",\"remediation\":{\"triggerIf\":{\"unhealthyLessThanOrEqualTo\":\"20%\"}}"));
    world.settle();
    List<String> before = names();
    world.nodeReady(name(0), false);
    world.nodeReady(name(1), false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(names()).isEqualTo(before);
    assertThat(Conditions.reason(status("mhc").conditions, "RemediationAllowed"))
        .isEqualTo("TooManyUnhealthy");
    assertThat(Conditions.message(status("mhc").conditions, "RemediationAllowed"))
        .contains("total: 5, unhealthy: 2, limit: 20%");
    assertThat(Conditions.message(world.machine(name(0)).getStatus().conditions, "Ready"))
        .contains("Not remediated: MachineHealthCheck mhc remediates only while at most 20%");
    assertThat(reason(name(0), "HealthCheckSucceeded")).isEqualTo("UnhealthyNode");
    assertThat(reason(name(0), "OwnerRemediated")).isEmpty();
  }

  @Test
  void aRangeHasALowerEndToo() {
    workers(3, null);
    world.cluster.put(
        check(NOT_READY + ",\"remediation\":{\"triggerIf\":{\"unhealthyInRange\":\"[2-3]\"}}"));
    world.settle();
    List<String> before = names();
    world.nodeReady(name(0), false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(names()).isEqualTo(before);
  }

  @Test
  void noWorkerIsReplacedOrAddedUntilARestoreHasEnded() {
    workers(3, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    String sick = name(0);
    world.restoreEtcd(true);
    world.nodeReady(sick, false);
    world.cluster.delete(world.machine(name(1)));
    world.settle();
    world.cluster.advance(Duration.ofHours(2));
    world.settle();
    assertThat(names()).hasSize(2).contains(sick);
    assertThat(reason(sick, "OwnerRemediated")).isEmpty();

    world.restoreEtcd(false);
    world.settle();
    assertThat(names()).hasSize(3).doesNotContain(sick);
  }

  @Test
  void nobodyIsJudgedWhileTheLinkToTheClusterIsDown() {
    workers(3, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    List<String> before = names();
    world.nodeReady(name(0), false);
    link(false);
    world.settle();
    world.cluster.advance(Duration.ofHours(2));
    world.settle();
    assertThat(names()).isEqualTo(before);
    assertThat(status("mhc").currentHealthy).isEqualTo(3);
    assertThat(Conditions.reason(status("mhc").conditions, "RemediationAllowed"))
        .isEqualTo("ConnectionDown");
    link(true);
    world.settle();
    assertThat(Conditions.isTrue(status("mhc").conditions, "RemediationAllowed")).isTrue();
  }

  @Test
  void aMachineThatGetsNoNodeIsReplacedAfterTheStartupTimeout() {
    world.cluster.put(check("\"checks\":{\"nodeStartupTimeoutSeconds\":60}"));
    world.cluster.put(World.deployment(1, "null"));
    world.reconcile();
    String first = name(0);
    world.bootstrapReady(first);
    world.reconcile();
    world.hostReady(first);
    world.reconcile();
    world.cluster.advance(Duration.ofSeconds(59));
    world.reconcile();
    assertThat(Objects.isDeleting(world.machine(first))).isFalse();
    world.cluster.advance(Duration.ofSeconds(1));
    look();
    assertThat(reason(first, "HealthCheckSucceeded")).isEqualTo("NodeStartupTimeout");
    assertThat(Objects.isDeleting(world.machine(first))).isTrue();
  }

  @Test
  void onlySoManyAreReplacedAtOnce() {
    workers(4, new IntOrString(1));
    world.cluster.put(check(NOT_READY));
    world.settle();
    List<String> sick = List.of(name(0), name(1));
    sick.forEach(name -> world.nodeReady(name, false));
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    look();
    assertThat(sick.stream().filter(name -> Objects.isDeleting(world.machine(name)))).hasSize(1);
    assertThat(sick.stream().map(name -> reason(name, "OwnerRemediated")))
        .containsExactlyInAnyOrder("MachineDeleting", "RemediationDeferred");
    world.settle();
    assertThat(names()).hasSize(4).doesNotContainAnyElementsOf(sick);
  }

  @Test
  void annotationsLeaveAMachineOutOrHaveItReplacedAtOnce() {
    workers(3, null);
    annotate(name(0), Labels.SKIP_REMEDIATION);
    world.cluster.put(check(NOT_READY));
    world.settle();
    assertThat(status("mhc").expectedMachines).isEqualTo(2);
    String spared = name(0);
    String chosen = name(1);
    world.nodeReady(spared, false);
    annotate(chosen, Labels.REMEDIATE);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(names()).contains(spared).doesNotContain(chosen);
  }

  @Test
  void aMachineThatARolloutReplacesAnywayIsLeftToIt() {
    workers(2, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    MachineDeployment deployment = world.deployment();
    deployment.getSpec().paused = true;
    deployment.getSpec().template.spec.version = "v1.35.0";
    world.cluster.put(deployment);
    String sick = name(0);
    world.nodeReady(sick, false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(reason(sick, "OwnerRemediated")).isEqualTo("CannotBeRemediated");
    assertThat(Objects.isDeleting(world.machine(sick))).isFalse();
  }

  @Test
  void aMachineThatRecoversIsNotReplaced() {
    workers(2, new IntOrString(0));
    world.cluster.put(check(NOT_READY));
    world.settle();
    String sick = name(0);
    world.nodeReady(sick, false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(reason(sick, "OwnerRemediated")).isEqualTo("RemediationDeferred");
    world.nodeReady(sick, true);
    world.settle();
    assertThat(reason(sick, "HealthCheckSucceeded")).isEqualTo("HealthCheckSucceeded");
    assertThat(reason(sick, "OwnerRemediated")).isEmpty();
  }

  /** After an outage or a restart of ours the last news of a Node may be old. */
  @Test
  void aMachineWhoseNodeRecoveredUnseenIsNotReplaced() {
    workers(2, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    List<String> before = names();
    world.nodesAreSick = false;
    world.nodeReady(name(0), false);
    world.settle();
    for (int minute = 0; minute < 10; minute++) {
      world.cluster.advance(Duration.ofMinutes(1));
      world.settle();
    }
    assertThat(names()).isEqualTo(before);
    assertThat(reason(name(0), "HealthCheckSucceeded")).isEqualTo("HealthCheckSucceeded");
    world.nodeReady(name(0), true);
    world.settle();
    assertThat(
            world.cluster.operations(
                world.cluster.get(MachineHealthCheck.class, "mhc").getMetadata().getUid()))
        .isEmpty();
  }

  /** When a network outage ends, the news of the Nodes come one after the other. */
  @Test
  void whoeverRecoversLastAfterAnOutageIsNotReplaced() {
    workers(5, null);
    world.cluster.put(
        check(
            NOT_READY
                + ",\"remediation\":{\"triggerIf\":{\"unhealthyLessThanOrEqualTo\":\"20%\"}}"));
    world.settle();
    List<String> before = names();
    world.nodeReady(name(0), false);
    world.nodeReady(name(1), false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(reason(name(1), "HealthCheckSucceeded")).isEqualTo("UnhealthyNode");
    world.nodesAreSick = false;
    world.cluster.advance(Duration.ofMinutes(1));
    world.nodeReady(name(0), true);
    world.settle();
    assertThat(Conditions.isTrue(status("mhc").conditions, "RemediationAllowed")).isTrue();
    world.nodeReady(name(1), true);
    world.settle();
    assertThat(names()).isEqualTo(before);
    assertThat(status("mhc").currentHealthy).isEqualTo(5);
  }

  /** It reboots the host, for example, and the Machine is healthy again. */
  @Test
  void anOutsideControllerIsAskedOnceAndToldWhenTheMachineIsHealthyAgain() {
    workers(2, null);
    world.cluster.put(check(NOT_READY + REBOOT));
    world.settle();
    List<String> before = names();
    world.nodeReady(name(0), false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();
    assertThat(reason(name(0), "ExternallyRemediated")).isEqualTo("WaitingForRemediation");
    assertThat(reason(name(0), "OwnerRemediated")).isEmpty();
    world.cluster.advance(Duration.ofHours(1));
    world.settle();
    assertThat(world.story).filteredOn(one -> one.contains("request-remediation")).hasSize(1);
    world.nodeReady(name(0), true);
    world.settle();
    assertThat(world.story).filteredOn(one -> one.contains("withdraw-remediation")).hasSize(1);
    assertThat(reason(name(0), "ExternallyRemediated")).isEmpty();
    assertThat(names()).isEqualTo(before);
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  /** A rebooting host changes the Node's condition, and the timer of the check starts again. */
  @Test
  void aRequestStaysUntilTheMachineIsHealthy() {
    workers(2, null);
    world.cluster.put(check(NOT_READY + REBOOT));
    world.settle();
    world.nodeReady(name(0), false);
    world.settle();
    world.cluster.advance(Duration.ofMinutes(6));
    world.settle();

    NodeObserved rebooted =
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-" + name(0), "uid-node-" + name(0), null))
            .setProviderId("aws:///" + name(0))
            .setReady(ConditionStatus.FALSE)
            .setConditionsSince(Map.of("Ready", world.cluster.now()))
            .build();
    world.cluster.publish(rebooted);
    world.settle();

    assertThat(world.story)
        .anyMatch(step -> step.contains("request-remediation"))
        .noneMatch(step -> step.contains("withdraw-remediation"));
  }

  @Test
  void aMissingRemediationTemplateIsNamed() {
    workers(1, null);
    world.cluster.put(check(NOT_READY + REBOOT));
    world.settle();
    annotate(name(0), Labels.REMEDIATE);
    String request = world.cluster.reconcile().begun().getFirst();
    world.cluster.stumble(request, "RemediationTemplateNotFound", "RebootTemplate a/b: no");
    world.cluster.reconcile();
    assertThat(reason(name(0), "ExternallyRemediated")).isEqualTo("RemediationTemplateNotFound");
    world.cluster.stumble(request, "FORBIDDEN", "no");
    world.cluster.reconcile();
    assertThat(reason(name(0), "ExternallyRemediated"))
        .isEqualTo("RemediationRequestCreationFailed");
  }

  @Test
  void aHealthCheckGoesWithItsCluster() {
    workers(1, null);
    world.cluster.put(check(NOT_READY));
    world.settle();
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    world.settle();
    assertThat(world.cluster.all(MachineHealthCheck.class)).isEmpty();
  }

  /** One turn in which Nodes are looked at, and the next that knows what was seen. */
  private void look() {
    world.reconcile();
    world.tellOfNodes();
    world.reconcile();
    world.findTemplates();
    world.reconcile();
  }

  private void workers(int replicas, IntOrString maxInFlight) {
    MachineDeployment deployment = World.deployment(replicas, "null");
    if (maxInFlight != null) {
      deployment.getSpec().remediation = new MachineDeploymentSpec.Remediation();
      deployment.getSpec().remediation.maxInFlight = maxInFlight;
    }
    world.cluster.put(deployment);
    world.settle();
  }

  private void link(boolean connected) {
    world.cluster.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(connected)
            .setLastProbeSuccess(connected ? world.cluster.now() : Instant.EPOCH)
            .build());
    world.cluster(null, DeletionStage.NONE, true);
  }

  private void annotate(String machine, String annotation) {
    Machine next = world.machine(machine);
    Objects.setAnnotation(next, annotation, "");
    world.cluster.put(next);
  }

  private io.clusterapi.model.core.MachineHealthCheckStatus status(String check) {
    return world.cluster.get(MachineHealthCheck.class, check).getStatus();
  }

  private String reason(String machine, String type) {
    return Conditions.reason(MachineConditions.conditions(world.machine(machine)), type);
  }

  private String name(int index) {
    return names().get(index);
  }

  private List<String> names() {
    return world.machines().stream().map(RemediationTest::name).sorted().toList();
  }

  private static String name(Machine machine) {
    return machine.getMetadata().getName();
  }

  public static MachineHealthCheck check(String fields) {
    return World.read(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineHealthCheck",
         "metadata":{"name":"mhc","namespace":"default"},
         "spec":{"clusterName":"c1","selector":{"matchLabels":{"cluster.x-k8s.io/cluster-name":"c1"}},%s}}
        """
            .formatted(fields),
        MachineHealthCheck.class);
  }
}
