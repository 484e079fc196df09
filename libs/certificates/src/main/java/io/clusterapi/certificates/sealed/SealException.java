package io.clusterapi.certificates.sealed;

import java.io.IOException;

/** A sealed file cannot be read. The message quotes no key and no content. */
public final class SealException extends IOException {
  private static final long serialVersionUID = 1L;
  private final boolean wrongKey;

  private SealException(String message, boolean wrongKey) {
    super(message);
    this.wrongKey = wrongKey;
  }

  public static SealException damaged(String message) {
    return new SealException(message, false);
  }

  static SealException wrongKey(String message) {
    return new SealException(message, true);
  }

  /** Whether the keys are at fault, and not the file. */
  public boolean isWrongKey() {
    return wrongKey;
  }
}
