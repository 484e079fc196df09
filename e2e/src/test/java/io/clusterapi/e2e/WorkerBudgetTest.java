package io.clusterapi.e2e;

import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.ClusterProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One more worker takes about the same work in a cluster of 500 as in a cluster of 20. This is the
 * part of {@link BudgetTest} that runs in the simulation, where counts do not depend on the load.
 */
@Tag("ci")
@Simulated
class WorkerBudgetTest {
  private static final int SMALL = 20;
  private static final int LARGE = Integer.getInteger("capi.e2e.workers", 500);

  /** Work that follows the size would grow 25 times. Batching alone varies it by a third. */
  private static final int MOST_GROWTH = 2;

  /**
   * Each count is the least of some workers, since a periodic check may fall into the time of one.
   */
  private static final int SAMPLES = 3;

  private static final Duration REST = Duration.ofSeconds(4);

  private final Stack stack;
  private final SimulatedClouds clouds;
  private final TestCluster cluster;

  WorkerBudgetTest(Stack stack) {
    this.stack = stack;
    this.clouds = new SimulatedClouds(stack);
    this.cluster = new TestCluster(stack, "budget", "growing");
  }

  @Test
  void oneMoreWorkerCostsNoMoreInALargeCluster() throws Exception {
    cluster.apply(1, 0).awaitReady(1, 0);

    Map<String, Long> small = countOneMoreWorker(SMALL);
    Map<String, Long> large = countOneMoreWorker(LARGE);

    System.out.printf("one more worker at %d: %s%nat %d: %s%n", SMALL, small, LARGE, large);
    assertSoftly(softly ->
        small.forEach((what, count) ->
            softly
                .assertThat(large.get(what))
                .as("%s at %d workers, against %d at %d", what, LARGE, count, SMALL)
                .isBetween(1L, MOST_GROWTH * count)));
  }

  private Map<String, Long> countOneMoreWorker(int workers) throws Exception {
    scaleAndRest(workers);
    Map<String, Long> least = new TreeMap<>();
    for (int more = 1; more <= SAMPLES; more++) {
      Map<String, Long> before = readAll();
      scaleAndRest(workers + more);
      Map<String, Long> used = readAll();
      used.replaceAll((what, count) -> count - before.get(what));
      used.forEach((what, count) -> least.merge(what, count, Math::min));
    }
    return least;
  }

  /** It reads only the Cluster: a watch of all Machines would cost more than the services. */
  private void scaleAndRest(int workers) {
    cluster.scaleWorkers(workers);
    await(workers + " ready workers")
        .atMost(Duration.ofMinutes(20))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> ClusterProgress.of(cluster.cluster().orElseThrow()).isReady(1, workers));
    AtomicLong last = new AtomicLong(-1);
    await("no reconciliation for " + REST)
        .atMost(Duration.ofMinutes(20))
        .pollInterval(REST)
        .until(
            () -> WorkCounters.read(stack).get(WorkCounters.RECONCILIATIONS),
            count -> count == last.getAndSet(count));
  }

  private Map<String, Long> readAll() throws IOException, InterruptedException {
    Map<String, Long> counts = WorkCounters.read(stack);
    counts.put("records", (long) stack.events().records().size());
    counts.put("cloud calls", clouds.countAll());
    return counts;
  }
}
