package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.waiting.WaitSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads for an answer as its user. A list comes page by page, so memory holds only one page. */
record ReadableObjects(UserView view) implements WaitSource {
  private static final int PAGE = 250;
  private static final int MOST_PAGES = 40;

  @Override
  public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
    return findKind(group, kind).flatMap(found -> read(() -> view.find(found, namespace, name)));
  }

  @Override
  public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
    return findKind(group, kind)
        .map(found -> list(found, namespace, selector))
        .orElseGet(Stream::of);
  }

  private Stream<ObjectNode> list(Kind kind, String namespace, String selector) {
    return Stream.iterate(
            read(() -> view.listPage(kind, namespace, selector, PAGE, "")),
            Objects::nonNull,
            page ->
                page.next().isEmpty()
                    ? null
                    : read(() -> view.listPage(kind, namespace, selector, PAGE, page.next())))
        .limit(MOST_PAGES)
        .flatMap(page -> page.items().stream());
  }

  /** A reference is a user's text, and must not lead to a Secret. */
  private static Optional<Kind> findKind(String group, String kind) {
    return Kinds.find(group, kind).filter(found -> found.namespaced() && !found.ofKubernetes());
  }

  private static <T> T read(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (UserView.Hidden | ApiFailure _) {
      throw new Unreadable();
    }
  }
}
