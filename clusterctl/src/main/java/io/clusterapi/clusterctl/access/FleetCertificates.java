package io.clusterapi.clusterctl.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.safety.CertificateEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Lists the certificates of many clusters, the earliest end first. Pure. */
public final class FleetCertificates {
  private FleetCertificates() {}

  public static List<CertificateEnd> of(List<ObjectNode> controlPlanes, List<ObjectNode> machines) {
    return Stream.concat(
            controlPlanes.stream().flatMap(CertificateEnd::ofControlPlane),
            machines.stream().flatMap(CertificateEnd::ofMachine))
        .sorted(CertificateEnd.EARLIEST_FIRST)
        .toList();
  }

  public static List<String> table(List<CertificateEnd> entries, Instant now) {
    TextTable table = new TextTable("ENDS", "LEFT", "NAMESPACE", "CLUSTER", "CERTIFICATE");
    for (CertificateEnd entry : entries) {
      table.add(
          entry.end(),
          entry.end().isAfter(now) ? Duration.between(now, entry.end()).toDays() + "d" : "ended",
          entry.namespace(),
          entry.cluster(),
          entry.holder());
    }
    return table.lines();
  }
}
