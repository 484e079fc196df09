package io.clusterapi.topology.plan;

/** A topology cannot be planned until a user changes the Cluster, its class or a template. */
public final class TopologyFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message for a missing template begins so. */
  public static final String MISSING_TEMPLATE = "the ClusterClass refers to";

  public TopologyFailure(String message) {
    super(message);
  }

  TopologyFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
