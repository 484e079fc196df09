package io.clusterapi.model.check;

import io.clusterapi.model.check.Finding.Result;

/**
 * A warning is a passed finding with a remedy. So it changes neither the result of a check nor an
 * exit code, and older clients can read it.
 */
public final class Warnings {
  private Warnings() {}

  public static Finding of(FieldRef field, String subject, String found, String remedy) {
    return new Finding(
        Result.PASSED, subject, field.kind(), field.name(), field.path(), found, remedy);
  }

  public static boolean isWarning(Finding finding) {
    return finding.result() == Result.PASSED
        && finding.remedy() != null
        && !finding.remedy().isEmpty();
  }
}
