package io.clusterapi.topology.health;

import io.clusterapi.model.schema.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One call of {@code has_condition} or {@code has_condition_since}.
 *
 * @param duration for how long the condition must have had the status
 */
public record ConditionQuery(
    Subject subject,
    String type,
    String status,
    Optional<String> reason,
    Optional<Duration> duration) {
  private static final Set<String> STATUSES = Set.of("True", "False", "Unknown");

  /** The variable whose conditions are read. */
  public enum Subject {
    MACHINE,
    NODE
  }

  /**
   * @param arguments type, status, the optional reason, and last the duration if the call is timed
   * @throws IllegalArgumentException if the status or the duration is invalid
   */
  static ConditionQuery of(Subject subject, List<String> arguments, boolean timed) {
    requireStatus(arguments.get(1));
    return new ConditionQuery(
        subject,
        arguments.get(0),
        arguments.get(1),
        arguments.size() == (timed ? 4 : 3) ? Optional.of(arguments.get(2)) : Optional.empty(),
        timed ? Optional.of(parseDuration(arguments.getLast())) : Optional.empty());
  }

  static void requireStatus(String status) {
    if (!STATUSES.contains(status)) {
      throw new IllegalArgumentException(
          "the status of a condition must be True, False or Unknown");
    }
  }

  static Duration parseDuration(String text) {
    GoDuration.problem(text)
        .ifPresent(problem -> {
          throw new IllegalArgumentException("the last argument of has_condition_since " + problem);
        });
    return Duration.ofMillis(GoDuration.seconds(text).orElseThrow().movePointRight(3).longValue());
  }
}
