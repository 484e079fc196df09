package io.clusterapi.safety;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.CertificateEnds;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * When one certificate of a cluster ends.
 *
 * @param holder the Secret or the Machine that has the certificate
 * @param purpose the suffix of the Secret's name, such as "ca"; empty for a Machine
 */
public record CertificateEnd(
    Instant end, String namespace, String cluster, String holder, String purpose) {

  public static final Comparator<CertificateEnd> EARLIEST_FIRST =
      Comparator.comparing(CertificateEnd::end)
          .thenComparing(CertificateEnd::namespace)
          .thenComparing(CertificateEnd::holder);

  /** The authorities and the kubeconfig, as the control plane reports them. */
  public static Stream<CertificateEnd> ofControlPlane(JsonNode controlPlane) {
    String cluster = clusterOf(controlPlane);
    return CertificateEnds.parse(
            controlPlane.at("/metadata/annotations").path(CertificateEnds.ANNOTATION).asText())
        .entrySet()
        .stream()
        .map(end ->
            new CertificateEnd(
                end.getValue(),
                ClusterGuards.namespace(controlPlane),
                cluster,
                "Secret " + cluster + "-" + end.getKey(),
                end.getKey()));
  }

  /** Empty until the Machine's certificates have been read. */
  public static Stream<CertificateEnd> ofMachine(JsonNode machine) {
    return Stream.of(machine.at("/status/certificatesExpiryDate"))
        .filter(JsonNode::isTextual)
        .map(end ->
            new CertificateEnd(
                OffsetDateTime.parse(end.asText()).toInstant(),
                ClusterGuards.namespace(machine),
                clusterOf(machine),
                "Machine " + ClusterGuards.name(machine),
                ""));
  }

  private static String clusterOf(JsonNode object) {
    return object.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL).asText();
  }
}
