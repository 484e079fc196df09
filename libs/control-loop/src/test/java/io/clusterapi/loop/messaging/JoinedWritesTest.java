package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class JoinedWritesTest {
  private final List<String> begun = new ArrayList<>();
  private final List<CompletableFuture<Void>> answers = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final JoinedWrites<String> writes = new JoinedWrites<>(this::write, timers::add);

  @Test
  void itemsThatArriveDuringAWriteShareTheNextOne() {
    var first = add("a", true);
    var second = add("b", true);
    var third = add("c", false);
    assertThat(begun).containsExactly("a");

    answers.get(0).complete(null);

    assertThat(begun).containsExactly("a", "bc");
    assertThat(first).isCompleted();
    assertThat(second).isNotDone();
    answers.get(1).complete(null);
    assertThat(third).isCompleted();
  }

  @Test
  void anUrgentItemTakesTheWaitingOnesAlong() {
    writes.add(List.of("a"), false);
    writes.add(List.of("b"), true);
    answers.getFirst().complete(null);
    timers.forEach(Runnable::run);

    assertThat(begun).containsExactly("ab");
  }

  @Test
  void anItemWhoseTimeCameDuringAFailedWriteIsWrittenAfterIt() {
    var failed = add("a", true);
    writes.add(List.of("b"), false);
    timers.forEach(Runnable::run);

    answers.getFirst().completeExceptionally(new IllegalStateException());

    assertThat(failed).isCompletedExceptionally();
    assertThat(begun).containsExactly("a", "b");
  }

  private CompletableFuture<Void> add(String item, boolean urgent) {
    return writes.add(List.of(item), urgent).subscribeAsCompletionStage();
  }

  private Uni<Void> write(List<String> items) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    begun.add(String.join("", items));
    answers.add(answer);
    return Uni.createFrom().completionStage(answer);
  }
}
