package io.clusterapi.model.bootstrap;

/** The annotations in which the bootstrap configuration of a pool describes its current data. */
public final class PoolBootstrap {
  /** Changes when the data changes in more than its join token. */
  public static final String REVISION = "capi.clusterapi.io/bootstrap-revision";

  /** The Kubernetes version that the data was rendered for. */
  public static final String VERSION = "capi.clusterapi.io/bootstrap-version";

  private PoolBootstrap() {}
}
