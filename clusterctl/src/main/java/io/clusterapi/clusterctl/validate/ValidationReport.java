package io.clusterapi.clusterctl.validate;

import java.util.ArrayList;
import java.util.List;

/**
 * The results of all tests.
 *
 * @param result the worst of them
 * @param simulated whether the Nodes are simulated
 */
public record ValidationReport(
    String namespace, String cluster, Verdict result, boolean simulated, List<TestResult> tests) {
  private static final String ROW = "%-11s %-14s %s";

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (TestResult test : tests) {
      lines.add(ROW.formatted(test.result().words(), test.test().id(), test.found()));
      if (!test.likelyCause().isEmpty()) {
        lines.add(ROW.formatted("", "", "Likely cause: " + test.likelyCause()));
      }
    }
    lines.add("");
    lines.add(
        "Cluster %s/%s %s: %d passed, %d failed, %d not tested."
            .formatted(
                namespace,
                cluster,
                switch (result) {
                  case PASSED -> "works";
                  case FAILED -> "failed the validation";
                  case NOT_TESTED, SKIPPED -> "is not fully tested";
                },
                count(Verdict.PASSED),
                count(Verdict.FAILED),
                count(Verdict.NOT_TESTED)));
    return lines;
  }

  private long count(Verdict verdict) {
    return tests.stream().filter(test -> test.result() == verdict).count();
  }
}
