package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.rollout.AgingWorkers.Host;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** maxMachineAge and images of a RolloutPolicy. */
class RefreshTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private FleetWorld fleet;

  @Test
  void oldMachinesAreReplacedOnceInEachPeriodAndStageByStage() {
    begin(1, "a1", "b1", "c1");
    Instant born = workers("a1").oldest();
    edit(spec -> spec.maxMachineAge = "8d");
    fleet.pass(DAY.multipliedBy(5));
    assertThat(replaced()).isEmpty();

    fleet.pass(DAY.multipliedBy(4));
    assertThat(List.of("a1", "b1", "c1"))
        .allMatch(name -> workers(name).boots.size() == 2)
        .map(name -> workers(name).oldest())
        .isSorted()
        .allMatch(time -> time.isBefore(born.plus(DAY.multipliedBy(8))));
    assertThat(fleet.progress().isReady()).isTrue();
  }

  @Test
  void aWindowDoesNotGatherTheWholeFleetOnOneDay() {
    begin(1, "a1", "b1", "b2", "c1");
    fleet.pass(DAY.multipliedBy(40));
    fleet.members.values().forEach(member -> member.world.cluster.put(saturdays()));
    fleet.annotate(RolloutControls.PAUSED, "true");
    edit(spec -> spec.maxMachineAge = "30d");
    fleet.pass(DAY.multipliedBy(10));
    assertThat(replaced()).isEmpty();
    assertThat(standing("c1").describeChange())
        .isEqualTo("a replacement of 2 machines because of their age (maxMachineAge)");

    fleet.annotate(RolloutControls.PAUSED, "false");
    fleet.pass(DAY.multipliedBy(7));
    assertThat(replaced()).hasSize(2).contains("a1");
    fleet.pass(DAY.multipliedBy(7));
    assertThat(replaced()).hasSize(4);
  }

  @Test
  void aNewImageReachesAStageAfterTheSoakAndRepairsKeepThePin() {
    pin(1, "a1", "b1", "c1");

    fleet.publish("i2");
    fleet.pass(HOUR.minusSeconds(1));
    assertThat(replaced()).containsExactly("a1");
    workers("c1").repair();
    assertThat(workers("c1").runs()).containsExactly("i1");
    assertThat(fleet.stage(0).phase).isEqualTo("Soaking");

    fleet.pass(HOUR);
    assertAllRun("i2");
    assertThat(fleet.progress().isReady()).isTrue();
  }

  @Test
  void theOptInReplacesNothingAndLeavesThePolicyReady() {
    begin(1, "a1", "b1");
    edit(RefreshTest::pin);
    edit(spec -> spec.maxMachineAge = "30d");
    assertThat(fleet.progress().isReady()).isTrue();
    fleet.pass(DAY);
    assertThat(replaced()).isEmpty();
    assertThat(workers("b1").findPin()).contains("i1");
  }

  @Test
  void aBadImageStopsAtTheCanaryAndTheNextOneHealsIt() {
    breakTheCanary();
    assertThat(fleet.progress().message()).contains("stopped in stage a", "spec.images.skip");
    assertThat(standing("a1").state()).isEqualTo(Standing.State.Failed);
    assertThat(fleet.policy().getStatus().images.getFirst().failed).containsExactly("i2-bad");

    fleet.publish("i3");
    fleet.pass(DAY);
    assertAllRun("i3");
    assertThat(workers("b1").boots).map(Host::image).containsOnly("i3");
    assertThat(fleet.progress().isReady()).isTrue();
  }

  @Test
  void aSkipTakesTheCanaryBackAndTouchesNoOtherStage() {
    breakTheCanary();
    edit(spec -> spec.images.skip = List.of("i2-bad"));
    fleet.pass(DAY);
    assertAllRun("i1");
    assertThat(replaced()).containsExactly("a1");
    assertThat(fleet.progress().isReady()).isTrue();
  }

  @Test
  void aHoldKeepsNewerImagesBackWhileOldMachinesAreStillReplaced() {
    pin(1, "a1", "b1");
    edit(spec -> {
      spec.images.hold = true;
      spec.maxMachineAge = "4d";
    });
    fleet.publish("i2");
    fleet.pass(DAY.multipliedBy(4));
    assertThat(replaced()).hasSize(2);
    assertAllRun("i1");

    edit(spec -> spec.images.hold = false);
    fleet.pass(DAY);
    assertAllRun("i2");
  }

  @Test
  void aClusterWithTwoImagesIsPinnedToTheOlderOne() {
    begin(1, "a1", "b1");
    fleet.publish("i2");
    workers("b1").repair();
    fleet.annotate(RolloutControls.PAUSED, "true");
    edit(RefreshTest::pin);
    assertThat(workers("b1").findPin()).contains("i1");
  }

  @Test
  void anApprovalOfAnImageDoesNotReleaseAHeldEditThatCameLater() {
    pin(1, "a1", "b1");
    edit(spec -> spec.stages.get(1).approval = Rollouts.MANUAL);
    fleet.publish("i2");
    fleet.pass(DAY);
    assertThat(fleet.stage(1).phase).isEqualTo("AwaitingApproval");
    String image = fleet.stage(1).changeToApprove;
    fleet.want("v2");
    fleet.pass(DAY);

    fleet.annotate(RolloutControls.APPROVE + "b", image);
    fleet.pass(DAY);
    assertAllRun("i2");
    assertThat(fleet.running("v2")).containsExactly("a1");
    fleet.annotate(RolloutControls.APPROVE + "b", fleet.stage(1).changeToApprove);
    assertThat(fleet.running("v2")).hasSize(2);
  }

  @Test
  void aRotationGoesFirst() {
    pin(1, "a1");
    fleet.members.get("a1").rotate("1");
    fleet.publish("i2");
    fleet.pass(HOUR);
    assertThat(fleet.members.get("a1").mayRotate()).isTrue();
    assertThat(replaced()).isEmpty();

    fleet.members.get("a1").rotate(null);
    fleet.pass(HOUR);
    assertAllRun("i2");
  }

  @Test
  void aPausedClusterKeepsItsPinAndHoldsTheImageBackFromLaterStages() {
    pin(1, "a1", "b1");
    FleetWorld.Member canary = fleet.members.get("a1");
    canary.edit(own -> own.getAnnotations().put("cluster.x-k8s.io/paused", ""));
    fleet.publish("i2");
    fleet.pass(DAY);
    assertThat(replaced()).isEmpty();

    canary.edit(own -> own.getAnnotations().remove("cluster.x-k8s.io/paused"));
    fleet.settle();
    fleet.pass(DAY);
    assertAllRun("i2");
  }

  @Test
  void aPolicyWithoutImagesEndsThePin() {
    breakTheCanary();
    edit(spec -> spec.images = null);
    assertThat(workers("a1").findPin()).isEmpty();
  }

  /** With the first two, the replacement of a skipped image fails too. */
  static LongStream seeds() {
    return LongStream.concat(
        LongStream.of(14, 40), LongStream.range(0, Integer.getInteger("capi.refresh.seeds", 3)));
  }

  /** Images, skips, holds, pauses, edits and repairs come at random times. */
  @ParameterizedTest
  @MethodSource("seeds")
  void refreshesNeverLoopAndNoStageOvertakesTheOneBeforeIt(long seed) {
    pin(seed, "a1", "a2", "b1", "c1");
    edit(spec -> spec.maxMachineAge = "8d");
    Instant start = fleet.shared.now();
    Random random = new Random(seed * 7919);
    List<String> skipped = new ArrayList<>();
    int repairs = 0;
    for (int step = 2; step < 18; step++) {
      switch (random.nextInt(8)) {
        case 0, 1 -> fleet.publish("i" + step);
        case 2 -> fleet.publish("i" + step + "-bad");
        case 3 -> {
          fleet.images.stream().filter(name -> !name.equals("i1")).limit(1).forEach(skipped::add);
          edit(spec -> spec.images.skip = List.copyOf(skipped));
        }
        case 4 -> edit(spec -> spec.images.hold = random.nextBoolean());
        case 5 -> fleet.annotate(RolloutControls.PAUSED, String.valueOf(random.nextInt(3) == 0));
        case 6 -> fleet.want("v" + step);
        default -> {
          workers(List.of("a1", "b1", "c1").get(random.nextInt(3))).repair();
          repairs++;
          fleet.settle();
        }
      }
      fleet.pass(Duration.ofMinutes(1 + random.nextInt(random.nextBoolean() ? 90 : 4000)));
    }
    edit(spec -> spec.images.hold = false);
    fleet.annotate(RolloutControls.PAUSED, "false");
    fleet.publish("last");
    fleet.pass(DAY.multipliedBy(2));

    assertAllRun("last");
    assertTested("a1", "b1");
    assertTested("a2", "b1");
    assertTested("b1", "c1");
    long periods = Duration.between(start, fleet.shared.now()).toDays() / 4;
    for (FleetWorld.Member member : fleet.members.values()) {
      assertThat(member.workers.boots)
          .hasSizeLessThanOrEqualTo(
              (int) (2 * (periods + fleet.images.size() - 1 + skipped.size()) + repairs));
    }
  }

  /** Each image that the later Cluster booted is good, and the earlier one had booted it before. */
  private void assertTested(String earlier, String later) {
    assertThat(workers(later).boots)
        .noneMatch(Host::isBad)
        .allMatch(
            boot ->
                boot.image().equals("i1")
                    || workers(earlier).boots.stream()
                        .anyMatch(test ->
                            test.image().equals(boot.image())
                                && test.created().isBefore(boot.created())),
            "booted by " + earlier);
  }

  private void breakTheCanary() {
    pin(1, "a1", "b1");
    fleet.publish("i2-bad");
    fleet.pass(DAY.multipliedBy(3));
    assertThat(workers("a1").runs()).containsExactly("i1", "i2-bad");
    assertThat(replaced()).containsExactly("a1");
  }

  private void begin(long seed, String... names) {
    fleet = new FleetWorld(seed, names);
    fleet.addAgingWorkers("i1");
  }

  private void pin(long seed, String... names) {
    begin(seed, names);
    edit(RefreshTest::pin);
    fleet.pass(DAY);
  }

  private static void pin(RolloutPolicySpec spec) {
    spec.images = new RolloutPolicySpec.Images();
    spec.images.pin = true;
  }

  private void edit(Consumer<RolloutPolicySpec> change) {
    fleet.editPolicy(policy -> change.accept(policy.getSpec()));
  }

  private AgingWorkers workers(String name) {
    return fleet.members.get(name).workers;
  }

  private Standing standing(String name) {
    return Standing.of(Mapper.toTree(fleet.members.get(name).world.cluster()))
        .under(fleet.policy());
  }

  private List<String> replaced() {
    return fleet.members.keySet().stream().filter(name -> !workers(name).boots.isEmpty()).toList();
  }

  private void assertAllRun(String image) {
    assertThat(fleet.members.keySet().stream().map(name -> workers(name).runs()))
        .as(() ->
            "%s%n%s%n%s"
                .formatted(
                    Mapper.toTree(fleet.policy()).at("/status/images"),
                    workers("a1").boots,
                    fleet.members.get("a1").world.cluster().getMetadata().getAnnotations()))
        .isEqualTo(Collections.nCopies(fleet.members.size(), List.of(image)));
  }

  private static MaintenanceWindow saturdays() {
    return ClusterWorld.read(
        """
        {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"MaintenanceWindow",
         "metadata":{"name":"saturdays","namespace":"default"},
         "spec":{"clusterSelector":{},"windows":[{"days":["Sat"],"start":"02:00","duration":"6h"}]}}
        """,
        MaintenanceWindow.class);
  }
}
