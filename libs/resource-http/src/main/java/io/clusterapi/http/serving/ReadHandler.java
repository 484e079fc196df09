package io.clusterapi.http.serving;

import io.clusterapi.http.deletion.RetainedTemplates;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.GarbageCollector;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Get and list. */
final class ReadHandler {
  /** Sorts behind every name, in any collation: names have at most 253 characters. */
  private static final String BEHIND_NAMES = "z".repeat(254);

  private final Vertx vertx;
  private final ResourceStore store;
  private final Representing representing;
  private final Readers readers;

  ReadHandler(Vertx vertx, ResourceStore store, Representing representing, Readers readers) {
    this.readers = readers;
    this.vertx = vertx;
    this.store = store;
    this.representing = representing;
  }

  /** What a list found. */
  record Found(List<StoredResource> items, long revision) {}

  Uni<Answer> get(Call call) {
    return call.findIn(store)
        .map(found -> found.filter(call::sees).orElseThrow(() -> describeAbsence(call)))
        .map(RetainedTemplates::withoutMarks)
        .map(object -> Answer.ok(representing.one(call, object)));
  }

  // The services take a move's objects in turn, so a dependant may arrive before its owner.
  private ApiFailure describeAbsence(Call call) {
    return store.isMoving(call.namespace()) && GarbageCollector.hasSent(call.user(), call.agent())
        ? ApiFailure.of(
            503,
            "ServiceUnavailable",
            ("%s %s does not exist in this management plane yet, but may still arrive, because the"
                    + " namespace %s is being moved")
                .formatted(call.kind().kind(), call.name(), call.namespace()))
        : ApiFailure.notFound(call.kind(), call.name());
  }

  /** Sends a list. After a failure, a part of the answer may have left. */
  Future<?> list(Call call, HttpServerResponse response) {
    response.putHeader("Cache-Control", "no-cache, private");
    response.putHeader("Content-Type", call.representation().contentType());
    return stream(
            call, response, ListSelection.ofPage(call), new ListEncoder(call, representing)::append)
        .onSuccess(end -> {
          if (!response.closed()) {
            response.end(end.rest());
          }
        });
  }

  Future<ListStream.End> stream(
      Call call,
      HttpServerResponse response,
      ListSelection selection,
      BiConsumer<ListSelection.Batch, Buffer> encoder) {
    return new ListStream(
            vertx.getOrCreateContext(), store, readers, call, response, selection, encoder)
        .start();
  }

  /** Loads the objects that the deletion of a collection selects. */
  Uni<Found> find(Call call) {
    ListSelection selection = ListSelection.ofPage(call);
    return store
        .list(selection.wholeQuery())
        .map(page -> new Found(selection.pick(page.items()), page.revision()));
  }

  /**
   * Namespaces that hold objects of these kinds, found by jumping from one to the next: one small
   * query for each namespace and kind, however many objects there are.
   */
  Uni<Set<String>> namespaces(Collection<Kind> kinds) {
    Uni<Set<String>> result = Uni.createFrom().item(new TreeSet<>());
    for (Kind kind : kinds) {
      if (kind.namespaced()) {
        result = result.chain(names -> namespacesAfter(kind, Optional.empty(), names));
      }
    }
    return result;
  }

  private Uni<Set<String>> namespacesAfter(
      Kind kind, Optional<ResourceQuery.Position> after, Set<String> names) {
    return store
        .list(new ResourceQuery(kind, Optional.empty(), 1, after))
        .chain(page -> {
          if (page.items().isEmpty()) {
            return Uni.createFrom().item(names);
          }
          String namespace = page.items().getFirst().namespace();
          names.add(namespace);
          return namespacesAfter(
              kind, Optional.of(new ResourceQuery.Position(namespace, BEHIND_NAMES)), names);
        });
  }
}
