package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a validation tests, in the order of its report. */
public enum Aspect {
  API_SERVER,
  NODES,
  SYSTEM_PODS,
  POD_START,
  POD_NETWORK,
  LARGE_PACKETS,
  SERVICE,
  DNS,
  VOLUME,
  LOAD_BALANCER,
  CLEANUP;

  private static final int MAX_EXAMPLES = 5;

  @JsonValue
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  TestResult passed(String found) {
    return new TestResult(this, Verdict.PASSED, found, "");
  }

  TestResult failed(String found, String likelyCause) {
    return new TestResult(this, Verdict.FAILED, found, likelyCause);
  }

  TestResult notTested(String why) {
    return new TestResult(this, Verdict.NOT_TESTED, why, "");
  }

  TestResult skipped(String why) {
    return new TestResult(this, Verdict.SKIPPED, why, "");
  }

  /** The first items, and the number of the others. */
  static String examples(List<String> items) {
    return items.stream().limit(MAX_EXAMPLES).collect(Collectors.joining("; "))
        + (items.size() > MAX_EXAMPLES
            ? "; and %d more".formatted(items.size() - MAX_EXAMPLES)
            : "");
  }
}
