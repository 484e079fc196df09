package io.clusterapi.model.bootstrap;

import io.clusterapi.model.Groups;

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

  /** The fingerprint of the spec that the data was rendered from. It leaves out the version. */
  public static final String RENDERED = "capi.clusterapi.io/bootstrap-rendered";

  /** The type of the Secret that keeps that spec while rollouts may be held. */
  public static final String KEPT_SPEC = Groups.OPERATIONS + "/rendered-spec";

  /** The fingerprint of the declared spec. */
  public static final String SPEC = "capi.clusterapi.io/bootstrap-spec";

  /**
   * The annotation of {@code PoolInstancesDesired} that names the running instances' source of data
   * as {@code Kind/name}, while a hold keeps another source back. Its join token must stay valid.
   */
  public static final String FORMER = "capi.clusterapi.io/bootstrap-former";

  private PoolBootstrap() {}
}
