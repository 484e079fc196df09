package io.clusterapi.topology.plan;

/** A topology cannot be planned until a user changes the Cluster, its class or a template. */
public final class TopologyFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TopologyFailure(String message) {
    super(message);
  }

  TopologyFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
