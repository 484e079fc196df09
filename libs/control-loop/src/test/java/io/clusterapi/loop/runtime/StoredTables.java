package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.Remains;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * The rows of a test's cluster, of its namespace, and of no namespace: all that outlasts a kill.
 */
public record StoredTables(
    ClusterRows.Rows own, ClusterRows.Rows shared, ClusterRows.Rows clusterScoped) {

  static StoredTables of(TestCluster cluster) {
    return new StoredTables(
        read(cluster.tables.own, cluster.remains(HasMetadata.class)),
        read(cluster.tables.shared, List.of()),
        read(cluster.tables.clusterScoped, List.of()));
  }

  private static ClusterRows.Rows read(ClusterState state, List<Remains<HasMetadata>> remains) {
    for (ClusterState.LoadedObject held : state.objects()) {
      if (!Mapper.toTree(held.typed()).path("spec").equals(held.stored().object().path("spec"))) {
        throw new AssertionError(held.stored().name() + " was changed in place. Put a copy.");
      }
    }
    return new ClusterRows.Rows(
        state.key(),
        0,
        state.objects().stream()
            .map(held -> new ClusterRows.ObjectRow(held.stored(), held.memory()))
            .toList(),
        Topics.recordClasses()
            .flatMap(record -> state.views(record).values().stream())
            .map(seen ->
                new ClusterRows.ViewRow(
                    seen.topic(), seen.kind(), seen.name(), seen.revision(), seen.state()))
            .toList(),
        state.operations().stream().map(OperationState::intent).toList(),
        List.of(),
        remains);
  }
}
