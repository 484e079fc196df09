package io.clusterapi.model.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.ProviderCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How upstream's objects of one provider differ from ours (ADR 0052). Pure. A move from or to
 * upstream refuses the clusters of a provider without a layout.
 */
public interface UpstreamLayout {
  /** Implemented by a provider's descriptor. */
  interface Source {
    UpstreamLayout upstreamLayout();
  }

  /** The kind of the infrastructure clusters that can change hands. */
  String clusterKind();

  /** Turns upstream's objects into ours. Leaves the kinds of others alone. */
  default void arrive(MovingObjects objects) {}

  /** Turns our objects into upstream's. */
  default void depart(MovingObjects objects) {}

  /**
   * The groups of further kinds that upstream makes for a cluster, by kind. They are not copied.
   */
  default Map<String, String> companions() {
    return Map.of();
  }

  /** Whether a companion may be deleted without an effect on the cloud. */
  default boolean isDetached(JsonNode companion) {
    return true;
  }

  /** A warning if a companion keeps its cloud resource from being deleted, and we would not. */
  default Optional<String> findLostRetention(JsonNode companion) {
    return Optional.empty();
  }

  static List<UpstreamLayout> all() {
    return ProviderCatalog.implementing(Source.class).stream().map(Source::upstreamLayout).toList();
  }
}
