package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PlannersTest {
  @Test
  void aYoungClusterOfAnotherNamespaceWaitsForAtMostTwoStepsOfAStorm() {
    Planners planners = new Planners(new Seniority(), new Storms(), 1);
    CompletableFuture<Void> busy = new CompletableFuture<>();
    AtomicInteger steps = new AtomicInteger();
    CompletableFuture<Integer> before = new CompletableFuture<>();
    planners.of(new ClusterKey("storm", "first")).execute(busy::join);
    for (int i = 0; i < 27; i++) {
      planners.of(new ClusterKey("storm", "c" + i)).execute(steps::incrementAndGet);
    }

    planners.of(new ClusterKey("other", "young")).execute(() -> before.complete(steps.get()));
    busy.complete(null);

    assertThat(before.join()).isLessThanOrEqualTo(2);
    planners.stop();
  }

  /** A commit may end after the stop, and Mutiny would log the refusal of its step as an error. */
  @Test
  void aStepAfterTheStopIsNoError() {
    Planners planners = new Planners(new Seniority(), new Storms(), 1);
    Executor steps = planners.of(new ClusterKey("default", "demo"));

    planners.stop();

    assertThatNoException().isThrownBy(() -> steps.execute(() -> {}));
  }
}
