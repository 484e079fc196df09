package io.clusterapi.controlplane.storage;

import java.io.IOException;
import java.util.Optional;

/** A server refuses the access key itself. The message is its status and error code. */
public final class KeyRefused extends IOException {
  private static final long serialVersionUID = 1L;

  KeyRefused(String answer, S3Refusal cause) {
    super(answer, cause);
  }

  /** The server's answer, if such a refusal has caused the failure. */
  public static Optional<String> find(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof KeyRefused) {
        return Optional.of(cause.getMessage());
      }
    }
    return Optional.empty();
  }
}
