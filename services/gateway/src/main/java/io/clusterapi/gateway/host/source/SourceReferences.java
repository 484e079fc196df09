package io.clusterapi.gateway.host.source;

import io.clusterapi.gateway.reference.Source;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Records which objects name which Secrets and ConfigMaps. */
final class SourceReferences {
  private final Map<String, Set<Source>> byObject = new HashMap<>();
  private final Map<Source, Integer> counts = new HashMap<>();

  /** Replaces the references of an object, and returns the sources that this may affect. */
  Set<Source> replace(String object, Set<Source> sources) {
    Set<Source> before = byObject.getOrDefault(object, Set.of());
    if (sources.equals(before)) {
      return Set.of();
    }
    byObject.compute(object, (_, _) -> sources.isEmpty() ? null : sources);
    sources.forEach(source -> counts.merge(source, 1, Integer::sum));
    before.forEach(
        source -> counts.computeIfPresent(source, (_, count) -> count == 1 ? null : count - 1));
    Set<Source> affected = new HashSet<>(sources);
    affected.addAll(before);
    return Collections.unmodifiableSet(affected);
  }

  boolean hasObject(String object) {
    return byObject.containsKey(object);
  }

  Set<Source> namedSources() {
    return counts.keySet();
  }
}
