package io.clusterapi.failure;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The connections of this process to one kind of peer. The control loop asks each such bean. */
public interface Contact {
  /** A peer is in doubt when the usual work has got no answer from it for this long. */
  Duration SILENCE = Duration.ofSeconds(10);

  /** How long a probe waits. */
  Duration PROBE = Duration.ofSeconds(4);

  /** Whether a peer of this name is of this kind. All processes use the same names. */
  boolean knows(String peer);

  /** The peers in doubt. It answers from memory, so a process that gets answers probes nothing. */
  Set<String> doubts();

  /** Tries a new connection. Success ends the doubt. Blocks. */
  boolean reaches(String peer);

  /**
   * What the health of this process says while it does not reach a peer.
   *
   * @param alone whether another process of this service reaches it
   */
  Optional<HealthIndicator.Trouble> trouble(String peer, boolean alone);
}
