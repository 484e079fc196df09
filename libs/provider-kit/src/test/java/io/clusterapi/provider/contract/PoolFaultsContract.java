package io.clusterapi.provider.contract;

import io.clusterapi.simulator.cloud.Fault;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The life of a pool under each fault of each call. */
public abstract class PoolFaultsContract<F extends PoolFixture> extends PoolCases<F> {
  protected PoolFaultsContract(F fixture) {
    super(fixture);
  }

  @Test
  void eachAnswerMayBeLost() {
    each(
        fixture.changingCalls(),
        (run, call) -> Trouble.in(run).throughATry(call, Fault.Kind.FAIL_AFTER),
        this::live);
  }

  @Test
  void theProviderMayBeKilledInEachCall() {
    each(
        fixture.changingCalls(),
        (run, call) -> {
          Trouble trouble = Trouble.in(run).once(call, Fault.Kind.FAIL_AFTER).staleAfterwards();
          run.killWhen(trouble::struck);
          return trouble;
        },
        this::live);
  }

  @Test
  void eachCallMayFailAndBeThrottled() {
    each(
        Stream.concat(fixture.changingCalls().stream(), fixture.readingCalls().stream()).toList(),
        (run, call) -> Trouble.in(run).refuse(call),
        this::live);
  }

  @Test
  void eachReadMayBeLate() {
    each(fixture.readingCalls(), (run, call) -> Trouble.in(run).stale(call), this::live);
  }

  @Test
  void aPoolMayBeDeletedWhileACreationIsUnanswered() {
    ProviderRun run = cluster();
    for (String call : fixture.creatingCalls()) {
      Trouble trouble = Trouble.in(run).throughATry(call, Fault.Kind.FAIL_AFTER).staleAfterwards();
      PoolRun pool = next(run);
      pool.start(2);
      run.until("there is trouble with " + call, trouble::struck);
      pool.delete();
      trouble.over();
    }
    run.delete();
  }
}
