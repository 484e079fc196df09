package io.clusterapi.simulator.docker;

/** A refusal of the engine, with Docker's status and words. */
final class EngineError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;

  EngineError(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  int status() {
    return status;
  }
}
