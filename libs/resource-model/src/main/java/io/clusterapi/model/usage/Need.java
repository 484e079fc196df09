package io.clusterapi.model.usage;

/** What an object is to a cluster that uses it. */
public enum Need {
  NAMESPACE,
  /** The control plane or the infrastructure cluster. */
  FOUNDATION,
  /** A certificate authority or signing key, which nothing can create again. */
  KEYS,
  /** An object whose deletion terminates instances without replacing them. */
  INSTANCES,
  /** An object that holds the cluster's changes, repairs it, or backs it up. */
  SAFEGUARD,
  CHART,
  CLASS,
  TEMPLATE,
  /** An identity or Secret with which a provider calls its cloud. */
  CREDENTIALS
}
