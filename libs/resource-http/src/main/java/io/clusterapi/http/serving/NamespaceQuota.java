package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.KeyedQueue;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A limit on the objects of one namespace. The writes that it checks run one after the other in
 * each namespace, so concurrent requests cannot exceed it together. Only the leader takes them,
 * also among active replicas.
 */
public final class NamespaceQuota {
  /** Begins the message of a refusal, as in Kubernetes. */
  private static final String EXCEEDED = "exceeded quota";

  private final ResourceStore store;
  private final String setting;
  private final long limit;
  private final List<Kind> kinds;
  private final ToLongFunction<List<ObjectNode>> usage;
  private final KeyedQueue<String> writes = new KeyedQueue<>();

  /**
   * @param setting the key of the limit, for messages
   * @param usage counts the use of the quota by all objects of these kinds in a namespace
   */
  public NamespaceQuota(
      ResourceStore store,
      String setting,
      long limit,
      List<Kind> kinds,
      ToLongFunction<List<ObjectNode>> usage) {
    this.store = store;
    this.setting = setting;
    this.limit = limit;
    this.kinds = List.copyOf(kinds);
    this.usage = usage;
  }

  /** Runs the write unless the object raises the namespace's use above the limit. */
  public <T> Uni<T> write(Kind kind, ObjectNode object, Supplier<Uni<T>> write) {
    String namespace = object.at("/metadata/namespace").asText();
    return writes.run(
        namespace,
        () -> listAll(namespace).invoke(stored -> check(kind, object, stored)).chain(write::get));
  }

  private Uni<List<ObjectNode>> listAll(String namespace) {
    return Multi.createFrom()
        .iterable(kinds)
        .onItem()
        .transformToUniAndConcatenate(kind ->
            store.list(new ResourceQuery(kind, Optional.of(namespace), 0, Optional.empty())))
        .onItem()
        .transformToIterable(page -> page.items())
        .map(StoredResource::object)
        .collect()
        .asList();
  }

  private void check(Kind kind, ObjectNode object, List<ObjectNode> stored) {
    String name = object.at("/metadata/name").asText();
    List<ObjectNode> next = new ArrayList<>(stored);
    next.removeIf(old ->
        old.path("kind").asText().equals(kind.kind())
            && old.at("/metadata/name").asText().equals(name));
    next.add(object);
    long before = usage.applyAsLong(stored);
    long after = usage.applyAsLong(next);
    if (after > limit && after > before) {
      throw ApiFailure.forbidden(
          kind.group(),
          kind.plural(),
          name,
          ("%s: the usage of namespace %s would rise from %d to %d, but the quota %s is %d; remove"
                  + " or shrink other objects, or ask for a higher quota")
              .formatted(
                  EXCEEDED,
                  object.at("/metadata/namespace").asText(),
                  before,
                  after,
                  setting,
                  limit));
    }
  }
}
