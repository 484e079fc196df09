package io.clusterapi.certificates;

/** PEM text cannot be read. It has no cause, because a parser's message may quote a key. */
public final class PemException extends PkiException {
  private static final long serialVersionUID = 1L;

  /** The reason, for callers that word their own message. */
  public enum Problem {
    NO_CERTIFICATE("no CERTIFICATE block found in the PEM data"),
    DAMAGED_CERTIFICATE("the CERTIFICATE block is not a readable X.509 certificate"),
    NO_KEY("no private key block found in the PEM data"),
    ENCRYPTED_KEY("the private key is encrypted with a passphrase"),
    DAMAGED_KEY("the private key block cannot be decoded"),
    OTHER_ALGORITHM("the private key and the certificate have different algorithms");

    private final String message;

    Problem(String message) {
      this.message = message;
    }
  }

  private final Problem problem;

  PemException(Problem problem) {
    super(problem.message);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }
}
