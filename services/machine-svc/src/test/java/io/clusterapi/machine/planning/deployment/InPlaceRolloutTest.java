package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.BootstrapDesired;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.testing.Samples;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.machine.planning.set.TemplateCheck;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.rollout.ClusterRollout;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates in place of workers, and of the Machines of control planes. */
class InPlaceRolloutTest {
  private World world;
  private List<String> before;

  @ParameterizedTest
  @CsvSource({"1,1,1,1", "3,1,1,3", "3,0,1,3", "5,3,2,5", "3,1,0,2", "5,3,0,4", "1,1,0,0"})
  void aCoveredChangeKeepsTheMachinesWithinTheLimits(
      int replicas, int surge, int unavailable, int kept) {
    for (int seed = 0; seed < 4; seed++) {
      start(replicas, World.rolling(surge, unavailable));
      edit("second");
      play(seed, Integer.MAX_VALUE, replicas - unavailable, 2 * replicas - kept);

      assertDone(replicas, "second");
      assertThat(uids()).filteredOn(before::contains).hasSize(kept);
      assertThat(world.story)
          .filteredOn(line -> line.matches("(provision|prepare) .*"))
          .hasSize(2 * (replicas - kept));
      assertThat(world.story).filteredOn(line -> line.contains(InPlaceRollout.ASK)).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"third", "workers"})
  void aSecondEditOrARevertAtAnyMomentKeepsAllMachines(String last) {
    for (int steps : Samples.of(IntStream.range(1, 16).boxed().toList(), 4)) {
      start(3, World.rolling(1, 1));
      edit("second");
      play(steps, steps, 2, 3);
      edit(last);
      play(steps, Integer.MAX_VALUE, 2, 3);

      assertDone(3, last);
      assertThat(uids()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"2,2", "6,4"})
  void scalingGoesOnDuringAnUpdate(int replicas, int kept) {
    start(4, World.rolling(1, 1));
    edit("second");
    change(spec -> spec.replicas = replicas);
    play(1, Integer.MAX_VALUE, Math.min(4, replicas - 1), 6);

    assertDone(replicas, "second");
    assertThat(uids()).filteredOn(before::contains).hasSize(kept);
  }

  @Test
  void aPartlyCoveredChangeReplacesTheMachinesAndSaysWhy() {
    start(3, World.rolling(1, 1));
    world.verdict = new Verdict("spec.users differs").toJson();
    edit("second");
    Set<String> messages = new HashSet<>();
    world.settle(new Random(1), () -> messages.add(rollingOut()));

    assertDone(3, "second");
    assertThat(uids()).doesNotContainAnyElementsOf(before);
    assertThat(messages)
        .anyMatch(text -> text.contains("Not updated in place: spec.users differs"));
  }

  @ParameterizedTest
  @CsvSource({"no updater", "rollout.after"})
  void someChangesReplaceWithoutAQuestion(String cause) {
    start(2, World.rolling(1, 1));
    world.cluster.advance(Duration.ofMinutes(1));
    switch (cause) {
      case "no updater" -> world.cluster(null, DeletionStage.NONE, true);
      default -> change(spec -> spec.rollout.after = world.cluster.now().toString());
    }
    edit("second");
    world.settle();

    assertThat(uids()).hasSize(2).doesNotContainAnyElementsOf(before);
    assertThat(world.story).noneMatch(line -> line.contains("update"));
  }

  @Test
  void aChangeOfZoneReplacesTheMachinesOnlyIfTheExtensionAllowsIt() {
    start(2, World.rolling(1, 1));
    world.stalled.add(InPlaceRollout.ASK);
    change(spec -> spec.template.spec.failureDomain = "b");
    world.settle();
    assertThat(uids()).isEqualTo(before);

    world.cluster.succeed(operationOf(world.deployment()), world.verdict);
    world.settle();
    assertThat(uids()).hasSize(2).doesNotContainAnyElementsOf(before);
    assertThat(world.story).noneMatch(line -> line.contains(MachineUpdate.PREPARE));
  }

  @ParameterizedTest
  @CsvSource({InPlaceUpdater.DECIDING, InPlaceUpdater.BLOCKED})
  void anExtensionHoldsTheRolloutButNotScaling(String reason) {
    start(3, World.rolling(1, 1));
    world.stalled.add(InPlaceRollout.ASK);
    edit("second");
    world.settle();
    world.cluster.stumble(operationOf(world.deployment()), reason, "a backup runs");
    world.settle();
    assertThat(uids()).isEqualTo(before);
    assertThat(Conditions.reason(world.deployment().getStatus().conditions, "RollingOut"))
        .isEqualTo(reason);
    assertThat(rollingOut()).contains("a backup runs");

    for (int replicas : List.of(4, 2)) {
      change(spec -> spec.replicas = replicas);
      world.settle();
      assertThat(world.available()).isEqualTo(replicas);
    }
  }

  @Test
  void aBlockedSetDoesNotHoldTheOthers() {
    start(4, World.rolling(1, 1));
    world.stalled.add(MachineUpdate.UPDATE);
    edit("second");
    world.settle();
    String moved = updating().getMetadata().getUid();
    world.stalled.add(InPlaceRollout.ASK);
    edit("third");
    world.settle();
    world.cluster.succeed(operationOf(updating()), "{}");
    String oldest =
        world.sets().stream()
            .filter(set -> set.getSpec().replicas == 3)
            .map(set -> set.getMetadata().getName())
            .findFirst()
            .orElseThrow();
    for (OperationState question :
        world.cluster.operations(world.deployment().getMetadata().getUid())) {
      if (question.type().startsWith(InPlaceRollout.ASK)) {
        String request = question.intent().request();
        if (InPlaceUpdater.read(request, InPlaceRollout.Question.class).oldSet().equals(oldest)) {
          world.cluster.stumble(question.id(), InPlaceUpdater.BLOCKED, "local disks");
        } else {
          world.cluster.succeed(question.id(), new Verdict("spec.users differs").toJson());
        }
      }
    }
    play(1, Integer.MAX_VALUE, 3, 5);

    assertThat(uids()).hasSize(4).doesNotContain(moved).filteredOn(before::contains).hasSize(3);
    assertThat(world.deployment().getStatus().upToDateReplicas).isEqualTo(1);
  }

  @Test
  void anExpiredPermissionIsRenewedBeforeTheNextStep() {
    start(3, World.rolling(1, 1));
    world.verdict =
        new Verdict("", false, world.cluster.now().plus(InPlaceUpdater.VALIDITY).toEpochMilli())
            .toJson();
    world.stalled.add(MachineUpdate.UPDATE);
    edit("second");
    world.settle();
    world.cluster.advance(InPlaceUpdater.VALIDITY);
    world.stalled.add(InPlaceRollout.ASK);
    world.cluster.succeed(operationOf(updating()), "{}");
    world.settle();

    assertThat(world.machines()).noneMatch(MachineUpdate::isUnderWay);
    assertThat(world.story).filteredOn(line -> line.contains(InPlaceRollout.ASK)).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"1,1,0,1", "4,3,0,1", "5,1,2,2", "30,1,10,10"})
  void anUpdateThatKeepsAvailabilityNeedsNoSpareMachine(
      int replicas, int surge, int unavailable, int atOnce) {
    start(replicas, World.rolling(surge, unavailable));
    world.verdict = new Verdict("", true, 0).toJson();
    edit("second");
    Set<Long> updating = new HashSet<>();
    world.settle(
        new Random(replicas),
        () -> {
          assertThat(world.available()).isEqualTo(replicas);
          assertThat(uids()).isEqualTo(before);
          updating.add(world.machines().stream().filter(MachineUpdate::isUnderWay).count());
        });

    assertDone(replicas, "second");
    assertThat(Collections.max(updating)).isEqualTo(atOnce);
    assertThat(world.machines())
        .noneMatch(one -> Objects.annotations(one).containsKey(InPlaceMarks.KEEPS_AVAILABILITY));
  }

