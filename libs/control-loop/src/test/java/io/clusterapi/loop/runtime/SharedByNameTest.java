package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ipam.IPAddress;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedByNameTest {
  @ParameterizedTest
  @CsvSource({
    "c-1, true",
    "c-1-md-0, true",
    "c-10, false",
    "c-1.a, false",
    "c, false",
    "a-c-1, false"
  })
  void aClusterReadsAndFollowsTheObjectsThatAreNamedAfterIt(String name, boolean concerned) {
    ClusterState cluster = new ClusterState(new ClusterKey("a", "c-1"));
    ClusterState shared = new ClusterState(ClusterKey.shared("a"));
    IPAddress object = new IPAddress();
    object.setMetadata(new ObjectMetaBuilder().withNamespace("a").withName(name).build());
    shared.put(
        new StoredResource(
            Kinds.of(IPAddress.class),
            "uid",
            "a",
            name,
            "",
            1,
            ObjectShape.withVersion(Mapper.toTree(object), 1)),
        null);
    SharedReaders readers = new SharedReaders();
    WorkingSnapshot snapshot =
        new WorkingSnapshot(
            cluster,
            shared,
            new ClusterState(ClusterKey.shared("")),
            _ -> shared,
            () -> List.of(shared),
            readers,
            Instant.EPOCH,
            UUID::randomUUID);

    assertThat(snapshot.sharedNamedAfterCluster(IPAddress.class)).hasSize(concerned ? 1 : 0);
    assertThat(readers.of("a", IPAddress.class, name)).hasSize(concerned ? 1 : 0);
  }
}
