package io.clusterapi.local;

import java.time.Duration;

/** Receives the progress of a stack's start and stop, on several threads. */
public interface StackListener {
  /** Ignores all reports. */
  StackListener NONE = new StackListener() {};

  /** A component starts. */
  default void starting(Component component) {}

  /** A component is ready. */
  default void ready(Component component, Duration took) {}

  /** A component has failed to start. */
  default void failed(Component component) {}

  /** Called when a component is asked to stop. */
  default void stopping(Component component) {}

  /** A component has stopped as requested. */
  default void stopped(Component component, Duration took) {}

  /** A component has ended by itself. */
  default void ended(Component component, int exitCode) {}
}
