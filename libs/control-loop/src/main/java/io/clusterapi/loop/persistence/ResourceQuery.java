package io.clusterapi.loop.persistence;

import io.clusterapi.model.Kind;
import java.util.Optional;

/**
 * Which objects to list.
 *
 * @param namespace empty for all namespaces
 * @param limit page size, 0 for no limit
 * @param after position of the previous page: the list begins after it
 * @param clusterLabel the caller wants only objects with this cluster-name label; the store may
 *     leave out others
 */
public record ResourceQuery(
    Kind kind,
    Optional<String> namespace,
    int limit,
    Optional<Position> after,
    Optional<String> clusterLabel) {

  /** Objects of any cluster. */
  public ResourceQuery(Kind kind, Optional<String> namespace, int limit, Optional<Position> after) {
    this(kind, namespace, limit, after, Optional.empty());
  }

  /** Objects are listed by namespace and name. */
  public record Position(String namespace, String name) {}
}
