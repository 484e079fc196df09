package io.clusterapi.provider.contract;

import io.clusterapi.simulator.cloud.Fault;
import java.util.List;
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
