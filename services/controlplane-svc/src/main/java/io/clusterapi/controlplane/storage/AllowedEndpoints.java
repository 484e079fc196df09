package io.clusterapi.controlplane.storage;

import java.net.InetAddress;
import java.util.List;

/**
 * The servers that tenants may name.
 *
 * @param listed the setting {@code capi.snapshots.endpoints}
 */
public record AllowedEndpoints(List<String> listed) {
  /** AWS has its instance services there in IPv6, outside the link-local range. */
  private static final String AWS_INSTANCE_SERVICES = "fd00:ec2:";

  public boolean allows(String endpoint) {
    return listed.contains("*") || listed.contains(endpoint);
  }

  /** The star does not cover the addresses at which clouds give out this host's credentials. */
  public boolean allows(String endpoint, InetAddress resolved) {
    boolean ofThisHost =
        resolved.isLinkLocalAddress()
            || resolved.getHostAddress().startsWith(AWS_INSTANCE_SERVICES);
    return ofThisHost ? listed.contains(endpoint) : allows(endpoint);
  }
}
