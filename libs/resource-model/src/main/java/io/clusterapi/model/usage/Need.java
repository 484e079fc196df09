package io.clusterapi.model.usage;

import io.clusterapi.model.operations.Protection;
import java.util.Optional;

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
  CREDENTIALS;

  /**
   * What a user must do before a protected Cluster may lose such an object; empty if nothing.
   *
   * @param allowed whether the object has {@link Protection#ALLOW_DELETION}
   */
  public Optional<String> findMissingStep(boolean allowed) {
    return switch (this) {
      case NAMESPACE, FOUNDATION, KEYS ->
          Optional.of("remove the Cluster's annotation " + Protection.ANNOTATION);
      case INSTANCES, SAFEGUARD, TEMPLATE ->
          allowed
              ? Optional.empty()
              : Optional.of("annotate it with " + Protection.ALLOW_DELETION + "=true");
      // A finalizer holds credentials and charts, so that a successor can take their place.
      case CREDENTIALS, CHART, CLASS -> Optional.empty();
    };
  }
}
