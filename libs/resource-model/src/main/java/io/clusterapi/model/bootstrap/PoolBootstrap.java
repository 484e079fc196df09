package io.clusterapi.model.bootstrap;

/** The annotations in which the bootstrap configuration of a pool describes its current data. */
public final class PoolBootstrap {
  /** Changes when the data changes in more than its join token. */
  public static final String REVISION = "capi.clusterapi.io/bootstrap-revision";

  /**
   * Stays the same when the configuration is deleted and applied again, which gives a new revision.
   * A pool keeps its revision while this stays the same.
   */
  public static final String DIGEST = "capi.clusterapi.io/bootstrap-digest";

  /** The Kubernetes version that the data was rendered for. */
  public static final String VERSION = "capi.clusterapi.io/bootstrap-version";

  private PoolBootstrap() {}
}
