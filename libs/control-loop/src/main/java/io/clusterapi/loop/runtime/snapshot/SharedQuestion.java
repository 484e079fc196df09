package io.clusterapi.loop.runtime.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** A question about the committed shared objects of some namespaces. */
record SharedQuestion<T extends HasMetadata, R>(
    Class<T> type,
    Set<String> namespaces,
    Function<List<T>, R> question,
    Function<String, ClusterState> sharedOf) {
  R answer() {
    return question.apply(
        namespaces.stream()
            .sorted()
            .map(sharedOf)
            .flatMap(shared -> shared.objects(type).values().stream())
            .map(held -> type.cast(held.typed()))
            .toList());
  }

  boolean stillGives(Object known) {
    try {
      return Objects.equals(known, answer());
    } catch (RuntimeException _) {
      // The reconciliation of the reader reports its planner's fault.
      return false;
    }
  }
}
