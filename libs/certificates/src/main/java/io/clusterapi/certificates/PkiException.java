package io.clusterapi.certificates;

/** A certificate or key cannot be used. The message never quotes the material. */
public class PkiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PkiException(String message) {
    super(message);
  }
}
