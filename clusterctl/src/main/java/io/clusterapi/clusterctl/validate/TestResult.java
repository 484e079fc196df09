package io.clusterapi.clusterctl.validate;

import io.clusterapi.model.redaction.TextRedaction;

/**
 * The result of one test.
 *
 * @param likelyCause includes what to do; empty unless the test failed
 */
public record TestResult(Aspect test, Verdict result, String found, String likelyCause) {
  public TestResult {
    // It may quote messages that anybody in the workload cluster can write.
    found = TextRedaction.redact(found.replaceAll("[\\s\\p{Cc}]+", " ").strip());
  }

  boolean passed() {
    return result == Verdict.PASSED;
  }
}
