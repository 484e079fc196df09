package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.lanes.Part.Needs;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WorkersTest {
  private final List<String> ended = new CopyOnWriteArrayList<>();

  @Test
  void aSimulationHoldsUpNoOtherPartAndIsAwaited() throws IOException, InterruptedException {
    CountDownLatch othersEnded = new CountDownLatch(2);

    Workers.run(
        List.of(
            part("simulation", Needs.IDLE_TIME),
            part("module", Needs.ONE_WORKER),
            part("nodes", Needs.ALL_WORKERS)),
        part -> true,
        part -> {
          if (part.needs() == Needs.IDLE_TIME) {
            othersEnded.await();
          }
          ended.add(part.name());
          othersEnded.countDown();
        });

    assertThat(ended).containsExactly("module", "nodes", "simulation");
  }

  @Test
  void aSimulationWaitsForAFreeCore() throws IOException, InterruptedException {
    CountDownLatch othersEnded = new CountDownLatch(1);
    Workers.run(
        List.of(
            part("first", Needs.IDLE_TIME),
            part("second", Needs.IDLE_TIME),
            part("third", Needs.IDLE_TIME),
            part("nodes", Needs.ALL_WORKERS)),
        part -> true,
        part -> {
          if (List.of("first", "second").contains(part.name())) {
            othersEnded.await();
          }
          ended.add(part.name());
          othersEnded.countDown();
        });

    assertThat(ended).hasSize(4).startsWith("nodes");
    assertThat(ended.get(1)).isIn("first", "second");
  }

  @Test
  void aPartThatDoesNotFitIsLeftOut() throws IOException, InterruptedException {
    Workers.run(
        List.of(part("long", Needs.ALL_WORKERS), part("short", Needs.ONE_WORKER)),
        part -> part.name().equals("short"),
        part -> ended.add(part.name()));

    assertThat(ended).containsExactly("short");
  }

  private static Part part(String name, Needs needs) {
    return new Part(name, List.of(), List.of(), needs);
  }
}
