package io.clusterapi.benchmarks.observation;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Memory by component, after each JVM has collected its garbage.
 *
 * @param used bytes of all its processes, pages shared with others counted in part
 * @param classes for each JVM, the bytes of live objects by class
 */
public record Memory(Map<String, Double> used, Map<String, Map<String, Double>> classes) {
  /** Bytes of the whole stack. */
  public double usedBytes() {
    return sum(used);
  }

  /** The bytes of live objects in each JVM component. */
  public Map<String, Double> live() {
    Map<String, Double> live = new TreeMap<>();
    classes.forEach((component, bytes) -> live.put(component, sum(bytes)));
    return live;
  }

  /** Bytes of live objects of all its JVMs. */
  public double liveBytes() {
    return sum(live());
  }

  /** The growth of a component's live objects, in bytes by class; negative if they shrank. */
  public Map<String, Double> grownSince(Memory before, String component) {
    Map<String, Double> grown = new HashMap<>(classes.getOrDefault(component, Map.of()));
    before
        .classes
        .getOrDefault(component, Map.of())
        .forEach((type, bytes) -> grown.merge(type, -bytes, Double::sum));
    return grown;
  }

  private static double sum(Map<String, Double> values) {
    return values.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
