package io.clusterapi.simulator.cloud;

import java.util.List;
import java.util.Optional;

/** The names of one cloud in the simulator's DNS. */
public interface NameSource {
  /**
   * An answer.
   *
   * @param addresses none when the name exists without addresses
   */
  record Answer(List<String> addresses, int ttl) {}

  /** Whether the name is in a domain of this cloud. */
  boolean covers(String name);

  /** Empty when there is no such name. */
  Optional<Answer> lookUp(String name);
}
