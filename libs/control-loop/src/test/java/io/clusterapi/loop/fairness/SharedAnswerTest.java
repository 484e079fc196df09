package io.clusterapi.loop.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.UniAssertSubscriber;
import io.smallrye.mutiny.subscription.UniSubscriber;
import io.smallrye.mutiny.subscription.UniSubscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedAnswerTest {
  private final CompletableFuture<String> cloud = new CompletableFuture<>();
  private final List<String> callers = new ArrayList<>();
  private final Uni<String> shared =
      SharedAnswer.of(
          Uni.createFrom()
              .context(context -> {
                callers.add(context.get("caller"));
                return Uni.createFrom().completionStage(cloud);
              }));

  @Test
  void theFirstSubscriberBeginsTheOnlyCallAndMayLeave() {
    assertThat(callers).isEmpty();
    subscribe("first").cancel();
    UniAssertSubscriber<String> second = subscribe("second");

    cloud.complete("answer");

    second.assertItem("answer");
    subscribe("late").assertItem("answer");
    assertThat(callers).containsExactly("first");
  }

  @Test
  void allGetTheFailureItself() {
    UniAssertSubscriber<String> first = subscribe("first");
    RuntimeException failure = new IllegalStateException("refused");

    cloud.completeExceptionally(failure);

    assertThat(first.getFailure()).isSameAs(failure);
    assertThat(subscribe("late").getFailure()).isSameAs(failure);
  }

  @Test
  void anAnswerThatArrivesDuringASubscriptionFollowsIt() {
    subscribe("first");
    List<String> signals = new ArrayList<>();

    shared
        .subscribe()
        .withSubscriber(
            new UniSubscriber<String>() {
              @Override
              public void onSubscribe(UniSubscription subscription) {
                cloud.complete("answer");
                signals.add("subscription");
              }

              @Override
              public void onItem(String item) {
                signals.add(item);
              }

              @Override
              public void onFailure(Throwable failure) {
                signals.add(failure.toString());
              }
            });

    assertThat(signals).containsExactly("subscription", "answer");
  }

  private UniAssertSubscriber<String> subscribe(String caller) {
    return shared
        .subscribe()
        .withSubscriber(UniAssertSubscriber.create(Context.of("caller", caller)));
  }
}
