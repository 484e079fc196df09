package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.vsphere.planning.VCenterAccount;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The vCenters that may get a shared password. Whoever writes a VSphereCluster chooses its server,
 * but may not know the password of the installation or of a VSphereClusterIdentity.
 *
 * @param list addresses as in {@code spec.server}, separated by commas; {@code *} allows any
 */
record AllowedServers(String list) {
  boolean allow(VCenterAccount account) {
    Optional<String> wanted = origin(account.server());
    return Arrays.stream(list.strip().split("[,\\s]+"))
        .anyMatch(
            entry -> entry.equals("*") || (wanted.isPresent() && wanted.equals(origin(entry))));
  }

  /** Scheme, host and port of the address that the client would call. */
  private static Optional<String> origin(String server) {
    URI address;
    try {
      address = new VCenterAccount(server, "", "", "").address();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    if (address.getHost() == null || address.getUserInfo() != null) {
      return Optional.empty();
    }
    int usualPort = "http".equalsIgnoreCase(address.getScheme()) ? 80 : 443;
    int port = address.getPort() < 0 ? usualPort : address.getPort();
    return Optional.of(
        (address.getScheme() + "://" + address.getHost() + ":" + port).toLowerCase(Locale.ROOT));
  }
}
