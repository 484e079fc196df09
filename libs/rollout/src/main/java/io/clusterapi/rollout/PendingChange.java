package io.clusterapi.rollout;

/**
 * The declared changes of a Cluster that replace Machines, or update them in place. It lasts until
 * all those Machines are up to date.
 *
 * @param id stays while the change rolls out. An edit that replaces more Machines gives another.
 * @param machines how many Machines it affects; the count stays once they may be replaced
 * @param version the Kubernetes version that it leads to; empty if it changes no version
 * @param returning whether it only takes back an unfinished change, which needs no permit
 * @param cause absent in the records of release 0.4, which knows only edits
 */
public record PendingChange(
    String id, int machines, String version, boolean returning, Cause cause) {
  /** Each cause makes a change of its own, with its own id and permit. */
  public enum Cause {
    /** A user has edited a spec, or has asked for a restart. */
    Edit,
    /** A CredentialRotation. All its phases are one change. */
    Rotation,
    /**
     * A {@link MachineRefresh}. Only {@link ClusterRollout#inFront} has it, and it is never stored.
     */
    Refresh
  }

  public PendingChange {
    cause = cause == null ? Cause.Edit : cause;
  }

  /** An edit. */
  public PendingChange(String id, int machines, String version, boolean returning) {
    this(id, machines, version, returning, Cause.Edit);
  }

  public boolean rotates() {
    return cause == Cause.Rotation;
  }

  public boolean refreshes() {
    return cause == Cause.Refresh;
  }
}
