package io.clusterapi.planning;

/** The causes for which a cluster's Machines end or begin. */
public enum Activity {
  /** The Cluster is deleted. */
  Deletion,
  /** An EtcdRestore replaces the control plane. */
  Restore,
  /** A Machine is missing or unhealthy, or its certificates will soon expire. */
  Repair,
  /** A CredentialRotation replaces keys. */
  Rotation,
  /** The spec has a new Kubernetes version. */
  Upgrade,
  /** The spec has another edit that replaces Machines. */
  Replacement
}
