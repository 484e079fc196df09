package io.clusterapi.local;

import io.clusterapi.certificates.InternalCertificates;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the services of an installation reach each other. They call only the services of their own
 * server, which forward to the leader that the database names (ADR 0087).
 */
public record ServiceNetwork(Options options) {
  private static final String PREFIX = "capi.local.";
  public static final String ADDRESS = PREFIX + "server-address";

  /** Where the other servers reach this one; empty for a single server. */
  public Optional<String> address() {
    return options.launcher().find(ADDRESS);
  }

  /** Only {@code capi install} creates them. */
  public InternalCertificates certificates() {
    return InternalCertificates.in(options.state().pki());
  }

  String scheme() {
    return certificates().exist() ? "https" : "http";
  }

  /** The defaults of a service. */
  Map<String, String> settings(Component service) {
    Map<String, String> keys = new TreeMap<>();
    if (!certificates().exist()) {
      return keys;
    }
    keys.put("capi.internal.tls.ca", certificates().caCertificate().toString());
    keys.put("capi.internal.tls.certificate", certificates().certificate().toString());
    keys.put("capi.internal.tls.key", certificates().key().toString());
    if (address().isEmpty()) {
      return keys;
    }
    // A server of the earlier release may be down for the moment.
    keys.put("capi.feature-level.raise-at-start", "false");
    if (service == Component.GATEWAY) {
      keys.put("capi.http.shutdown-delay", "5s");
      keys.put("capi.gateway.shutdown-timeout", "10s");
      keys.put("capi.gateway.readiness-includes-services", "true");
    } else {
      keys.put("capi.installation.server-address", address().get());
      keys.put("capi.http.shutdown-delay", "2s");
      keys.put("capi.http.host", address().get().contains(":") ? "::" : "0.0.0.0");
      keys.put("capi.http.advertised-host", address().get());
    }
    return keys;
  }
}
