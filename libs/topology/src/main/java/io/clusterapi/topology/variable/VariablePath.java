package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Paths of variables in patches: {@code worker.machineType}, {@code
 * builtin.cluster.network.pods[0]}.
 */
public final class VariablePath {
  private static final Pattern SEGMENT = Pattern.compile("([^\\[\\]]+)(?:\\[([0-9]{1,6})])?");

  private VariablePath() {}

  /** The name of the variable that a path begins with; empty if the path is malformed. */
  public static Optional<String> variable(String path) {
    for (String segment : path.split("\\.", -1)) {
      if (!SEGMENT.matcher(segment).matches()) {
        return Optional.empty();
      }
    }
    Matcher first = SEGMENT.matcher(path.split("\\.", -1)[0]);
    return first.matches() ? Optional.of(first.group(1)) : Optional.empty();
  }

  /** The value at a path; empty if it is absent. */
  public static Optional<JsonNode> value(JsonNode variables, String path) {
    JsonNode value = variables;
    for (String segment : path.split("\\.", -1)) {
      Matcher matcher = SEGMENT.matcher(segment);
      if (!matcher.matches()) {
        return Optional.empty();
      }
      value = value.path(matcher.group(1));
      if (matcher.group(2) != null) {
        value = value.path(Integer.parseInt(matcher.group(2)));
      }
    }
    return value.isMissingNode() ? Optional.empty() : Optional.of(value);
  }
}