  @Test
  void anUpdateThatBreaksItsPromiseOfAvailabilityStopsAtOneMachine() {
    start(3, World.rolling(1, 0));
    world.verdict = new Verdict("", true, 0).toJson();
    world.stalled.add(MachineUpdate.UPDATE);
    edit("second");
    world.settle();
    world.nodeReady(updating().getMetadata().getName(), false);
    world.cluster.succeed(operationOf(updating()), "{}");
    world.settle();

    assertThat(world.machines()).hasSize(3).noneMatch(MachineUpdate::isUnderWay);
    assertThat(world.available()).isEqualTo(2);
  }

  @Test
  void aMachineIsDirtyUntilAnUpdateCompletesCleanly() {
    start(1, World.rolling(1, 1));
    world.stalled.add(MachineUpdate.UPDATE);
    for (boolean dirty : List.of(true, false)) {
      edit("dirty-" + dirty);
      world.settle();
      world.cluster.stumble(operationOf(updating()), "InPlaceUpdateBlocked", "not at night");
      world.settle();
      assertThat(Conditions.reason(updating().getStatus().conditions, "Updating"))
          .isEqualTo("InPlaceUpdateBlocked");
      world.cluster.succeed(operationOf(updating()), "{\"dirty\":%s}".formatted(dirty));
      world.settle();

      assertDone(1, "dirty-" + dirty);
      assertThat(Objects.annotations(world.machines().getFirst()).containsKey(InPlaceMarks.DIRTY))
          .isEqualTo(dirty);
    }
  }

