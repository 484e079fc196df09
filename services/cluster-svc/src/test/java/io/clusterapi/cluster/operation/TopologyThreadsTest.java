package io.clusterapi.cluster.operation;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.topology.plan.TopologyFailure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopologyThreadsTest {
  private final TopologyThreads threads = new TopologyThreads();

  @AfterEach
  void stop() {
    threads.stop();
  }

  @Test
  void costlyWorkOfOneNamespaceLeavesAThreadForTheOthers() {
    CompletableFuture<String> release = new CompletableFuture<>();
    List<CompletableFuture<String>> costly =
        Stream.generate(() -> threads.run("costly", release::join).subscribeAsCompletionStage())
            .limit(5)
            .toList();

    assertThat(
            threads.run("other", () -> Thread.currentThread().getName()).await().atMost(PATIENCE))
        .isEqualTo("capi-topology");
    assertThat(costly).noneMatch(CompletableFuture::isDone);
    release.complete("done");
    assertThat(costly).allSatisfy(work -> assertThat(work).succeedsWithin(PATIENCE));
  }

  @Test
  void aFailureKeepsItsTypeAndEndsTheTurn() {
    Supplier<String> failing =
        () -> {
          throw new TopologyFailure("wrong");
        };

    assertThat(
            threads
                .run("a", failing)
                .onFailure(TopologyFailure.class)
                .recoverWithItem("failed")
                .await()
                .atMost(PATIENCE))
        .isEqualTo("failed");
    assertThat(threads.run("a", () -> "next").await().atMost(PATIENCE)).isEqualTo("next");
  }
}
