package io.clusterapi.simulator.cloud;

/**
 * How closely the clouds hold a caller to their rules. By default they are lenient, so that any
 * client can work with them.
 */
public interface Strictness {
  Strictness LENIENT = new Strictness() {};

  /** Whether AWS's lists have short and empty pages. */
  default boolean cutsPages() {
    return false;
  }

  /** Whether AWS checks requests by its service models, which must then be on the class path. */
  default boolean checksModels() {
    return false;
  }

  /** Hears of a request that only the service model has refused. */
  default void malformed(String problem) {}

  /** Whether the caller has a right: an action of IAM or of Azure, or a privilege of vSphere. */
  default boolean allows(String right) {
    return true;
  }
}
