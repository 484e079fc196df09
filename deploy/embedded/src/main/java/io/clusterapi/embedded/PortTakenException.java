package io.clusterapi.embedded;

/** Another program already listens on a server's port. */
public final class PortTakenException extends StartException {
  private static final long serialVersionUID = 1;
  private final int port;

  PortTakenException(int port, String message) {
    super(message);
    this.port = port;
  }

  /** The port that is taken. */
  public int port() {
    return port;
  }
}
