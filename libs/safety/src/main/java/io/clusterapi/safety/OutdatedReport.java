package io.clusterapi.safety;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link SafetyReport} that shows what is outdated. It has no verdicts, because
 * scripts rely on exit codes that the passage of time does not change.
 *
 * @param clusters the most urgent first, without those that are being deleted
 * @param findings the most urgent first. Clusters with the same finding share it
 */
public record OutdatedReport(List<Row> clusters, List<Finding> findings) {

  /** From the most to the least urgent. The names are those of the output. */
  public enum Urgency {
    /** Machines cannot be replaced, or Kubernetes gets no more fixes. */
    Urgent,
    /** An upgrade or newer Machines are due. */
    Due,
    Unknown,
    Current
  }

  /** The names are the keys of the JSON. */
  public enum Check {
    endOfLife,
    machineAge,
    imageAge,
    image
  }

  /**
   * @param version the lowest that the cluster runs; null if it is unknown
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Row(
      String namespace, String name, Urgency urgency, String version, Map<Check, Cell> checks) {}

  /**
   * @param text a word or a duration, for a table
   * @param object the name of the Machine or image; null for none
   * @param time the end of life, or the creation; null if it is unknown
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Cell(Urgency urgency, String text, String object, Instant time) {}

  /**
   * @param next the command to run next for the first cluster; null for none
   * @param clusters each as namespace/name
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Finding(
      Urgency urgency, String reason, String message, String next, List<String> clusters) {}

  long countMissingImages() {
    return clusters.stream()
        .filter(row -> row.checks().get(Check.image).urgency() == Urgency.Urgent)
        .count();
  }
}
