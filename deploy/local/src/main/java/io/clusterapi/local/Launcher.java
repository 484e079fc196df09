package io.clusterapi.local;

import io.clusterapi.embedded.Running;
import java.util.Map;

/** Starts the components of a {@link LocalStack}. */
@FunctionalInterface
public interface Launcher {
  /**
   * Returns when the component is ready.
   *
   * @param settings a service's environment variables, or the simulator's properties
   */
  Running start(Component component, Map<String, String> settings);
}
