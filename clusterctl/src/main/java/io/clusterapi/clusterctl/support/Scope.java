package io.clusterapi.clusterctl.support;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The subject of a bundle.
 *
 * @param namespace empty for the whole plane
 * @param cluster empty for all clusters
 */
public record Scope(String namespace, String cluster) {
  public static final Scope PLANE = new Scope("", "");

  /** The name of the bundle's folder, and the usual name of its file. */
  public String bundleName(Instant now) {
    String time =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .format(now);
    String subject = cluster.isEmpty() ? namespace : cluster;
    return BundleArchive.safeName(
        "support-%s-%s".formatted(subject.isEmpty() ? "plane" : subject, time));
  }

  @Override
  public String toString() {
    if (namespace.isEmpty()) {
      return "the management plane";
    }
    return cluster.isEmpty()
        ? "the namespace " + namespace
        : "Cluster " + namespace + "/" + cluster;
  }
}
