package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.validate.Verdict;

/** The exit codes of clusterctl that tell of a failure. */
public final class ExitCodes {
  public static final int NOT_AVAILABLE = 3;
  public static final int FAILED = 1;

  private ExitCodes() {}

  public static int of(Verdict verdict) {
    return switch (verdict) {
      case PASSED -> 0;
      case FAILED -> FAILED;
      case NOT_TESTED, SKIPPED -> NOT_AVAILABLE;
    };
  }
}
