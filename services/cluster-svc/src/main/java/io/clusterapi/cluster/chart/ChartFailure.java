package io.clusterapi.cluster.chart;

import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.loop.operation.OperationFailure;

/** The failures of work on charts. The planner decides when to try again. */
final class ChartFailure {
  private ChartFailure() {}

  static OperationFailure of(AddonReason reason, String message) {
    return OperationFailure.terminal(reason.name(), message);
  }

  static OperationFailure unavailable(String message) {
    return of(AddonReason.ChartUnavailable, message);
  }

  static OperationFailure refused(String message) {
    return of(AddonReason.ChartRefused, message);
  }
}
