package io.clusterapi.simulation.kernel;

/** Unwinds a thread whose process has ended. It is an error, so that no retry loop catches it. */
final class Killed extends Error {
  private static final long serialVersionUID = 1L;

  Killed() {
    super("the process has ended", null, false, false);
  }
}
