package io.clusterapi.loop.move;

/** A step that does not fit the state of its move, or an item that this service cannot store. */
public final class MoveRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MoveRefused(String message) {
    super(message);
  }
}
