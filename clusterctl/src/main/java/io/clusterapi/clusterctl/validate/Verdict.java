package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/** The result of a test, from the best to the worst. */
public enum Verdict {
  /** The user did not want the test. */
  SKIPPED,
  PASSED,
  NOT_TESTED,
  FAILED;

  public static Verdict worst(Stream<Verdict> verdicts) {
    return verdicts.max(Comparator.naturalOrder()).orElse(NOT_TESTED);
  }

  @JsonValue
  public String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
