package io.clusterapi.controlplane.backup;

/**
 * An expected failure of a scheduled backup. Its message is for the operator, and has no secret.
 */
final class BackupFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BackupFailure(String message) {
    super(message);
  }
}
