package io.clusterapi.cluster.chart;

import java.net.URI;

/**
 * Where a chart comes from.
 *
 * @param location of the repository or its mirror
 * @param login user and password in Base64; null for none
 * @param authorities PEM; null for those of the system
 */
record ChartSource(
    String location, String chart, String login, String authorities, boolean insecure) {
  boolean isRegistry() {
    return location.startsWith("oci:");
  }

  URI url() {
    return AllowedSources.toHttp(location + "/");
  }

  @Override
  public String toString() {
    return location + "/" + chart;
  }
}
