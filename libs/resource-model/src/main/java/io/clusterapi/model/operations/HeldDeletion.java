package io.clusterapi.model.operations;

import io.clusterapi.model.Groups;

/** The mark of a deleted control-plane Machine that serves until its replacement has joined. */
public final class HeldDeletion {
  /** machine-svc sets it, so that load balancers and health checks treat the Machine as living. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/deletion-held";

  private HeldDeletion() {}
}
