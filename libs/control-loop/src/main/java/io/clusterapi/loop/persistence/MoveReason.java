package io.clusterapi.loop.persistence;

import io.clusterapi.planning.Reason;

/**
 * Why a move adds, removes or holds an object. None says anything about what the object stands for.
 */
public enum MoveReason implements Reason {
  MovedIn,
  MovedAway,
  HeldAfterRestore,
  ManagedElsewhere,
  DatabaseWentBack,
  HostsAdopted
}