  @Test
  void anEventSaysWhyTheOnlyMachineIsReplaced() {
    start(1, World.rolling(1, 1));
    world.stalled.add(InPlaceRollout.ASK);
    edit("second");
    world.settle();
    world.cluster.succeed(
        operationOf(world.deployment()), new Verdict("spec.users differs").toJson());

    assertThat(world.reconcile().reasons()).contains("NotUpdatedInPlace");
  }

  @Test
  void aQuestionThatFailsHoldsTheRolloutButNotScaling() {
    start(2, World.rolling(1, 1));
    world.stalled.add(InPlaceRollout.ASK);
    edit("second");
    world.settle();
    world.cluster.stumble(
        operationOf(world.deployment()),
        "InPlaceUpdateFailed",
        "expected exactly one in-place update handler, found a.x, b.y");
    change(spec -> spec.replicas = 3);
    world.settle();

    assertThat(rollingOut()).contains("found a.x, b.y");
    assertThat(uids()).hasSize(3).containsAll(before);
    assertThat(world.available()).isEqualTo(3);
  }

  @Test
  void aFailingUpdateStopsAtOneMachineUntilThatIsDeleted() {
    start(3, World.rolling(1, 1));
    world.stalled.add(MachineUpdate.UPDATE);
    edit("second");
    world.settle();
    world.cluster.stumble(operationOf(updating()), "InPlaceUpdateFailed", "the disk is full");
    world.settle();

    assertThat(Conditions.reason(updating().getStatus().conditions, "Updating"))
        .isEqualTo("InPlaceUpdateFailed");
    assertThat(updating().getStatus().phase).isEqualTo("Updating");
    assertThat(rollingOut()).contains("the disk is full");
    assertThat(uids()).isEqualTo(before);

    world.stalled.clear();
    world.delete(updating());
    play(1, Integer.MAX_VALUE, 2, 3);
    assertDone(3, "second");
    assertThat(uids()).filteredOn(before::contains).hasSize(2);
  }

  @Test
  void theOldSetStaysUntilTheKubeletHasTheNewVersion() {
    start(1, World.rolling(1, 1));
    reportKubelet("v1.34.0");
    change(spec -> spec.template.spec.version = "v1.35.0");
    world.settle();
    assertThat(world.sets())
        .filteredOn(set -> Objects.annotations(set).containsKey(InPlaceMarks.HANDED_OVER))
        .hasSize(1);

    reportKubelet("v1.35.0");
    assertDone(1, "workers");
    assertThat(uids()).isEqualTo(before);
  }

  @Test
  void aClosedWindowLetsABegunUpdateEndAndBeginsNoOther() {
    start(3, World.rolling(1, 1));
    govern(ClusterRollout.IDLE);
    edit("second");
    play(1, Integer.MAX_VALUE, 3, 3);
    assertThat(world.story).noneMatch(line -> line.contains("update"));

    List<String> permit = List.of(ReplacingFields.fingerprint(world.deployment()));
    world.stalled.add(MachineUpdate.UPDATE);
    govern(new ClusterRollout(null, null, permit, false, null));
    govern(new ClusterRollout(null, null, permit, true, null));
    world.stalled.clear();
    world.cluster.succeed(operationOf(updating()), "{}");
    world.settle();
    assertThat(world.deployment().getStatus().upToDateReplicas).isEqualTo(1);
    assertThat(world.available()).isEqualTo(3);

    govern(new ClusterRollout(null, null, permit, false, null));
    assertDone(3, "second");
    assertThat(uids()).isEqualTo(before);
  }

