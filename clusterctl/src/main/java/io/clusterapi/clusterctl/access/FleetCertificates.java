package io.clusterapi.clusterctl.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.CertificateEnds;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the certificates of many clusters, the earliest end first. Pure. */
public final class FleetCertificates {
  /**
   * @param holder the Secret or the Machine that has the certificate
   */
  public record Entry(Instant end, String namespace, String cluster, String holder) {}

  private FleetCertificates() {}

  public static List<Entry> of(List<ObjectNode> controlPlanes, List<ObjectNode> machines) {
    List<Entry> entries = new ArrayList<>();
    for (ObjectNode controlPlane : controlPlanes) {
      CertificateEnds.parse(
              controlPlane.at("/metadata/annotations").path(CertificateEnds.ANNOTATION).asText())
          .forEach(
              (suffix, end) ->
                  entries.add(
                      entry(
                          end, controlPlane, "Secret " + clusterOf(controlPlane) + "-" + suffix)));
    }
    for (ObjectNode machine : machines) {
      JsonNode end = machine.at("/status/certificatesExpiryDate");
      if (end.isTextual()) {
        entries.add(
            entry(
                OffsetDateTime.parse(end.asText()).toInstant(),
                machine,
                "Machine " + machine.at("/metadata/name").asText()));
      }
    }
    return entries.stream()
        .sorted(
            Comparator.comparing(Entry::end)
                .thenComparing(Entry::namespace)
                .thenComparing(Entry::holder))
        .toList();
  }

  public static List<String> table(List<Entry> entries, Instant now) {
    TextTable table = new TextTable("ENDS", "LEFT", "NAMESPACE", "CLUSTER", "CERTIFICATE");
    for (Entry entry : entries) {
      table.add(
          entry.end(),
          entry.end().isAfter(now) ? Duration.between(now, entry.end()).toDays() + "d" : "ended",
          entry.namespace(),
          entry.cluster(),
          entry.holder());
    }
    return table.lines();
  }

  private static Entry entry(Instant end, JsonNode object, String holder) {
    return new Entry(end, object.at("/metadata/namespace").asText(), clusterOf(object), holder);
  }

  private static String clusterOf(JsonNode object) {
    return object.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL).asText();
  }
}
