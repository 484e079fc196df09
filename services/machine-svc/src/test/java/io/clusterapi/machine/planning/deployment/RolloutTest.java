package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** MachineDeployments, driven to the fixed point with neighbours that answer in any order. */
class RolloutTest {
  private final World world = new World();

  @Test
  void aSetGetsItsOwnReasonAlthoughItsNameIsPartOfAnother() {
    world.cluster.put(World.deployment(3, "null"));
    world.reconcile();
    MachineSet large = world.sets().getFirst();
    MachineSet small = Mapper.copy(large, MachineSet.class);
    small.getMetadata().setName("md");
    small.getSpec().replicas = 1;

    RolloutPlanner.Scaling scaling =
        RolloutPlanner.planPaused(World.deployment(0, "null"), List.of(large, small));

    assertThat(MachineDeploymentController.updateReason(small, scaling).message())
        .startsWith("MachineSet md 1 -> 0");
  }

  @Test
  void theFirstSetGetsAllReplicasAtOnce() {
    world.cluster.put(World.deployment(3, "null"));
    world.reconcile();
    assertThat(world.sets())
        .singleElement()
        .satisfies(set -> {
          assertThat(set.getSpec().replicas).isEqualTo(3);
          assertThat(set.getMetadata().getAnnotations()).containsEntry(Labels.REVISION, "1");
        });
    assertThat(world.machines()).hasSize(3);
    world.settle();
    MachineDeployment md = world.deployment();
    assertThat(md.getStatus().availableReplicas).isEqualTo(3);
    assertThat(md.getStatus().phase).isEqualTo("Running");
    assertThat(Conditions.isTrue(md.getStatus().conditions, "Available")).isTrue();
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aTimeoutSetDuringARolloutReachesTheOldMachines() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    MachineDeployment md = world.deployment();
    MachineSpec template = md.getSpec().template.spec;
    template.version = "v1.34.9";
    template.deletion = new MachineSpec.Deletion();
    template.deletion.nodeDrainTimeoutSeconds = 7;
    world.cluster.put(md);
    world.reconcile();
    assertThat(world.machines())
        .extracting(machine -> machine.getSpec().deletion.nodeDrainTimeoutSeconds)
        .containsExactly(7, 7, 7);
  }

