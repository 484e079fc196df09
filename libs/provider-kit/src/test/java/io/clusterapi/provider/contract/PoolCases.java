package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.Samples;
import io.clusterapi.simulator.cloud.LateReads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The life of a pool. A test runs its cases one after the other in one cluster, because the network
 * takes longer than a pool.
 */
abstract class PoolCases<F extends PoolFixture> extends OnSimulator<F> {
  /** How many calls get a fault in one run of a test. */
  private static final int CALLS = 2;

  private int pools;

  protected PoolCases(F fixture) {
    super(fixture);
  }

  protected final ProviderRun cluster() {
    return provisioned(fixture.declared().toArray(HasMetadata[]::new));
  }

  final PoolRun next(ProviderRun run) {
    return new PoolRun(run, fixture.declarePool("pool-" + pools++));
  }

  final void live(ProviderRun run) {
    PoolRun pool = next(run);
    if (fixture.versionInPlace().isPresent()) {
      stagesInPlace(pool).forEach(Runnable::run);
      return;
    }
    pool.start(2);
    pool.untilRunning(2);
    List<String> first = pool.ids();

    if (fixture.cloudReplaces()) {
      letCloudReplace(run, pool, first);
      return;
    }

    pool.bootstrap("data-1", "first");
    pool.untilApplied();
    pool.bootstrap("data-2", "first");
    pool.untilApplied();
    assertThat(pool.outdated()).as("outdated by a new join token").isEmpty();

    // A provider removes only those old versions of its template that the cloud lists.
    run.during(LateReads.LAG);
    pool.bootstrap("data-3", "second");
    run.until("both are outdated", () -> pool.outdated().equals(first));
    pool.change(request -> request.setCapacity(3));
    pool.untilRunning(3);
    assertThat(pool.outdated()).isEqualTo(first);
    pool.release(first.get(0));
    pool.untilRunning(3);

    pool.change(request -> request.setCapacity(2));
    run.until("the size is lower", () -> pool.report().orElseThrow().getCapacity() == 2);
    assertThat(run.surroundings().judge().hosts()).as("hosts before the release").isEqualTo(3);
    pool.release(first.get(1));
    pool.untilRunning(2);
    assertThat(pool.outdated()).isEmpty();

    pool.delete();
    assertThat(pool.started()).isEqualTo(4);
  }

  /** The life of a pool whose instances the cloud upgrades in place. */
  final List<Runnable> stagesInPlace(PoolRun pool) {
    String version = fixture.versionInPlace().orElseThrow();
    return List.of(
        () -> {
          pool.start(2);
          pool.untilRunning(2);
        },
        () -> pool.scale(3),
        () -> {
          pool.release(pool.ids().getFirst());
          pool.untilRunning(3);
        },
        () -> {
          pool.scale(2);
          assertThat(pool.started()).isEqualTo(4);
        },
        () -> {
          pool.requestVersion(version);
          pool.untilVersion(version);
          pool.untilRunning(2);
          assertThat(pool.outdated()).isEmpty();
        },
        pool::delete);
  }

  private static void letCloudReplace(ProviderRun run, PoolRun pool, List<String> first) {
    pool.bootstrap("data-1", "second");
    run.until("both are replaced", () -> pool.ids().stream().noneMatch(first::contains));
    pool.untilRunning(2);
    assertThat(pool.outdated()).isEmpty();
    pool.change(request -> request.setCapacity(3));
    pool.untilRunning(3);
    pool.release(pool.ids().getFirst());
    pool.untilRunning(3);
    pool.change(request -> request.setCapacity(2));
    pool.untilRunning(2);
    pool.delete();
    assertThat(pool.started()).isEqualTo(6);
  }

  final void each(
      List<String> calls,
      BiFunction<ProviderRun, String, Trouble> fault,
      Consumer<ProviderRun> life) {
    ProviderRun run = cluster();
    for (String call : Samples.of(calls, CALLS)) {
      Trouble trouble = fault.apply(run, call);
      try {
        life.accept(run);
        trouble.hasStruck();
      } catch (AssertionError e) {
        throw new AssertionError("with a fault of " + call + ": " + e.getMessage(), e);
      }
      trouble.over();
    }
    run.delete();
  }
}
