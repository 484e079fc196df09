package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.schema.GoDuration;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Durations: text such as {@code 1h30m} in v1beta1, whole seconds in v1beta2. Our own kinds and
 * clusterctl also take days of 24 hours, which upstream's kinds cannot hold.
 */
public final class Durations {
  private Durations() {}

  /** {@code nodeDrainTimeout: 10s} to {@code deletion.nodeDrainTimeoutSeconds: 10}. */
  public static Step seconds(String from, String to) {
    return Steps.moveMapped(
        from, to, (scope, value) -> toSeconds(scope, from, value), Durations::toText);
  }

  /** Like upstream, drops fractions and limits the value to an int. */
  public static JsonNode toSeconds(Scope scope, String field, JsonNode value) {
    String text = value.isTextual() ? value.asText() : "";
    Optional<String> problem = GoDuration.problem(text);
    if (problem.isPresent()) {
      throw scope.refuse(field, problem.get(), value, "");
    }
    return IntNode.valueOf(parse(text).orElseThrow());
  }

  /**
   * The whole seconds of a duration such as {@code 1h30m} or {@code 2d}; empty for another text.
   */
  public static Optional<Integer> parse(String text) {
    return GoDuration.seconds(GoDuration.withDaysAsHours(text))
        .map(seconds ->
            seconds
                .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                .max(BigDecimal.valueOf(Integer.MIN_VALUE))
                .intValue());
  }

  /** Writes a duration like Go: {@code 1h0m0s}, {@code 5m0s}, {@code 10s}. */
  public static JsonNode toText(JsonNode value) {
    if (!value.isIntegralNumber()) {
      return value;
    }
    long all = value.asLong();
    long seconds = Math.abs(all);
    StringBuilder text = new StringBuilder(all < 0 ? "-" : "");
    if (seconds >= 3600) {
      text.append(seconds / 3600).append('h');
    }
    if (seconds >= 60) {
      text.append(seconds % 3600 / 60).append('m');
    }
    return TextNode.valueOf(text.append(seconds % 60).append('s').toString());
  }
}
