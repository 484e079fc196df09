package io.clusterapi.loop.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who gets to the pool. A read holds its connection until the test ends it. */
class SessionsTest {
  private final Sessions sessions = new Sessions(null, 6);
  private final List<String> begun = new ArrayList<>();
  private final Deque<UniEmitter<? super Void>> underWay = new ArrayDeque<>();

  @Test
  void aRequestFindsFreeConnectionsBesideAHundredReadsOfClusters() {
    storm(100);

    read("request", Context.empty());

    assertThat(begun).containsExactly("c0", "c1", "request");
  }

  @Test
  void theReadOfAnotherNamespaceWaitsForAtMostTwoFurtherOnes() {
    storm(100);
    read("neighbour", contextOf("other", "young", 1_000));

    for (int i = 0; i < 3; i++) {
      underWay.remove().complete(null);
    }

    assertThat(begun).hasSize(5).contains("neighbour");
  }

  @Test
  void aReadThatFailsOrIsCancelledLeavesItsPlace() {
    List<Cancellable> reads = storm(6);

    reads.get(2).cancel();
    assertThat(begun).containsExactly("c0", "c1");
    reads.get(1).cancel();
    underWay.remove().fail(new IllegalStateException("the database is away"));

    assertThat(begun).containsExactly("c0", "c1", "c3", "c4");
  }

  private List<Cancellable> storm(int clusters) {
    List<Cancellable> reads = new ArrayList<>();
    for (int i = 0; i < clusters; i++) {
      reads.add(read("c" + i, contextOf("storm", "c" + i, i)));
    }
    return reads;
  }

  private Cancellable read(String name, Context context) {
    Uni<Void> statement =
        Uni.createFrom()
            .emitter(emitter -> {
              begun.add(name);
              underWay.add(emitter);
            });
    return sessions.inTurn(statement).subscribe().with(context, _ -> {}, _ -> {});
  }

  private static Context contextOf(String namespace, String cluster, long seniority) {
    return new Rank(new ClusterKey(namespace, cluster), seniority).mark(Context.empty());
  }
}
