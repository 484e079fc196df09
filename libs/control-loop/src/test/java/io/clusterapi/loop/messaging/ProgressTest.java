package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private final AtomicLong nanos = new AtomicLong();
  private final Progress progress = new Progress("states", "read the states", nanos::get);

  @Test
  void anIdleConsumerIsHealthyAndAStuckOneIsNot() {
    pass();
    assertThat(progress.trouble()).isEmpty();

    CompletableFuture<Void> batch = new CompletableFuture<>();
    progress.follow(() -> batch);
    assertThat(progress.trouble()).isEmpty();
    pass();
    assertThat(progress.trouble().orElseThrow().text()).contains("could not read the states");

    batch.complete(null);
    assertThat(progress.trouble()).isEmpty();
  }

  @Test
  void aRelayThatCatchesUpIsHealthy() {
    progress.expect();
    pass();

    progress.advance(() -> true);

    assertThat(progress.trouble()).isEmpty();
  }

  @Test
  void aRefusedBatchEndsTheConsumerForGood() {
    Uni<Void> work = Uni.createFrom().failure(new IllegalStateException("hunter2"));

    progress.follow(
        () -> new AcknowledgedInOrder(10, progress::fail).take(Message.of("batch"), 1, work));

    assertThat(progress.trouble().orElseThrow().text())
        .contains("can no longer read the states", "fault ID", "Restart it")
        .doesNotContain("hunter2");
  }

  private void pass() {
    nanos.addAndGet(Progress.PATIENCE.plusSeconds(1).toNanos());
  }
}
