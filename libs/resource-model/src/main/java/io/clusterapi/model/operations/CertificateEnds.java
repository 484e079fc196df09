package io.clusterapi.model.operations;

import io.clusterapi.model.Groups;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** When a cluster's authorities and its kubeconfig end. Each Machine has its own date. */
public final class CertificateEnds {
  /** On a KubeadmControlPlane, so that users who may not read Secrets see the dates too. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/certificate-ends";

  private CertificateEnds() {}

  /** The dates in an annotation's text, by the suffix of the Secret's name, such as "ca". */
  public static Map<String, Instant> parse(String text) {
    Map<String, Instant> ends = new TreeMap<>();
    for (String entry : text.split(",")) {
      String[] parts = entry.split("=", 2);
      try {
        ends.put(parts[0], Instant.parse(parts[parts.length - 1]));
      } catch (DateTimeParseException _) {
        // There is no annotation, or an older release has let a user write it.
      }
    }
    return ends;
  }

  public static String format(Map<String, Instant> ends) {
    return new TreeMap<>(ends)
        .entrySet().stream()
            .map(end -> end.getKey() + "=" + end.getValue())
            .collect(Collectors.joining(","));
  }
}
