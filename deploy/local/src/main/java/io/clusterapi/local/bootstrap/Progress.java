package io.clusterapi.local.bootstrap;

import java.util.Set;

/**
 * The progress of a bootstrap. Each step is stored before it begins, and can be repeated.
 *
 * @param uid of the Cluster; empty before it is ready
 * @param scaling null before the check
 */
record Progress(
    Step step,
    boolean simulated,
    Set<String> infrastructures,
    String uid,
    ScalingCheck.Intent scaling) {
  static Progress first(boolean simulated, Set<String> infrastructures) {
    return new Progress(Step.START, simulated, infrastructures, "", null);
  }

  Progress at(Step next) {
    return new Progress(next, simulated, infrastructures, uid, scaling);
  }

  Progress withUid(String ofCluster) {
    return new Progress(step, simulated, infrastructures, ofCluster, scaling);
  }

  Progress withScaling(ScalingCheck.Intent intent) {
    return new Progress(step, simulated, infrastructures, uid, intent);
  }
}
