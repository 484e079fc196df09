package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.Samples;
import io.clusterapi.simulator.cloud.Fault;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Adds faults that strike anew in each stage of a pool's life, since one call serves several
 * stages.
 */
public abstract class ManagedPoolFaultsContract<F extends PoolFixture & ManagedFixture>
    extends PoolFaultsContract<F> {
  protected ManagedPoolFaultsContract(F fixture) {
    super(fixture);
  }

  @Test
  void eachCallOfEachStageMayMeetAConflict() {
    strike((run, call) -> Trouble.in(run).conflict(call, fixture.conflict()));
  }

  @Test
  void eachCallOfEachStageMayLoseItsAnswer() {
    strike((run, call) -> Trouble.in(run).throughATry(call, Fault.Kind.FAIL_AFTER));
  }

  @Test
  void eachCallOfEachStageMayEndInAKill() {
    strike((run, call) -> {
      Trouble trouble = Trouble.in(run).once(call, Fault.Kind.FAIL_AFTER);
      run.killWhen(trouble::struck);
      return trouble;
    });
  }

  private void strike(BiFunction<ProviderRun, String, Trouble> fault) {
    ProviderRun run = cluster();
    for (String call :
        Samples.of(
            Stream.concat(fixture.changingCalls().stream(), fixture.readingCalls().stream())
                .toList(),
            2)) {
      int struck = 0;
      for (Runnable stage : stagesInPlace(next(run))) {
        Trouble trouble = fault.apply(run, call);
        stage.run();
        trouble.over();
        struck += trouble.struck() ? 1 : 0;
      }
      assertThat(struck).as("stages with a fault of %s", call).isPositive();
    }
    run.delete();
  }
}
