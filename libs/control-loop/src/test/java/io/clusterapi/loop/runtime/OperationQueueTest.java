package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.plan.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperationQueueTest {
  private static final int TWO_CORES = 2;
  private static final Rank STORM = rank("a", "storm", 0);

  private final OperationQueue<String> queue =
      new OperationQueue<>(
          4, type -> type.equals("keys") ? TWO_CORES : Integer.MAX_VALUE, new Storms(), () -> {});

  @Test
  void oneTypesCrowdDoesNotHoldUpAnother() {
    add("keys", 500);
    queue.add("token", "token", STORM);
    assertThat(polled()).containsExactly("keys 0", "token", "keys 1");
  }

  @Test
  void typesTakeTurnsAndEachKeepsItsOrder() {
    add("subnet", 3);
    add("instance", 3);
    assertThat(polled()).containsExactly("subnet 0", "instance 0", "subnet 1", "instance 1");
    queue.ended("subnet", STORM.cluster());
    queue.ended("instance", STORM.cluster());
    assertThat(polled()).containsExactly("subnet 2", "instance 2");
  }

  @Test
  void ofOneTypeTheOlderClustersGoFirst() {
    add("subnet", 2);
    queue.add("subnet", "older", rank("a", "older", -1));
    assertThat(polled()).containsExactly("older", "subnet 0", "subnet 1");
  }

  @Test
  void whatComputesRunsAsOftenAsAskedAndGoesOnWhenOneHasEnded() {
    add("keys", 3);
    assertThat(polled()).containsExactly("keys 0", "keys 1");
    queue.ended("keys", STORM.cluster());
    assertThat(polled()).containsExactly("keys 2");
    queue.ended("keys", STORM.cluster());
    queue.ended("keys", STORM.cluster());
    queue.add("keys", "later", STORM);
    assertThat(polled()).containsExactly("later");
  }

  @Test
  void noMoreThanTheWholeRunAtOnce() {
    add("subnet", 6);
    assertThat(polled()).hasSize(4);
    assertThat(queue.poll()).isEmpty();
    queue.ended("subnet", STORM.cluster());
    assertThat(queue.poll()).contains("subnet 4");
  }

  @Test
  void operationsCountAsAStormUntilTheyEndOrAreForgotten() {
    Storms storms = new Storms(() -> 0, (_, _) -> {});
    storms.notePlanning(5_000_000, 50_000_000);
    OperationQueue<String> paced = new OperationQueue<>(64, _ -> 64, storms, () -> {});
    for (int i = 0; i < 100; i++) {
      paced.add("subnet", "subnet " + i % 50, STORM);
    }
    paced.add("instance", "neighbour", rank("other", "young", 1_000));

    assertThat(polled(paced)).containsExactly("subnet 0", "neighbour");

    paced.ended("subnet", STORM.cluster());
    for (int i = 0; i < 26; i++) {
      paced.remove("subnet", "subnet " + i, STORM.cluster());
    }
    assertThat(polled(paced)).isEmpty();
    paced.remove("subnet", "subnet 26", STORM.cluster());
    assertThat(polled(paced)).hasSize(23);
  }

  @Test
  void whatWasForgottenIsNotTried() {
    add("subnet", 2);
    queue.remove("subnet", "subnet 0", STORM.cluster());
    queue.remove("gateway", "none", STORM.cluster());
    assertThat(polled()).containsExactly("subnet 1");
    queue.add("subnet", "last", STORM);
    queue.clear();
    assertThat(queue.poll()).isEmpty();
  }

  /** No try ends here, as when all of them wait for a cloud. */
  @Test
  void aStormLeavesPlacesForOtherClustersAndThoseForOtherNamespaces() {
    OperationQueue<String> wide =
        new OperationQueue<>(64, _ -> Integer.MAX_VALUE, new Storms(), () -> {});
    for (int i = 0; i < 2_000; i++) {
      wide.add("instance", "machine " + i, STORM);
    }
    assertThat(polled(wide)).hasSize(48);

    wide.add("instance", "sibling", rank("a", "sibling", 1));
    assertThat(polled(wide)).containsExactly("sibling");

    for (int i = 0; i < 500; i++) {
      wide.add("network", "network " + i, rank("a", "c" + i, 2 + i));
    }
    assertThat(polled(wide)).hasSize(7);

    wide.add("instance", "neighbour", rank("b", "young", 1_000));
    assertThat(polled(wide)).containsExactly("neighbour");
  }

  @Test
  void theSlowHooksOfOneNamespaceLeaveAPlaceOfTheirType() {
    OperationQueue<String> hooks = new OperationQueue<>(64, _ -> 8, new Storms(), () -> {});
    for (int i = 0; i < 500; i++) {
      hooks.add("hook", "hook " + i, rank("a", "c" + i, i));
    }
    assertThat(polled(hooks)).hasSize(7);

    hooks.add("hook", "neighbour", rank("b", "young", 1_000));
    assertThat(polled(hooks)).containsExactly("neighbour");
  }

  private static Rank rank(String namespace, String cluster, long seniority) {
    return new Rank(new ClusterKey(namespace, cluster), seniority);
  }

  private void add(String type, int count) {
    for (int i = 0; i < count; i++) {
      queue.add(type, type + " " + i, STORM);
    }
  }

  private List<String> polled() {
    return polled(queue);
  }

  private static List<String> polled(OperationQueue<String> queue) {
    List<String> polled = new ArrayList<>();
    Optional<String> next = queue.poll();
    while (next.isPresent()) {
      polled.add(next.get());
      next = queue.poll();
    }
    return polled;
  }
}
