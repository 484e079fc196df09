package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ipam.IPAddress;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The shared objects of all namespaces, as the planners of one namespace see them. */
class SharedEverywhereTest {
  private final ClusterState own = new ClusterState(ClusterKey.shared("a"));
  private final ClusterState other = new ClusterState(ClusterKey.shared("b"));
  private final SharedReaders readers = new SharedReaders();
  private final WorkingSnapshot snapshot =
      new WorkingSnapshot(
          own,
          own,
          new ClusterState(ClusterKey.shared("")),
          _ -> other,
          () -> List.of(own, other),
          readers,
          Instant.EPOCH,
          UUID::randomUUID);

  private static IPAddress address(String namespace) {
    IPAddress address = new IPAddress();
    address.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(namespace)
            .withName("same")
            .addToLabels(Groups.CLUSTER_NAME_LABEL, "c1")
            .build());
    return address;
  }

  @Test
  void aNewObjectOfThisRoundStandsBesideItsNamesakeElsewhere() {
    other.put(
        new StoredResource(
            Kinds.of(IPAddress.class),
            "uid",
            "b",
            "same",
            "",
            1,
            ObjectShape.withVersion(Mapper.toTree(address("b")), 1)),
        null);

    snapshot.create(address("a"));

    assertThat(snapshot.sharedEverywhere(IPAddress.class))
        .extracting(address -> address.getMetadata().getNamespace())
        .containsExactly("a", "b");
  }

  @Test
  void aQuestionWakesItsClusterOnlyForAnotherAnswer() {
    Supplier<Integer> ask = () -> snapshot.sharedAnswer(IPAddress.class, Set.of("b"), List::size);
    assertThat(ask.get()).isZero();
    assertThat(readers.of("b", IPAddress.class, "same")).isEmpty();

    other.put(
        new StoredResource(
            Kinds.of(IPAddress.class), "uid", "b", "same", "", 1, Mapper.toTree(address("b"))),
        null);
    assertThat(readers.of("b", IPAddress.class, "same")).containsExactly(own.key());
    assertThat(ask.get()).isOne();
    assertThat(readers.of("b", IPAddress.class, "same"))
        .as("after two answers in one plan")
        .hasSize(1);

    readers.forget(own.key());
    assertThat(readers.size()).isZero();
  }

  @Test
  void aChangeInAnyNamespaceWakesTheReader() {
    assertThat(snapshot.sharedEverywhere(IPAddress.class)).isEmpty();

    assertThat(readers.of("new", IPAddress.class, "any")).containsExactly(own.key());
  }
}
