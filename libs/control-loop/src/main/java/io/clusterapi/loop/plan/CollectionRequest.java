package io.clusterapi.loop.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kind;
import java.util.List;
import java.util.Optional;

/**
 * A request to observe the service's own objects of one kind across clusters, for an object that
 * serves many clusters. Implementations are values. The observation's key is the owner's UID.
 *
 * @param <T> the little that the planner reads of one object
 */
public interface CollectionRequest<T> {

  /** The name of the watch request. An object has at most one. */
  String WATCH = "collection";

  Kind kind();

  /** The namespace to follow; empty for all. */
  Optional<String> scope();

  /** A cheap test before an object's JSON text is parsed. */
  default boolean mayConcern(String text) {
    return true;
  }

  /** Empty for an object that does not count. */
  Optional<T> read(JsonNode object);

  /** The observation. It is delivered again only after an item has changed. */
  Object answer(List<T> items);

  /** The observation while the objects are not followed. */
  Object noAnswer();
}
