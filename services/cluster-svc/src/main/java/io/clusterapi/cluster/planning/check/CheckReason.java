package io.clusterapi.cluster.planning.check;

import io.clusterapi.planning.Reason;

/** The reasons of WorkloadChecks, and of the condition that they give a Cluster. */
public enum CheckReason implements Reason {
  CheckInEffect,
  WorkloadsHealthy,
  WorkloadsUnhealthy,
  WorkloadsUnknown,
  CorrectionAllowed
}
