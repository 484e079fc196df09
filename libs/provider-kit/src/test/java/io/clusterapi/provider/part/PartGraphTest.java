package io.clusterapi.provider.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.planning.ManualClock;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class PartGraphTest {
  private static final int CHAOS = 150;
  private static final int QUIET = 4_000;

  @Property(tries = 400)
  void everyPartIsCreatedOnceWhateverFails(@ForAll long seed) {
    World world = new World(seed);
    world.chaos(CHAOS, false);
    world.calm();
    assertThat(world.owner.last.complete()).as("seed %d: %s", seed, world.owner).isTrue();
    assertThat(world.cloud.live())
        .extracting(thing -> thing.key)
        .as("seed %d", seed)
        .containsExactlyInAnyOrderElementsOf(
            world.owner.desired.parts().stream().map(PartSpec::key).toList());
    world.owner.assertPlanningAgainChangesNothing();
  }

  @Property(tries = 600)
  void nothingIsLeftWhenTheOwnerIsDeletedAtAnyMoment(@ForAll long seed) {
    World world = new World(seed);
    world.chaos(world.random.nextInt(CHAOS), false);
    world.owner.deleting = true;
    world.chaos(world.random.nextInt(CHAOS), true);
    world.calm();
    assertThat(world.owner.last.parts().empty()).as("seed %d: %s", seed, world.owner).isTrue();
    assertThat(world.cloud.live()).as("seed %d: %s", seed, world.owner).isEmpty();
  }

  @Property(tries = 300)
  void changedParametersAreAppliedAndWithdrawnPartsDeleted(@ForAll long seed) {
    World world = new World(seed);
    world.chaos(60, false);
    List<PartSpec> changed = new ArrayList<>();
    List<PartSpec> specs = world.owner.desired.parts();
    int keep = 1 + world.random.nextInt(specs.size());
    for (PartSpec spec : specs.subList(0, keep)) {
      PartSpec other = PartSpec.of(spec.key(), spec.kind(), Map.of("size", 2)).watched();
      changed.add(other.dependsOn(spec.dependsOn().toArray(String[]::new)));
    }
    world.owner.desired = DesiredParts.all(changed);
    world.chaos(60, false);
    world.calm();
    assertThat(world.owner.last.complete()).as("seed %d: %s", seed, world.owner).isTrue();
    assertThat(world.cloud.live()).hasSize(keep).allMatch(t -> t.parameters.contains("2"));
  }

  @Property(tries = 400)
  void aPartWhoseInputsKeepVanishingIsCreatedOnce(@ForAll long seed) {
    World world = new World(seed);
    for (int round = 0; round < 15; round++) {
      world.chaos(10, false);
      for (int lost = world.random.nextInt(3); lost > 0; lost--) {
        world.cloud.vanish();
      }
    }
    world.calm();
    assertThat(world.owner.last.complete()).as("seed %d: %s", seed, world.owner).isTrue();
    assertThat(world.cloud.live()).hasSameSizeAs(world.owner.desired.parts());
  }

  @Example
  void aRejectedCreationIsRepeatedAtOnceWithAReplacedInput() {
    PartSpec address = PartSpec.of("address", "NAME", Map.of());
    PartSpec gateway = PartSpec.of("gateway", "TOKEN", Map.of()).dependsOn("address");
    PartState rejected =
        PartState.absent(gateway)
            .begun("first", gateway.parameters(), Map.of("address", "old"))
            .refused("InvalidRequest", "no such address", 0, 60_000);

    for (String id : List.of("old", "new")) {
      PartState input =
          PartState.inherited(address.lookedUp(), PartOutcome.ready(id, Map.of()), Map.of(), 0);
      Parts parts = Parts.NONE.with(Map.of("address", input, "gateway", rejected));
      assertThat(
              graphOf("me", parts, List.of())
                  .plan(DesiredParts.all(List.of(address.lookedUp(), gateway)))
                  .effects())
          .as(id)
          .hasSize(id.equals("new") ? 1 : 0);
    }
  }

  @Example
  void aRetryRestartsWithAReplacedLookupKeepsItsTokenAndSearchesFirst() {
    PartSpec image = PartSpec.of("image", "NAME", Map.of()).lookedUp();
    DesiredParts desired =
        DesiredParts.all(List.of(image, PartSpec.of("host", "TOKEN", Map.of()).after("image")));
    Function<String, PartState> found =
        id -> PartState.inherited(image, PartOutcome.ready(id, Map.of()), Map.of(), 0);
    PartPlan first =
        graphOf("me", Parts.NONE.with(Map.of("image", found.apply("old"))), List.of())
            .plan(desired);
    OperationState retrying =
        new OperationState(
            ((Effect.Begin) first.effects().getFirst()).operation(),
            OperationState.Phase.RETRYING,
            1,
            Optional.of(new OperationState.Problem(PartGraph.OUTCOME_UNKNOWN, "no answer")),
            Optional.empty(),
            Optional.empty());
    assertThat(graphOf("me", first.parts(), List.of(retrying)).plan(desired).effects()).isEmpty();

    Map<String, PartState> replaced = new HashMap<>(first.parts().parts());
    replaced.put("image", found.apply("new"));
    List<Effect> effects =
        graphOf("me", Parts.NONE.with(replaced), List.of(retrying)).plan(desired).effects();

    assertThat(effects).hasSize(2).startsWith(new Effect.Forget(retrying.id()));
    var again = ((Effect.Begin) effects.get(1)).operation();
    PartRequest request = PartChanges.read(again.request(), PartRequest.class);
    assertThat(again.token()).isEqualTo(retrying.intent().token());
    assertThat(request.uncertain()).isTrue();
    assertThat(request.inputs().get("image").id()).isEqualTo("new");
  }

  @Example
  void withoutTheSearchPartsAreDuplicatedOrLeaked() {
    int harmed = 0;
    for (long seed = 0; seed < 200; seed++) {
      World world = new World(seed);
      world.owner.settle = Duration.ZERO;
      world.owner.restart();
      try {
        world.chaos(CHAOS, false);
        world.owner.deleting = true;
        world.calm();
        assertThat(world.cloud.live()).isEmpty();
      } catch (AssertionError _) {
        harmed++;
      }
    }
    assertThat(harmed).as("the properties notice when the protection is removed").isPositive();
  }

  @Property(tries = 100)
  void partsOfAnIncompletePlanStay(@ForAll long seed) {
    World world = new World(seed);
    world.cloud.faulty = false;
    world.calm();
    int before = world.cloud.live().size();
    world.owner.desired = DesiredParts.soFar(List.of());
    world.calm();
    assertThat(world.cloud.live()).hasSize(before);
  }

  private static final class World {
    final Random random;
    final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    final PretendCloud cloud;
    final PretendOwner owner;
    final long seed;

    World(long seed) {
      this.seed = seed;
      random = new Random(seed);
      cloud = new PretendCloud(random, clock);
      owner = new PretendOwner(cloud, clock, random, graph(random));
    }

    static DesiredParts graph(Random random) {
      List<PartSpec> specs = new ArrayList<>();
      int size = 1 + random.nextInt(7);
      for (int i = 0; i < size; i++) {
        String kind = Uniqueness.values()[random.nextInt(3)].name();
        PartSpec spec = PartSpec.of("part-" + i, kind, Map.of("size", 1)).watched();
        for (int j = 0; j < i; j++) {
          if (random.nextInt(3) == 0) {
            spec = spec.dependsOn("part-" + j);
          }
        }
        specs.add(spec);
      }
      return DesiredParts.all(specs);
    }

    void chaos(int steps, boolean deleting) {
      cloud.faulty = true;
      for (int i = 0; i < steps; i++) {
        switch (random.nextInt(12)) {
          case 0 -> owner.restart();
          case 1 -> owner.look();
          case 2 -> clock.advance(Duration.ofMillis(random.nextInt(3_000)));
          case 3 -> {
            if (!deleting && random.nextInt(10) == 0) {
              cloud.vanish();
            }
          }
          case 4, 5, 6, 7 -> owner.runOne(true);
          default -> owner.plan();
        }
        assertAtMostOneOfEach();
      }
    }

    /** Runs without faults until nothing changes for longer than any pause. */
    void calm() {
      cloud.faulty = false;
      int idle = 0;
      for (int i = 0; i < QUIET && idle < 12; i++) {
        boolean changed = owner.plan();
        changed |= owner.runOne(false);
        owner.look();
        changed |= owner.plan();
        clock.advance(Duration.ofMillis(changed ? 200 : 120_000));
        idle = changed ? 0 : idle + 1;
        assertAtMostOneOfEach();
      }
    }

    void assertAtMostOneOfEach() {
      Map<String, Integer> counts = new HashMap<>();
      cloud.live().forEach(thing -> counts.merge(thing.key, 1, Integer::sum));
      assertThat(counts.values()).as("seed %d: %s", seed, counts).allMatch(count -> count <= 1);
    }
  }

  @Example
  void aRetryWithRejectedCredentialsRestartsWithTheCorrectedIdentity() {
    DesiredParts desired = DesiredParts.all(List.of(PartSpec.of("group", "NAME", Map.of())));
    PartPlan first = graphOf("mistyped", Parts.NONE, List.of()).plan(desired);
    OperationState retrying =
        new OperationState(
            ((Effect.Begin) first.effects().getFirst()).operation(),
            OperationState.Phase.RETRYING,
            1,
            Optional.of(new OperationState.Problem("CredentialsRefused", "wrong password")),
            Optional.empty(),
            Optional.empty());

    assertThat(graphOf("mistyped", first.parts(), List.of(retrying)).plan(desired).effects())
        .isEmpty();
    List<Effect> effects =
        graphOf("corrected", first.parts(), List.of(retrying)).plan(desired).effects();
    assertThat(effects).hasSize(2).startsWith(new Effect.Forget(retrying.id()));
    assertThat(((Effect.Begin) effects.get(1)).operation().request()).contains("corrected");
  }

  private static PartGraph graphOf(String identity, Parts parts, List<OperationState> operations) {
    return new PartGraph(
        new PartSituation(
            PretendOwner.OWNER,
            new Account("here", identity),
            parts,
            operations,
            _ -> Optional.empty(),
            AccountFindings.NONE,
            Instant.EPOCH));
  }
}
