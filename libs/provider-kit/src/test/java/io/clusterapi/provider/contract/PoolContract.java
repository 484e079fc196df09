package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.move.Difference;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.service.DeletionPreview;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The daily cases of a provider with pools. */
public abstract class PoolContract<F extends PoolFixture> extends PoolCases<F> {
  protected PoolContract(F fixture) {
    super(fixture);
  }

  @Test
  void aPoolScalesRollsAndLeavesNothing() {
    ProviderRun run = cluster();
    live(run);
    run.delete();
  }

  @Tag("ci")
  @Test
  void anInstanceThatIsRequestedTogetherWithNewBootstrapDataStartsWithIt() {
    ProviderRun run = cluster();
    PoolRun pool = next(run);
    pool.start(1);
    pool.untilRunning(1);

    for (int capacity = 2; capacity <= 4; capacity++) {
      List<String> earlier = pool.ids();
      pool.bootstrap("data-" + capacity, "revision-" + capacity);
      pool.scale(capacity);
      pool.untilApplied();
      if (fixture.cloudReplaces()) {
        run.until(
            "the cloud has replaced the outdated instances",
            () -> pool.outdated().isEmpty() && !earlier.containsAll(pool.ids()));
      }

      assertThat(pool.instances())
          .filteredOn(instance -> !earlier.contains(instance.getProviderId()))
          .isNotEmpty()
          .allMatch(instance -> !instance.getOutdated(), "has the new bootstrap data");
    }
    pool.delete();
    run.delete();
  }

  @Tag("ci")
  @Test
  void aDeletionDestroysTheInstancesThatItsPreviewShows() {
    ProviderRun run = cluster();
    PoolRun pool = next(run);
    pool.start(2);
    pool.untilRunning(2);

    DeletionPreview preview = Previews.deleteAsPreviewed(run, pool::delete);

    assertThat(preview.parts())
        .filteredOn(entry -> entry.type().equals("instance"))
        .hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void aRestoredPlaneSeesThatAPoolHasOtherInstances() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("restored"));
    pool.start(2);
    pool.untilRunning(2);
    run.during(Duration.ofMinutes(1));
    Supplier<List<Difference>> differences =
        () -> run.survey(surveyor -> surveyor.compare(run.snapshot(), true)).differences();
    assertThat(differences.get()).isEmpty();
    HasMetadata object = run.object(fixture.declarePool("restored").getClass(), "restored");
    Parts backup = run.snapshot().memory(object, Parts.class).orElseThrow();

    pool.release(pool.ids().getFirst());
    pool.change(request -> request.setCapacity(3));
    pool.untilRunning(3);
    run.during(Duration.ofMinutes(1));
    Parts present = run.snapshot().memory(object, Parts.class).orElseThrow();

    pool.change(request -> request.setCapacity(2));
    run.snapshot().store(new Effect.Remember(object, backup));

    assertThat(differences.get())
        .extracting(Difference::type)
        .containsAnyOf(Difference.Type.CHANGED, Difference.Type.GONE);
    run.snapshot().store(new Effect.Remember(object, present));
    pool.delete();
    run.delete();
  }

  @Tag("ci")
  @Test
  void theNextPoolOfTheSameNameIsNotHarmed() {
    ReuseCases.withPool(fixture, cloud);
  }

  @Test
  void aPoolThatIsDeclaredAgainAdoptsItsGroup() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("again"));
    RedeclarationCases.aPoolAdoptsItsGroup(run, pool, fixture.declarePool("again"));
    run.delete();
  }

  @Test
  void aLostAnswerOfACreationMakesNothingTwice() {
    each(
        fixture.creatingCalls(),
        (run, call) -> Trouble.in(run).throughATry(call, Fault.Kind.FAIL_AFTER).staleAfterwards(),
        this::live);
  }

  @Test
  void aPoolMayBeDeletedAtEachStep() {
    ProviderRun run = cluster();
    boolean complete = false;
    for (int steps = 0; !complete; steps++) {
      PoolRun pool = next(run);
      pool.start(2);
      for (int done = 0; done < steps; done += Math.max(1, run.tries(1))) {
        run.look();
      }
      complete = !pool.instances().isEmpty();
      pool.delete();
    }
    run.delete();
  }

  @Test
  void aKillAndThrottlingInTheMidstOfARolloutEndNoInstanceTwice() {
    each(
        List.of(fixture.releasingCall()),
        (run, call) -> {
          Trouble trouble =
              Trouble.in(run).once(call, Fault.Kind.FAIL_AFTER).refuse(fixture.resizingCall());
          run.killWhen(() -> trouble.hits() > 0);
          return trouble;
        },
        this::live);
  }
}
