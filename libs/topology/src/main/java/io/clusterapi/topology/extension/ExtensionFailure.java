package io.clusterapi.topology.extension;

/** An answer of an extension that is a refusal, or that breaks the protocol. */
public final class ExtensionFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ExtensionFailure(String message) {
    super(message);
  }
}
