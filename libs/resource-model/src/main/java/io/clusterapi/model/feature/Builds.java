package io.clusterapi.model.feature;

import java.util.List;

/**
 * Which builds may run side by side (ADR 0050). A build's number is that of its newest migration.
 */
public final class Builds {
  public static final int CURRENT = 18;

  /** The highest {@code oldest_build} of this build's migrations. */
  public static final int OLDEST_PEER = 18;

  private Builds() {}

  /** Why this process does not start beside services that are older than {@link #OLDEST_PEER}. */
  public static String describeMixedStart(List<String> services) {
    return ("Services of an older release are still running (%s), and this release cannot run"
            + " beside them. Back up PostgreSQL, stop all services of the management plane,"
            + " and then start this release."
            + " On Kubernetes, scale the Deployments in capi-system to 0, wait until their Pods"
            + " are gone, and apply the manifests again."
            + " On servers, run sudo systemctl stop capi.target on every other server, and then"
            + " sudo capi upgrade apply on each.")
        .formatted(String.join(", ", services));
  }
}
