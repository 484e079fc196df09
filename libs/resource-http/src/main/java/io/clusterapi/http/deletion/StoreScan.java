package io.clusterapi.http.deletion;

import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads objects page by page, and keeps only what a function takes from each. */
final class StoreScan {
  private static final int PAGE = 200;

  private StoreScan() {}

  static <T> Uni<List<T>> collect(
      ResourceStore store,
      Kind kind,
      Optional<String> namespace,
      List<String> words,
      Function<StoredResource, Stream<T>> take) {
    ResourceQuery.Hints hints = new ResourceQuery.Hints(Optional.empty(), Optional.empty(), words);
    return Uni.createFrom()
        .deferred(() ->
            read(
                store,
                new ResourceQuery(kind, namespace, PAGE, Optional.empty(), hints),
                take,
                new ArrayList<>()));
  }

  private static <T> Uni<List<T>> read(
      ResourceStore store,
      ResourceQuery query,
      Function<StoredResource, Stream<T>> take,
      List<T> found) {
    return store
        .list(query)
        .chain(page -> {
          page.items().stream().flatMap(take).forEach(found::add);
          return page.next().isEmpty()
              ? Uni.createFrom().item(found)
              : read(
                  store,
                  new ResourceQuery(
                      query.kind(), query.namespace(), PAGE, page.next(), query.hints()),
                  take,
                  found);
        });
  }
}