  private void govern(ClusterRollout state) {
    Meta meta = World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null);
    meta.setAnnotations(
        Map.of(
            InPlaceMarks.UPDATER,
            "updater/1",
            RolloutAnnotations.STATE,
            Mapper.valueToTree(state).toString()));
    world.publish(ClusterDesired.newBuilder().setMeta(meta).build());
    play(1, Integer.MAX_VALUE, 2, 3);
  }

  @Test
  void noUpdateBeginsDuringARestoreOfEtcd() {
    start(2, World.rolling(1, 1));
    world.restoreEtcd(true);
    edit("second");
    play(1, Integer.MAX_VALUE, 2, 2);
    assertThat(rollingOut()).contains("EtcdRestore back");

    world.publish(world.restoreEtcd(false));
    play(1, Integer.MAX_VALUE, 1, 2);
    assertDone(2, "second");
  }

  @Test
  void aControlPlanesOrderIsCarriedOutOnce() {
    world = new World();
    Machine machine = World.standalone("cp");
    Objects.setLabel(machine, Labels.CONTROL_PLANE, "");
    world.apply(machine);
    world.settle();
    Meta config = World.meta("KubeadmConfig", "cp", "uid-config-cp", null);
    config.setAnnotations(
        Map.of(
            InPlaceOrder.ANNOTATION,
            "one,v1.36.0,AWSMachineTemplate.infrastructure.cluster.x-k8s.io/next"));
    world.publish(BootstrapDesired.newBuilder().setMeta(config).build());
    play(1, Integer.MAX_VALUE, 0, 1);

    assertThat(world.machine("cp").getSpec().version).isEqualTo("v1.36.0");
    assertThat(Objects.annotations(world.machine("cp")).get(Labels.INFRASTRUCTURE_TEMPLATE))
        .endsWith("/next");
    assertThat(world.story)
        .filteredOn(line -> line.contains("update"))
        .map(line -> line.replaceAll("begin |[:/].*", ""))
        .containsExactly(MachineUpdate.PREPARE, MachineUpdate.UPDATE, MachineUpdate.FINISH);
    assertThat(world.available()).isEqualTo(1);
  }

  private void start(int replicas, String rollout) {
    world = new World();
    Meta meta = World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null);
    meta.setAnnotations(Map.of(InPlaceMarks.UPDATER, "updater/1"));
    world.publish(ClusterDesired.newBuilder().setMeta(meta).build());
    world.apply(World.deployment(replicas, rollout));
    play(0, Integer.MAX_VALUE, 0, replicas);
    world.story.clear();
    before = uids();
  }

  /** Plans only what each answer affects, so a missing wake-up fails the test. */
  private void play(int seed, int steps, int leastAvailable, int most) {
    Random random = new Random(seed);
    for (int step = 0; step < Math.min(steps, 1_000); step++) {
      world.react();
      assertThat(world.available()).isGreaterThanOrEqualTo(leastAvailable);
      assertThat(uids()).hasSizeLessThanOrEqualTo(most);
      if (!world.owes()) {
        return;
      }
      world.answer(random);
    }
  }

  private void reportKubelet(String version) {
    world.nodeInfo = Map.of("kubeletVersion", version);
    world.nodeReady(world.machines().getFirst().getMetadata().getName(), true);
    play(1, Integer.MAX_VALUE, 0, 1);
  }

  private void edit(String template) {
    change(spec -> spec.template.spec.bootstrap.configRef.name = template);
  }

  private void change(Consumer<MachineDeploymentSpec> change) {
    MachineDeployment next = Mapper.copy(world.deployment(), MachineDeployment.class);
    change.accept(next.getSpec());
    world.apply(next);
  }

  private void assertDone(int replicas, String template) {
    assertThat(world.sets()).hasSize(1);
    assertThat(world.deployment().getStatus().upToDateReplicas).isEqualTo(replicas);
    assertThat(world.cluster.operations(world.deployment().getMetadata().getUid())).isEmpty();
    assertThat(world.machines())
        .hasSize(replicas)
        .allSatisfy(machine -> {
          assertThat(Objects.annotations(machine).get(Labels.BOOTSTRAP_TEMPLATE))
              .endsWith("/" + template);
          assertThat(Objects.labels(machine))
              .containsAllEntriesOf(world.sets().getFirst().getSpec().selector.getMatchLabels());
          assertThat(world.cluster.operations(machine.getMetadata().getUid())).isEmpty();
        });
  }

  private Machine updating() {
    List<Machine> updating = world.machines().stream().filter(MachineUpdate::isUnderWay).toList();
    assertThat(updating).hasSize(1);
    return updating.getFirst();
  }

  private String operationOf(HasMetadata owner) {
    return world.cluster.operations(owner.getMetadata().getUid()).stream()
        .filter(operation -> !operation.type().equals(TemplateCheck.OPERATION))
        .findFirst()
        .orElseThrow()
        .id();
  }

  private String rollingOut() {
    return Conditions.get(world.deployment().getStatus().conditions, "RollingOut")
        .orElseThrow()
        .getMessage();
  }

  private List<String> uids() {
    return world.machines().stream().map(machine -> machine.getMetadata().getUid()).toList();
  }
}
