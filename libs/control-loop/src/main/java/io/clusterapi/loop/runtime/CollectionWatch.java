package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** Follows the stored objects of one request, whichever replica plans them. */
final class CollectionWatch<T> {
  private static final Logger LOG = Logger.getLogger(CollectionWatch.class);
  private static final int PAGE = 100;

  /** A plan reads every item, so each one adds a millisecond to this pause between two plans. */
  private static final int PAUSE_MILLIS = 250;

  private final CollectionRequest<T> request;
  private final ResourceStore store;
  private final Vertx vertx;
  private final Consumer<Object> planner;
  private final Map<String, T> items = new TreeMap<>();

  /** The revisions of the list. Its later pages are newer than the start of the watch. */
  private final Map<String, Long> listed = new HashMap<>();

  private Cancellable subscription;
  private boolean complete;
  private boolean due;
  private boolean closed;

  CollectionWatch(
      CollectionRequest<T> request, ResourceStore store, Vertx vertx, Consumer<Object> planner) {
    this.request = request;
    this.store = store;
    this.vertx = vertx;
    this.planner = planner;
  }

  CollectionRequest<T> request() {
    return request;
  }

  synchronized void open() {
    if (closed) {
      return;
    }
    items.clear();
    listed.clear();
    subscription =
        Uni.createFrom()
            .deferred(() -> list(Optional.empty()))
            .invoke(this::endList)
            .onItem()
            .transformToMulti(revision -> store.watch(request.kind(), request.scope(), revision))
            // Not on the thread of the commits.
            .emitOn(Infrastructure.getDefaultWorkerPool())
            // Not in the subscriber, whose failure would end the watch in silence.
            .invoke(this::take)
            .onCompletion()
            .failWith(() -> new IllegalStateException("the watch has ended"))
            .subscribe()
            .with(_ -> {}, this::openLater);
  }

  synchronized void close() {
    closed = true;
    subscription.cancel();
  }

  /** Reads all pages from here on, and answers the revision of the first. */
  private Uni<Long> list(Optional<ResourceQuery.Position> after) {
    return store
        .listText(new ResourceQuery(request.kind(), request.scope(), PAGE, after))
        .chain(page -> {
          page.items().stream().filter(request::mayConcern).forEach(this::takeListed);
          return page.next().isEmpty()
              ? Uni.createFrom().item(page.revision())
              : list(page.next()).replaceWith(page.revision());
        });
  }

  private synchronized void takeListed(String text) {
    JsonNode object;
    try {
      object = Mapper.json().readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored object is not JSON", e);
    }
    JsonNode own = object.path("metadata");
    String key = own.path("namespace").asText() + "/" + own.path("name").asText();
    listed.put(key, own.path("resourceVersion").asLong());
    request.read(object).ifPresent(read -> items.put(key, read));
  }

  private synchronized void endList() {
    complete = true;
    deliverSoon();
  }

  private synchronized void take(ResourceChange change) {
    StoredResource stored = change.resource();
    String key = stored.namespace() + "/" + stored.name();
    if (stored.revision() <= listed.getOrDefault(key, 0L)) {
      return;
    }
    listed.remove(key);
    T before = items.remove(key);
    if (change.type() != ResourceChange.Type.DELETED) {
      request.read(stored.object()).ifPresent(read -> items.put(key, read));
    }
    if (!Objects.equals(before, items.get(key))) {
      deliverSoon();
    }
  }

  /** A policy must not end a soak on health that nobody observes. */
  private synchronized void openLater(Throwable failure) {
    LOG.warnf(
        "the watch of %s in %s failed, so they will be listed again: %s",
        request.kind().plural(), request.scope().orElse("all namespaces"), failure.getMessage());
    complete = false;
    vertx.setTimer(2_000, _ -> open());
    deliver();
  }

  private void deliverSoon() {
    if (!due) {
      due = true;
      vertx.setTimer((long) PAUSE_MILLIS + items.size(), _ -> deliver());
    }
  }

  private synchronized void deliver() {
    due = false;
    if (!closed) {
      planner.accept(complete ? request.answer(List.copyOf(items.values())) : request.noAnswer());
    }
  }
}
