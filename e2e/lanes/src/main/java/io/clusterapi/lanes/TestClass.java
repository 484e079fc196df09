package io.clusterapi.lanes;

import java.util.Set;

/**
 * A class with tests, as its source describes it.
 *
 * @param module the folder of its module, such as {@code libs/topology}
 * @param name its name below {@code io.clusterapi}, such as {@code e2e.fault.KillTest}
 * @param tags the tags of the class and of its superclasses
 * @param methodTags the tags that single methods have
 */
record TestClass(String module, String name, Set<String> tags, Set<String> methodTags) {
  static final String PACKAGE = "io.clusterapi.";
  static final String CI = "ci";
  static final String LONG = "long";
  static final String REAL = "real";
  static final String SIMULATED = "simulated";

  /** Whether the daily part runs all of its tests. */
  boolean daily() {
    return tags.isEmpty() && methodTags.isEmpty();
  }

  /** Whether the README's test command runs tests of it in the simulation. */
  boolean dailyInSimulation() {
    return tags.equals(Set.of(SIMULATED));
  }

  /** Whether it has tests that each CI run takes after the daily part, outside the simulation. */
  boolean ci() {
    return has(CI) && !tags.contains(LONG) && !has(SIMULATED);
  }

  boolean has(String tag) {
    return tags.contains(tag) || methodTags.contains(tag);
  }
}
