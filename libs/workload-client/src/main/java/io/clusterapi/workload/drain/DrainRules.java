package io.clusterapi.workload.drain;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Looks up the MachineDrainRule for a Pod. */
@FunctionalInterface
public interface DrainRules {
  /** How a Pod is treated when its Node is drained. */
  enum Behavior {
    /** Evicted in its order. */
    DRAIN,
    /** Not evicted. The Node may be deleted while the Pod runs. */
    SKIP,
    /** Not evicted, but the Node stays until the Pod has completed. Counts as order 0. */
    WAIT_COMPLETED
  }

  /**
   * A rule's verdict.
   *
   * @param order Pods of lower orders leave before those of higher ones; only for DRAIN
   */
  record Rule(Behavior behavior, int order) {}

  /**
   * The first matching rule's verdict; empty means drain at order 0.
   *
   * @param namespaceLabels reads the labels of the Pod's namespace from the cluster
   */
  Optional<Rule> ruleFor(
      Map<String, String> podLabels, Supplier<Map<String, String>> namespaceLabels);

  /** No rules: every Pod is drained at order 0. */
  static DrainRules none() {
    return (_, _) -> Optional.empty();
  }
}
