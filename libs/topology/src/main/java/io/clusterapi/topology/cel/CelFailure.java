package io.clusterapi.topology.cel;

/** An expression is invalid or has no result. The message may quote the expression's input. */
public final class CelFailure extends Exception {
  private static final long serialVersionUID = 1L;

  public CelFailure(String message) {
    super(message);
  }

  CelFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
