package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.smallrye.mutiny.Uni;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until a written MaintenanceWindow or WorkloadCheck holds its Clusters, so that it holds the
 * next edit too.
 */
final class WindowInForce {
  private WindowInForce() {}

  /**
   * @param mark the annotation of a Cluster that it holds
   */
  static Uni<List<String>> await(ResourceStore store, StoredResource written, String mark) {
    Uni<?> planned =
        isPlanned(written)
            ? Uni.createFrom().voidItem()
            : store
                .watch(written.kind(), Optional.of(written.namespace()), written.revision())
                .filter(change ->
                    change.resource().uid().equals(written.uid()) && isPlanned(change.resource()))
                .toUni();
    return planned
        .chain(() -> awaitMarks(store, written, mark))
        .replaceWith(List.<String>of())
        .ifNoItem()
        .after(PolicyInForce.PATIENCE)
        .fail()
        .onFailure()
        .recoverWithItem(
            List.of(
                ("%s %s is not in effect for all its Clusters yet: before you edit a Cluster, wait until"
                        + " that Cluster has the annotation %s")
                    .formatted(written.kind().kind(), written.name(), mark)));
  }

  private static boolean isPlanned(StoredResource window) {
    return window.object().at("/status/observedGeneration").asLong()
        == window.object().at("/metadata/generation").asLong();
  }

  private static Uni<?> awaitMarks(ResourceStore store, StoredResource written, String mark) {
    LabelSelector selector =
        Mapper.value(written.object().at("/spec/clusterSelector"), LabelSelector.class);
    Kind clusters = Kinds.of(Cluster.class);
    Optional<String> namespace = Optional.of(written.namespace());
    return store
        .list(new ResourceQuery(clusters, namespace, 0, Optional.empty()))
        .call(page -> {
          Set<String> unmarked =
              page.items().stream()
                  .filter(cluster -> lacksMark(cluster, selector, mark))
                  .map(StoredResource::uid)
                  .collect(Collectors.toCollection(HashSet::new));
          return unmarked.isEmpty()
              ? Uni.createFrom().voidItem()
              : store
                  .watch(clusters, namespace, page.revision())
                  .filter(change -> !lacksMark(change.resource(), selector, mark))
                  .invoke(change -> unmarked.remove(change.resource().uid()))
                  .filter(_ -> unmarked.isEmpty())
                  .toUni();
        });
  }

  private static boolean lacksMark(StoredResource cluster, LabelSelector selector, String mark) {
    JsonNode metadata = cluster.object().path("metadata");
    return cluster.object().at("/status/initialization/controlPlaneInitialized").asBoolean()
        && !metadata.has("deletionTimestamp")
        && !metadata.path("annotations").has(mark)
        && LabelSelectors.matches(selector, Mapper.value(metadata, ObjectMeta.class).getLabels());
  }
}