  @Test
  void scalingKeepsTheSet() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    String set = world.sets().getFirst().getMetadata().getUid();
    for (int replicas : new int[] {5, 1, 0, 2}) {
      scale(replicas);
      world.settle();
      assertThat(world.machines()).hasSize(replicas);
      assertThat(world.sets()).extracting(one -> one.getMetadata().getUid()).containsExactly(set);
    }
  }

  @Test
  void aSetHasTheLabelsOfItsTemplateAsLongAsTheTemplateHasThem() {
    MachineDeployment md = World.deployment(1, "null");
    md.getSpec().template.metadata.labels.put("team", "a");
    world.cluster.put(md);
    world.settle();
    assertThat(world.sets().getFirst().getMetadata().getLabels()).containsEntry("team", "a");
    md = world.deployment();
    md.getSpec().template.metadata.labels.remove("team");
    world.cluster.put(md);
    world.settle();
    assertThat(world.sets().getFirst().getMetadata().getLabels()).doesNotContainKey("team");
  }

  @Test
  void labelsAndTimeoutsAreHandedDownWithoutARollout() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    List<String> before = world.machines().stream().map(m -> m.getMetadata().getUid()).toList();
    MachineDeployment md = world.deployment();
    md.getSpec().template.metadata.labels.put("team", "a");
    md.getSpec().template.spec.minReadySeconds = 5;
    world.cluster.put(md);
    world.settle();
    assertThat(world.sets())
        .singleElement()
        .satisfies(set -> {
          assertThat(set.getSpec().template.metadata.labels).containsEntry("team", "a");
          assertThat(set.getSpec().template.spec.minReadySeconds).isEqualTo(5);
        });
    assertThat(world.machines())
        .extracting(m -> m.getMetadata().getUid())
        .containsExactlyElementsOf(before);
    assertThat(world.machines())
        .allSatisfy(machine -> {
          assertThat(machine.getMetadata().getLabels()).containsEntry("team", "a");
          assertThat(machine.getSpec().minReadySeconds).isEqualTo(5);
        });
  }

  /** A Pod that cannot be evicted holds up a scale down; the user gives the drain a timeout. */
  @Test
  void aTimeoutReachesTheMachineThatIsBeingDrained() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    scale(1);
    world.cluster.reconcile();
    MachineDeployment md = world.deployment();
    md.getSpec().template.spec.deletion = new MachineSpec.Deletion();
    md.getSpec().template.spec.deletion.nodeDrainTimeoutSeconds = 60;
    world.cluster.put(md);
    world.cluster.reconcile();
    world.cluster.advance(Duration.ofSeconds(60));
    world.settle();
    assertThat(world.machines()).hasSize(1);
  }

  /** What saves the data of each Machine that goes takes its hook off the Machine afterwards. */
  @Test
  void aHookOfTheTemplateThatIsTakenOffAMachineLetsItGo() {
    String hook = Labels.PRE_TERMINATE_HOOK + "/backup";
    MachineDeployment md = World.deployment(2, "null");
    md.getSpec().template.metadata.annotations = Map.of(hook, "");
    world.cluster.put(md);
    world.settle();
    scale(1);
    world.settle();
    assertThat(world.machines()).as("one waits for its hook").hasSize(2);
    Machine leaving =
        world.machines().stream().filter(Objects::isDeleting).findFirst().orElseThrow();
    Objects.setAnnotation(leaving, hook, null);
    world.cluster.put(leaving);
    world.settle();
    assertThat(world.machines()).hasSize(1).noneMatch(Objects::isDeleting);
  }

  @Test
  void machinesThatAreToBeReplacedAreNotUpToDate() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    assertThat(upToDate()).isEqualTo(3);
    upgrade("v1.35.3");
    world.hear(world.cluster.reconcile(List.of(), List.of(world.deployment()), Set.of(), false));
    assertThat(upToDate()).as("only the one made beside them").isEqualTo(1);
    assertThat(world.machines()).hasSize(4);
    world.settle();
    assertThat(upToDate()).isEqualTo(3);
  }

  private long upToDate() {
    return world.machines().stream()
        .filter(machine -> Conditions.isTrue(MachineConditions.conditions(machine), "UpToDate"))
        .count();
  }

  @Test
  void aRolloutOfThreeGoesAsInUpstreamsExample() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    String old = world.sets().getFirst().getMetadata().getName();
    upgrade("v1.35.3");
    List<String> steps = new ArrayList<>();
    world.settle(
        new Random(3),
        () -> {
          String step =
              world.sets().stream()
                  .sorted(Comparator.comparing(set -> !set.getMetadata().getName().equals(old)))
                  .map(set ->
                      (set.getMetadata().getName().equals(old) ? "old " : "new ")
                          + set.getSpec().replicas)
                  .collect(Collectors.joining(", "));
          if (steps.isEmpty() || !steps.getLast().equals(step)) {
            steps.add(step);
          }
          assertThat(world.machines()).hasSizeLessThanOrEqualTo(4);
          assertThat(world.available()).isGreaterThanOrEqualTo(3);
        });
    assertThat(steps)
        .containsExactly(
            "old 3, new 1",
            "old 2, new 1",
            "old 2, new 2",
            "old 1, new 2",
            "old 1, new 3",
            "old 0, new 3",
            "new 3");
    assertThat(world.machines()).allMatch(m -> m.getSpec().version.equals("v1.35.3"));
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void goingBackTakesUpTheOldSetAgain() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    String first = world.sets().getFirst().getMetadata().getName();
    upgrade("v1.35.3");
    world.reconcile();
    assertThat(world.sets()).hasSize(2);
    upgrade("v1.34.0");
    world.settle();
    assertThat(world.sets()).extracting(set -> set.getMetadata().getName()).containsExactly(first);
    assertThat(world.machines()).hasSize(3).allMatch(m -> m.getSpec().version.equals("v1.34.0"));
  }

  @Test
  void aPausedDeploymentStartsNoRollout() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    MachineDeployment md = world.deployment();
    md.getSpec().paused = true;
    md.getSpec().template.spec.version = "v1.35.3";
    world.cluster.put(md);
    world.settle();
    assertThat(world.sets()).hasSize(1);
    assertThat(reasonInSummary("WorkerMachinesUpToDate")).containsExactly("NotUpToDate");
  }

  @Test
  void aDeploymentWithThePauseAnnotationIsNotAsDeclared() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    MachineDeployment md = world.deployment();
    md.getMetadata().setAnnotations(Map.of("cluster.x-k8s.io/paused", ""));
    md.getSpec().replicas = 3;
    world.cluster.put(md);
    world.settle();

    assertThat(reasonInSummary("Reconciling")).containsExactly("Paused");
    assertThat(Conditions.reason(world.deployment().getStatus().conditions, "Reconciling"))
        .isEqualTo("Paused");
  }

  /** Paused because the new version does not work: the old Machines that are left must stay. */
  @Test
  void aRolloutUnderWayStopsWhileTheDeploymentIsPaused() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    upgrade("v1.35.3");
    world.reconcile();
    pause(true);
    world.settle();
    assertThat(versions()).containsOnly(Map.entry("v1.34.0", 3L), Map.entry("v1.35.3", 1L));
    pause(false);
    world.settle();
    assertThat(versions()).containsOnly(Map.entry("v1.35.3", 3L));
  }

  @Test
  void aPausedDeploymentIsScaledAllTheSame() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    pause(true);
    upgrade("v1.35.3");
    scale(4);
    world.settle();
    assertThat(versions()).containsOnly(Map.entry("v1.34.0", 4L));
    scale(0);
    world.settle();
    assertThat(world.machines()).isEmpty();
    scale(1);
    world.settle();
    assertThat(versions()).containsOnly(Map.entry("v1.34.0", 1L));
  }

  /** With the rollout half done there are Machines of both versions, and one more than wanted. */
  @Test
  void aRolloutThatIsPausedIsScaledWithinItsLimits() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    upgrade("v1.35.3");
    world.reconcile();
    pause(true);
    for (int replicas : new int[] {6, 2, 0, 3}) {
      scale(replicas);
      world.settle();
      assertThat(world.machines()).hasSizeBetween(replicas, replicas == 0 ? 0 : replicas + 1);
      assertThat(world.cluster.reconcile().isIdle()).isTrue();
    }
  }

  /** Its hosts are there until they are shut down; with a quota of four a fifth would fail. */
  @Test
  void aSetThatWasDeletedByHandIsReplacedWithinTheLimits() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    world.cluster.delete(world.sets().getFirst());
    world.settle(new Random(1), () -> assertThat(world.machines()).hasSizeLessThanOrEqualTo(4));
    assertThat(world.machines()).hasSize(3).noneMatch(Objects::isDeleting);
    assertThat(world.sets()).hasSize(1);
  }

  /** What {@code clusterctl alpha rollout restart} sets. */
  @Test
  void machinesMadeBeforeATimeAreReplacedWhenItHasCome() {
    world.cluster.put(World.deployment(3, "{\"after\":\"2026-01-01T01:00:00Z\"}"));
    world.settle();
    List<String> before = uids();
    assertThat(world.cluster.reconcile().nextWake())
        .contains(Instant.parse("2026-01-01T01:00:00Z"));
    world.cluster.advance(Duration.ofHours(1));
    world.settle(new Random(1), () -> assertThat(world.available()).isGreaterThanOrEqualTo(3));
    List<String> after = uids();
    assertThat(after).hasSize(3).doesNotContainAnyElementsOf(before);
    assertThat(world.sets()).hasSize(1);
    world.cluster.advance(Duration.ofMinutes(-30));
    world.settle();
    assertThat(uids()).as("after the clock was set back").isEqualTo(after);
  }

  @Test
  void percentagesRoundUpForSurgeAndDownForUnavailable() {
    MachineDeployment md = World.deployment(5, World.rolling("25%", "25%"));
    assertThat(RolloutPlanner.maxSurge(md, 5)).isEqualTo(2);
    assertThat(RolloutPlanner.maxUnavailable(md, 5)).isEqualTo(1);
    MachineDeployment none = World.deployment(1, World.rolling("0%", "50%"));
    assertThat(RolloutPlanner.maxSurge(none, 1)).isZero();
    assertThat(RolloutPlanner.maxUnavailable(none, 1)).isEqualTo(1);
  }

  @Test
  void onDeleteReplacesOnlyWhatTheUserDeletes() {
    world.cluster.put(World.deployment(3, "{\"strategy\":{\"type\":\"OnDelete\"}}"));
    world.settle();
    upgrade("v1.35.3");
    world.settle();
    assertThat(world.machines()).hasSize(3).allMatch(m -> m.getSpec().version.equals("v1.34.0"));
    for (int replaced = 1; replaced <= 3; replaced++) {
      Machine old =
          world.machines().stream()
              .filter(m -> m.getSpec().version.equals("v1.34.0"))
              .findFirst()
              .orElseThrow();
      world.cluster.delete(old);
      world.settle();
      assertThat(world.machines()).hasSize(3);
      assertThat(world.machines().stream().filter(m -> m.getSpec().version.equals("v1.35.3")))
          .hasSize(replaced);
    }
    assertThat(world.sets()).hasSize(1);
  }

  @Test
  void brokenNewMachinesStopARolloutWithinTheLimits() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    upgrade("v1.35.3");
    // The new Machine never gets its bootstrap data.
    for (int i = 0; i < 20; i++) {
      world.reconcile();
    }
    assertThat(world.available()).isEqualTo(3);
    assertThat(world.machines()).hasSize(4);
  }

  @Test
  void brokenOldMachinesDoNotStopARollout() {
    world.cluster.put(World.deployment(3, World.rolling(0, 1)));
    world.settle();
    world.machines().forEach(m -> world.nodeReady(m.getMetadata().getName(), false));
    world.settle();
    assertThat(world.available()).isZero();
    upgrade("v1.35.3");
    world.settle();
    assertThat(world.available()).isEqualTo(3);
    assertThat(world.machines()).hasSize(3).allMatch(m -> m.getSpec().version.equals("v1.35.3"));
  }

  @Test
  void aClusterThatGoesTakesTheWorkersAndTheSummarySaysWhenNoneIsLeft() {
    world.cluster.put(World.deployment(3, "null"));
    world.settle();
    assertThat(summary().getWorkers().getAvailable()).isEqualTo(3);
    assertThat(summary().getRemainingWorkerCount()).isEqualTo(5);
    assertThat(summary().getSeenStage()).isEqualTo(DeletionStage.NONE);
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(summary().getRemainingWorkerCount()).isZero();
    assertThat(summary().getSeenStage()).isEqualTo(DeletionStage.WORKERS);
  }

  @Test
  void theSummaryNamesTheOldestMachine() {
    String first = world.cluster.put(World.standalone("z")).getMetadata().getCreationTimestamp();
    world.cluster.advance(Duration.ofDays(1));
    world.cluster.put(World.standalone("a"));
    world.settle();
    assertThat(summary().getMeta().getAnnotations())
        .containsEntry(ClusterFreshness.OLDEST_MACHINE, first + " z");

    world.cluster.delete(world.cluster.get(Machine.class, "z"));
    world.settle();
    assertThat(summary().getMeta().getAnnotations().get(ClusterFreshness.OLDEST_MACHINE))
        .endsWith(" a");
  }

  @Test
  void theSummaryGoesWithTheCluster() {
    world.settle();
    assertThat(world.cluster.views(WorkersObserved.class)).hasSize(1);
    world.cluster.retract(io.clusterapi.events.ClusterObserved.class, "Cluster", World.CLUSTER);
    world.cluster.retract(io.clusterapi.events.ClusterDesired.class, "Cluster", World.CLUSTER);
    world.settle();
    assertThat(world.cluster.views(WorkersObserved.class)).isEmpty();
  }

  @Test
  void controlPlaneMachinesAreNoWorkers() {
    Machine control = World.standalone("cp");
    control
        .getMetadata()
        .setLabels(new java.util.HashMap<>(java.util.Map.of(Labels.CONTROL_PLANE, "")));
    world.cluster.put(control);
    world.settle();
    assertThat(summary().getRemainingWorkerCount()).isZero();
    assertThat(summary().getRemainingControlPlane()).containsExactly("Machine/cp");
    assertThat(summary().getControlPlaneMachineHasNode()).isTrue();
  }

  /** Without a control plane object nobody else would delete them, and the Cluster waits for it. */
  @Test
  void controlPlaneMachinesNobodyOwnsGoAfterTheWorkers() {
    Machine control = World.standalone("cp");
    control.getMetadata().setLabels(Map.of(Labels.CONTROL_PLANE, ""));
    world.cluster.put(control);
    world.settle();
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    world.settle();
    assertThat(world.machines()).hasSize(1).noneMatch(Objects::isDeleting);
    world.cluster(world.cluster.now(), DeletionStage.CONTROL_PLANE, true);
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(world.story).contains("deprovision cp");
    assertThat(summary().getRemainingControlPlane()).isEmpty();
  }

  private List<String> reasonInSummary(String type) {
    return summary().getConditions().stream()
        .filter(condition -> condition.getType().equals(type))
        .map(condition -> condition.getReason())
        .toList();
  }

  private WorkersObserved summary() {
    return world.cluster.view(WorkersObserved.class).orElseThrow();
  }

  private List<String> uids() {
    return world.machines().stream().map(machine -> machine.getMetadata().getUid()).toList();
  }

  private Map<String, Long> versions() {
    return world.machines().stream()
        .collect(Collectors.groupingBy(m -> m.getSpec().version, Collectors.counting()));
  }

  private void pause(boolean paused) {
    MachineDeployment md = world.deployment();
    md.getSpec().paused = paused;
    world.cluster.put(md);
  }

  private void scale(int replicas) {
    MachineDeployment md = world.deployment();
    md.getSpec().replicas = replicas;
    world.cluster.put(md);
  }

  private void upgrade(String version) {
    MachineDeployment md = world.deployment();
    md.getSpec().template.spec.version = version;
    world.cluster.put(md);
  }
}
