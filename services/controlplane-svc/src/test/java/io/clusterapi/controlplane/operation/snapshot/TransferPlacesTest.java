package io.clusterapi.controlplane.operation.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransferPlacesTest {
  private Instant now = Instant.EPOCH;
  private final InstantSource time = () -> now;
  private TransferPlaces places = TransferPlaces.forSnapshots(time.withZone(ZoneOffset.UTC));
  private final List<CompletableFuture<String>> running = new ArrayList<>();

  @Test
  void aNamespaceGetsHalfOfThePlacesAndAFailureFreesItsPlace() {
    assertThat(Stream.of("a", "a", "a", "a", "b", "b", "c", "d").map(this::starts))
        .containsExactly(true, true, true, false, true, true, true, false);
    running.getFirst().completeExceptionally(new IOException());
    assertThat(starts("d")).isTrue();
  }

  @Test
  void aFreePlaceWaitsForTheNamespaceThatHasNoneUntilThatGivesUp() {
    places = TransferPlaces.forRestores(time.withZone(ZoneOffset.UTC));
    assertThat(Stream.of("a", "a", "b", "b", "a", "c", "d").map(this::starts))
        .containsExactly(true, true, true, true, false, false, false);
    running.get(0).complete("");
    assertThat(Stream.of("a", "d", "c").map(this::starts)).containsExactly(false, false, true);

    running.get(2).complete("");
    assertThat(starts("a")).isFalse();
    now = now.plusSeconds(60);
    assertThat(starts("a")).isTrue();
  }

  private boolean starts(String namespace) {
    CompletableFuture<String> work = new CompletableFuture<>();
    running.add(work);
    return !places
        .run(namespace, () -> Uni.createFrom().completionStage(work))
        .subscribeAsCompletionStage()
        .isDone();
  }
}
